package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the next messages of a {@link LiveTopic} in one log, round-robin; waits if there are none.
 */
record LiveRead(LiveTopic.Wanted wanted, Unpacker unpacker, Place place, boolean mayWait)
        implements Lookup<Topics, LiveRead.Part> {
    /** A read stops adding messages once it has this many bytes. */
    private static final int BYTES_WANTED = 1 << 18;

    private static final int MESSAGES_MAX = 1_000;

    /** The partitions that one read visits. */
    private static final int LANES_MAX = 64;

    private static final long WAIT_NANOS = 10_000_000_000L;

    /**
     * The progress of a stream in one log.
     *
     * @param topic the number of the topic there, which a recreated one does not have
     * @param offsets the next offset to send, by partition
     * @param turn the index of the partition that is read next
     */
    record Place(int topic, Map<Integer, Long> offsets, int turn) {}

    record Part(List<ReadMessage> messages, Place reached) {}

    /** Finds the place at which a stream begins; refuses if its topic or partition is missing. */
    record Start(LiveTopic.Wanted wanted) implements Lookup<Topics, Place> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Place> found) {
            Optional<Topic> topic = rows.topics.find(wanted.topic());
            if (topic.isEmpty()
                    || wanted.partition().orElse(0) >= topic.get().terms().partitions()) {
                return new Finding.Found<>(Answer.rejected(
                        topic.isEmpty() ? QueueRejection.TOPIC_NOT_FOUND : QueueRejection.PARTITION_NOT_FOUND));
            }
            Map<Integer, Long> offsets = new TreeMap<>();
            lanes(rows, topic.get(), wanted)
                    .forEach(lane ->
                            offsets.put(lane.id().partition(), wanted.from(lane.start(), rows.stableEnd(lane))));
            return Lookup.done(found, new Place(topic.get().number(), offsets, 0));
        }
    }

    private static List<TopicPartition> lanes(Topics rows, Topic topic, LiveTopic.Wanted wanted) {
        return wanted.partition()
                .map(one ->
                        rows.spreads.isHere(topic, one) ? List.of(rows.lane(topic, one)) : List.<TopicPartition>of())
                .orElseGet(() -> rows.lanesHere(topic));
    }

    @Override
    public Finding<Topics> ask(Topics rows, Moment now, Consumer<Part> found) {
        Optional<Topic> topic = rows.topics.find(wanted.topic()).filter(one -> one.number() == place.topic);
        if (topic.isEmpty()) {
            return new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
        List<TopicPartition> lanes = lanes(rows, topic.get(), wanted);
        Map<Integer, Long> reached = new TreeMap<>(place.offsets);
        Map<Integer, LaneIndex> behind = new LinkedHashMap<>();
        for (int i = 0; i < lanes.size() && behind.size() < LANES_MAX; i++) {
            int turn = (place.turn + i) % lanes.size();
            TopicPartition lane = lanes.get(turn);
            // A partition that was added meanwhile is streamed from its beginning.
            long next = reached.merge(lane.id().partition(), lane.start(), Math::max);
            if (next < rows.stableEnd(lane)) {
                behind.put(turn, rows.indexes.from(lane, next, MESSAGES_MAX));
            }
        }
        if (behind.isEmpty() && !mayWait) {
            return Lookup.done();
        }
        if (behind.isEmpty()) {
            return new Finding.Awaited<>(
                    rows.arrivals.in(lanes.stream().map(TopicPartition::id).toList()), WAIT_NANOS, Logs.DONE);
        }
        return MessageDecoder.trace(unpacker, BYTES_WANTED, reader -> {
            Part part = read(reader, behind, reached);
            return later -> Lookup.done(found, part);
        });
    }

    private Part read(MessageDecoder reader, Map<Integer, LaneIndex> behind, Map<Integer, Long> reached) {
        List<ReadMessage> messages = new ArrayList<>();
        int turn = place.turn;
        for (Map.Entry<Integer, LaneIndex> one : behind.entrySet()) {
            if (reader.isFull() || messages.size() >= MESSAGES_MAX) {
                break;
            }
            int partition = one.getValue().lane().id().partition();
            MessageDecoder.Visitor tell = (offset, content) -> {
                messages.add(ReadMessage.of(partition, offset, content));
                return messages.size() < MESSAGES_MAX;
            };
            reached.put(partition, reader.read(one.getValue(), reached.get(partition), tell));
            turn = one.getKey() + 1;
        }
        return new Part(messages, new Place(place.topic, reached, turn));
    }
}
