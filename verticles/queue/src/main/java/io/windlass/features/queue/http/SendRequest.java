package io.windlass.features.queue.http;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.BatchWriter;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** Messages that a client sends by HTTP. */
public record SendRequest(
        Topic.Id topic,

        @Property(
                value = "The requested acks. The node always applies all: a quorum" + " has the messages on disk.",
                defaultValue = "all")
        Acks acks,

        @Property(value = "The messages.", min = 1, max = 1_000)
        List<NewMessage> messages) {

    /** Gives each message without an id one with a line break, which no id of a client has. */
    private SendRequest identified(String key) {
        List<NewMessage> all = new ArrayList<>();
        messages.forEach(one -> all.add(one.identified(key + "\n" + all.size())));
        return new SendRequest(topic, acks, all);
    }

    /** Looks up the partition count, which is needed to place keys, and then sends. */
    static Read<Plan<Topics>> read(RecordRequest<SendRequest> form, Request request, Spreading spread) {
        SendRequest given = form.read(request);
        SendRequest read =
                request.find(TopicEndpoints.KEY).map(given::identified).orElse(given);

        return read.contents(request.timeNanos())
                .then(contents -> Read.good(logs ->
                        FindTopic.required(read.topic).then(found -> read.send(found, contents, request, spread))));
    }

    public Read<List<KeyedValue>> contents(long nowNanos) {
        if (messages.isEmpty()) {
            return Read.bad("invalid-field", "messages", "messages must not be empty");
        }
        List<KeyedValue> contents = new ArrayList<>();
        for (NewMessage message : messages) {
            Read<KeyedValue> content = message.content("messages/" + contents.size(), nowNanos);
            if (content instanceof Read.Bad<KeyedValue> bad) {
                return new Read.Bad<>(bad.why());
            }
            contents.add(((Read.Good<KeyedValue>) content).value());
        }
        return Read.good(contents);
    }

    private Step<Topics, Answer> send(
            FindTopic.Found found, List<KeyedValue> contents, Request request, Spreading spread) {
        long nowNanos = request.timeNanos();
        int count = found.topic().terms().partitions();
        if (found.isSpread()) {
            // A plan of its own, so that the reply has only the positions of its logs.
            Plan<Topics> plan = new SpreadSend(this, contents, found, spread, nowNanos);
            return Plan.submit(new Verb.Intent<>(
                    topic.route(), new Send(topic, List.of()), Optional.empty(), Optional.of(first -> plan)));
        }
        return Plan.submit(
                topic.route(),
                new Send(
                        topic,
                        parts(found, contents, i -> messages.get(i).partitionOf(contents.get(i), count, nowNanos))));
    }

    /** The batches of the messages; {@code partitionOf} takes the index of one. */
    List<Send.Part> parts(FindTopic.Found found, List<KeyedValue> contents, IntUnaryOperator partitionOf) {
        int limit = found.batchBytesMax() == 0 ? Batch.BYTES_MAX : found.batchBytesMax();
        Parts parts = new Parts(Math.min(limit, LongText.BYTES_MAX));
        for (int i = 0; i < contents.size(); i++) {
            parts.add(i, partitionOf.applyAsInt(i), messages.get(i), contents.get(i));
        }
        return parts.all();
    }

    /** Groups messages into batches, preserving their order within each partition. */
    private static final class Parts {
        private final List<Part> all = new ArrayList<>();
        private final Map<Integer, Part> newest = new HashMap<>();
        private final int bytesMax;

        Parts(int bytesMax) {
            this.bytesMax = bytesMax;
        }

        void add(int index, int partition, NewMessage message, KeyedValue content) {
            Part last = newest.get(partition);
            if (last == null || !last.takes(message, content, bytesMax)) {
                last = new Part(partition, message);
                newest.put(partition, last);
                all.add(last);
            }
            last.add(index, content);
        }

        List<Send.Part> all() {
            return all.stream().map(Part::made).toList();
        }
    }

    /** Messages that become one batch. */
    private static final class Part {
        private final int partition;
        private final NewMessage first;
        private final List<Integer> indexes = new ArrayList<>();
        private final List<KeyedValue> contents = new ArrayList<>();
        private int bytes = Batch.HEAD;

        Part(int partition, NewMessage first) {
            this.partition = partition;
            this.first = first;
        }

        boolean takes(NewMessage message, KeyedValue content, int bytesMax) {
            return !first.isAlone() && !message.isAlone() && bytes + BatchWriter.bytesMax(content) <= bytesMax;
        }

        void add(int index, KeyedValue content) {
            indexes.add(index);
            contents.add(content);
            bytes += BatchWriter.bytesMax(content);
        }

        Send.Part made() {
            Optional<Id128> id = first.id();
            long deliverAtNanos = first.deliverAtNanos().orElse(0L);
            return new Send.Part(partition, id, deliverAtNanos, indexes, BatchWriter.write(contents));
        }
    }
}
