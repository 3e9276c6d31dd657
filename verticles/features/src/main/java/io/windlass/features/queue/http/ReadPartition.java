package io.windlass.features.queue.http;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.BatchLocation;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Sent;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads messages of a partition, one batch of the log after the other; waits if there are none. */
public final class ReadPartition implements Question<Topics> {
    /** A read stops adding batches once it has this many bytes. */
    private static final int BYTES_WANTED = 1 << 20;

    private final ReadRequest request;
    private final Unpacker unpacker;
    private final List<ReadMessage> messages = new ArrayList<>();
    private OptionalLong from = OptionalLong.empty();
    private int bytes;

    ReadPartition(ReadRequest request, Unpacker unpacker) {
        this.request = request;
        this.unpacker = unpacker;
    }

    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        Optional<Topic> topic = committed.topics.find(request.topic());
        if (topic.isEmpty()) {
            return refused(QueueRejection.TOPIC_NOT_FOUND);
        }
        if (request.partition() >= topic.get().terms().partitions()) {
            return refused(QueueRejection.PARTITION_NOT_FOUND);
        }
        TopicPartition lane = committed.lane(topic.get(), request.partition());
        long first = from.orElseGet(() -> request.from(committed, lane));
        from = OptionalLong.of(first);
        messages.clear();
        bytes = 0;
        return first > lane.end()
                ? new Finding.Found<>(ahead(lane.end()))
                : goOn(committed, lane, first);
    }

    private Finding<Topics> goOn(Topics committed, TopicPartition lane, long next) {
        if (next < lane.start() && messages.isEmpty()) {
            return new Finding.Found<>(expired(lane.start()));
        }
        boolean isFull = messages.size() >= request.limit() || bytes >= BYTES_WANTED;
        if (next < lane.start() || next == lane.end() || isFull) {
            return found(committed, lane, next);
        }
        BatchLocation place = committed.place(lane, next);
        return new Finding.Logged<>(
                place.sequence(),
                (rows, event, moment) -> {
                    Batch batch = Sent.batchAt(place, event);
                    long behind = take(batch, place.offset(), next);
                    return goOn(rows, rows.lane(lane.id()).orElse(lane), behind);
                });
    }

    /**
     * Collects the messages of {@code batch} from offset {@code next}; returns the offset to
     * continue at.
     */
    private long take(Batch batch, long first, long next) {
        List<KeyedValue> contents = batch.messages(unpacker);
        for (int i = (int) (next - first); i < contents.size(); i++) {
            if (messages.size() >= request.limit()) {
                return first + i;
            }
            if (request.wants(contents.get(i))) {
                messages.add(ReadMessage.of(request.partition(), first + i, contents.get(i)));
            }
            bytes += contents.get(i).bytes();
        }
        // Empty messages count too, or a search for a key would have no end.
        bytes += Batch.HEAD + contents.size();
        return first + batch.count();
    }

    private Finding<Topics> found(Topics committed, TopicPartition lane, long next) {
        Answer answer = Answer.done(new Messages(List.copyOf(messages), next, lane.end()));
        if (!messages.isEmpty() || next < lane.end() || request.waitMs() == 0) {
            return new Finding.Found<>(answer);
        }
        from = OptionalLong.of(next);
        return new Finding.Awaited<>(
                committed.arrivals.in(List.of(lane.id())), request.waitNanos(), answer);
    }

    private static Finding<Topics> refused(QueueRejection why) {
        return new Finding.Found<>(Answer.rejected(why));
    }

    public static Answer expired(long start) {
        return Answer.rejected(
                QueueRejection.OFFSET_EXPIRED, out -> out.number("first_offset", start));
    }

    public static Answer ahead(long end) {
        return Answer.rejected(QueueRejection.OFFSET_AHEAD, out -> out.number("end_offset", end));
    }
}
