package io.windlass.features.queue.http;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.features.queue.topics.TimeSearch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Reads messages of a partition on the log's worker; waits if there are none. */
public final class ReadPartition implements Question<Topics> {
    /** A read stops adding messages once it has this many bytes. */
    private static final int BYTES_WANTED = 1 << 20;

    /** The batches in memory that a search for a key looks at. */
    private static final int SEARCHED_BATCHES = 4_096;

    private final ReadRequest request;
    private final Unpacker unpacker;

    /** The offset to read from, once it is known. */
    private OptionalLong from = OptionalLong.empty();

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
        if (!committed.spreads.isHere(topic.get(), request.partition())) {
            return new Finding.Found<>(SharedTable.STALE);
        }
        TopicPartition lane = committed.lane(topic.get(), request.partition());
        if (from.isEmpty() && request.sinceAtNanos().isPresent()) {
            return findTime(committed, lane, now);
        }
        long first = from.orElseGet(
                () -> OffsetType.resolve(request.offset().orElse("earliest"), lane.start(), committed.stableEnd(lane)));
        if (first < lane.start() || first > lane.end()) {
            return new Finding.Found<>(first < lane.start() ? expired(lane.start()) : ahead(lane.end()));
        }
        if (first >= committed.stableEnd(lane)) {
            return found(committed, lane, List.of(), first);
        }
        int batches = request.key().isPresent() ? SEARCHED_BATCHES : request.limit();
        LaneIndex index = committed.indexes.from(lane, first, batches);
        return MessageDecoder.trace(unpacker, BYTES_WANTED, reader -> read(reader, index, first));
    }

    private Finding<Topics> findTime(Topics committed, TopicPartition lane, Moment now) {
        TimeSearch.Ending then = (rows, hit) -> {
            long first = hit.map(TimeSearch.Hit::offset).orElse(committed.stableEnd(lane));
            long start = rows.lane(lane.id()).map(TopicPartition::start).orElse(0L);
            from = OptionalLong.of(Math.max(first, start));
            return ask(rows, now);
        };
        return new TimeSearch(unpacker, lane.id(), request.sinceMillis(), then).from(committed, 0);
    }

    private Function<Topics, Finding<Topics>> read(MessageDecoder reader, LaneIndex index, long first) {
        List<ReadMessage> messages = new ArrayList<>();
        long next = reader.read(index, first, (offset, content) -> {
            if (request.wants(content)) {
                messages.add(ReadMessage.of(request.partition(), offset, content));
            }
            return messages.size() < request.limit();
        });
        return rows -> found(rows, rows.lane(index.lane().id()).orElse(index.lane()), messages, next);
    }

    private Finding<Topics> found(Topics committed, TopicPartition lane, List<ReadMessage> messages, long next) {
        Answer answer = Answer.done(new Messages(messages, next, lane.end()));
        if (!messages.isEmpty() || next < committed.stableEnd(lane) || request.waitMs() == 0) {
            return new Finding.Found<>(answer);
        }
        from = OptionalLong.of(next);
        return new Finding.Awaited<>(committed.arrivals.in(List.of(lane.id())), request.waitNanos(), answer);
    }

    private static Finding<Topics> refused(QueueRejection why) {
        return new Finding.Found<>(Answer.rejected(why));
    }

    public static Answer expired(long start) {
        return Answer.rejected(QueueRejection.OFFSET_EXPIRED, out -> out.number("first_offset", start));
    }

    public static Answer ahead(long end) {
        return Answer.rejected(QueueRejection.OFFSET_AHEAD, out -> out.number("end_offset", end));
    }
}
