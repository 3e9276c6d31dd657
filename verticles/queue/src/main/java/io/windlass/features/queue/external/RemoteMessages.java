package io.windlass.features.queue.external;

import io.windlass.features.queue.http.Messages;
import io.windlass.features.queue.http.NewMessage;
import io.windlass.features.queue.http.OffsetType;
import io.windlass.features.queue.http.ReadLetters;
import io.windlass.features.queue.http.ReadMessage;
import io.windlass.features.queue.http.ReadPartition;
import io.windlass.features.queue.http.ReadRequest;
import io.windlass.features.queue.http.SendRequest;
import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.topics.Sent;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends messages to a Kafka cluster and reads them there. */
record RemoteMessages(Remote remote, Logs logs) {
    Step<Topics, Answer> send(SendRequest request, long nowNanos) {

        for (int i = 0; i < request.messages().size(); i++) {
            NewMessage message = request.messages().get(i);
            if (message.isAlone()) {
                String name = message.messageId().isPresent() ? "message_id" : "deliver_at";
                return Plan.done(new Malformed(
                        FieldType.INVALID_FIELD,
                        "messages/" + i + "/" + name,
                        "Kafka has no " + name + ": it needs queue.backend=embedded"));
            }
        }
        Read<List<KeyedValue>> read = request.contents(nowNanos);
        return read instanceof Read.Good<List<KeyedValue>> good
                ? remote.call(kafka -> Plan.done(send(kafka, request, good.value(), nowNanos)))
                : Plan.done(((Read.Bad<?>) read).why());
    }

    private static Answer send(Session kafka, SendRequest request, List<KeyedValue> contents, long nowNanos) {
        String topic = request.topic().topic();
        int partitions = kafka.partitions(topic);
        List<RemoteBroker.Outgoing> all = new ArrayList<>();
        for (NewMessage message : request.messages()) {
            Optional<Answer> missing =
                    Remote.missing(partitions, message.partition().orElse(0));
            if (missing.isPresent()) {
                return missing.get();
            }
            KeyedValue content = contents.get(all.size());
            all.add(new RemoteBroker.Outgoing(message.partitionOf(content, partitions, nowNanos), content));
        }
        List<Document> results = new ArrayList<>();
        for (long offset : kafka.send(topic, all)) {
            results.add(Sent.result(all.get(results.size()).partition(), offset));
        }
        return Answer.done(out -> out.list("results", results));
    }

    Step<Topics, Answer> read(ReadRequest request) {
        return remote.call(kafka -> seek(kafka, request));
    }

    private Step<Topics, Answer> seek(Session kafka, ReadRequest request) {
        NamedPartition lane = lane(request);
        Optional<Answer> missing = Remote.missing(kafka.partitions(lane.topic()), lane.partition());
        if (missing.isPresent()) {
            return Plan.done(missing.get());
        }
        long start = offset(kafka, lane, Broker.EARLIEST);
        long end = offset(kafka, lane, Broker.LATEST);
        long from = request.sinceAtNanos()
                .map(time -> offset(kafka, lane, Math.max(0, time) / BatchLocation.NANOS_PER_MILLI))
                .map(found -> found < 0 ? end : Math.min(end, found))
                .orElseGet(() -> OffsetType.resolve(request.offset().orElse("earliest"), start, end));
        if (from < start) {
            return Plan.done(ReadPartition.expired(start));
        }
        return from > end ? Plan.done(ReadPartition.ahead(end)) : page(kafka, request, from, end, request.waitNanos());
    }

    private Step<Topics, Answer> page(Session kafka, ReadRequest request, long from, long end, long waitNanos) {
        NamedPartition lane = lane(request);
        if (from >= end && waitNanos > 0) {
            long left = waitNanos - Remote.PAUSE_NANOS;
            Step<Topics, Answer> again =
                    remote.call(later -> page(later, request, from, offset(later, lane, Broker.LATEST), left));
            return remote.pause().then(() -> again);
        }
        RemoteBroker.Fetched found = kafka.read(lane, from, Math.max(from, end), request.limit());
        List<ReadMessage> messages = found.messages().entrySet().stream()
                .filter(one -> request.wants(one.getValue()))
                .map(one -> ReadMessage.of(lane.partition(), one.getKey(), one.getValue()))
                .toList();
        return Remote.done(new Messages(messages, found.next(), end));
    }

    Step<Topics, Answer> deadLetters(ReadLetters.Wanted wanted) {
        return Plan.read(wanted.topic().route(), new FindLetters(wanted))
                .then(letters -> remote.call(kafka -> deadLetters(kafka, wanted, letters)));
    }

    private record FindLetters(ReadLetters.Wanted wanted) implements RowLookup<Topics, List<DeadLetter>> {
        @Override
        public List<DeadLetter> read(Topics rows, Moment now) {
            return wanted.letters(rows);
        }
    }

    private static Step<Topics, Answer> deadLetters(
            Session kafka, ReadLetters.Wanted wanted, List<DeadLetter> letters) {
        String topic = wanted.topic().topic();
        if (kafka.partitions(topic) == 0) {
            return Plan.refuse(QueueRejection.TOPIC_NOT_FOUND);
        }
        List<ReadLetters.Told> page = new ArrayList<>();
        int bytes = 0;
        for (int i = 0; i < letters.size(); i++) {
            if (i == wanted.limit() || bytes >= ReadLetters.BYTES_WANTED) {
                String cursor = Long.toString(letters.get(i - 1).number());
                return Remote.done(new ReadLetters.Page(page, Optional.of(cursor)));
            }
            Delivery.Id at = letters.get(i).id();
            NamedPartition lane = new NamedPartition(topic, at.partition());
            for (KeyedValue content :
                    kafka.read(lane, at.offset(), at.offset() + 1, 1).messages().values()) {
                page.add(ReadLetters.Told.of(letters.get(i), content, 0));
                bytes += content.bytes();
            }
        }
        return Remote.done(new ReadLetters.Page(page, Optional.empty()));
    }

    private static NamedPartition lane(ReadRequest request) {
        return new NamedPartition(request.topic().topic(), request.partition());
    }

    private static long offset(Session kafka, NamedPartition lane, long timeMillis) {
        return kafka.offsets(List.of(lane), timeMillis).get(lane);
    }
}
