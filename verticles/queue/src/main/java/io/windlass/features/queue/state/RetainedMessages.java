package io.windlass.features.queue.state;

import io.windlass.features.queue.state.index.EventRanges;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.index.IndexPage;
import io.windlass.features.queue.state.index.StoredIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.table.Cut;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The messages that the topics retain, as of a cut of the rows. Used on one worker. */
public final class RetainedMessages {
    private final Cut cut;
    private final Map<Topic.Id, Integer> numbers = new HashMap<>();
    private final Map<TopicPartition.Id, Retained> lanes = new HashMap<>();
    private final Map<Long, EventRange> fragments = new TreeMap<>();

    /** The sorted sequences of the events with delayed messages; null until a file is rewritten. */
    private long[] delayedEvents;

    /** The retained part of a lane. */
    private static final class Retained {
        private final long start;
        private final boolean isEmpty;

        /** No batch is in an earlier event. An earlier topic of the same name ends before it. */
        private long since = Long.MAX_VALUE;

        /** Whether the stored part of the index has delayed batches, which have no rows. */
        private boolean hasDelayed;

        private Optional<Compaction> compaction = Optional.empty();

        Retained(TopicPartition lane) {
            this.start = lane.start();
            this.isEmpty = lane.isEmpty();
        }

        /**
         * Whether it may need the offsets before {@code end} from the event at {@code sequence}.
         */
        boolean has(long end, long sequence) {
            return end > start
                    && compaction.filter(one -> one.hasReplaced(end, sequence)).isEmpty();
        }
    }

    public RetainedMessages(Cut cut) {
        this.cut = cut;
        Topic.ROWS.forEach(cut, topic -> numbers.put(topic.id(), topic.number()));
        TopicPartition.ROWS.forEach(cut, lane -> {
            if (!lane.keeping().isDeleted()) {
                lanes.put(lane.id(), new Retained(lane));
            }
        });
        StoredIndex.ROWS.forEach(
                cut,
                index -> lane(index.lane())
                        .ifPresent(
                                lane -> lane.hasDelayed = index.roots().stream().anyMatch(IndexNode::hasDelayed)));
        Compaction.ROWS.forEach(cut, row -> lane(row.lane()).ifPresent(lane -> lane.compaction = Optional.of(row)));
        forEachIndexed((lane, range) -> lane.since = Math.min(lane.since, range.first()));
        LargeBatch.ROWS.forEach(cut, row -> {
            if (row.stub() == 0 || has(row.lane(), row.end(), row.stub())) {
                fragments.put(row.id(), row.events());
            }
        });
    }

    /** Whether the fragments of a {@link LargeBatch} are needed. */
    public boolean hasFragments(long id) {
        return fragments.containsKey(id);
    }

    /** Passes on ranges that cover the events with retained messages and with their indexes. */
    public void forEachRange(Consumer<EventRange> reader) {
        forEachIndexed((lane, range) -> reader.accept(range));
        fragments.values().forEach(reader);
        Delayed.forEach(cut, message -> {
            long sequence = message.id().sequence();
            if (lanes.containsKey(message.lane())) {
                reader.accept(new EventRange(sequence, sequence, message.isWaiting() ? message.bytes() : 0));
            }
        });
    }

    /**
     * Whether a lane may retain the batch that ends before {@code end} and was sent at {@code
     * sequence}.
     */
    public boolean hasBatch(Topic.Id topic, int partition, long end, long sequence) {
        return lane(topic, partition)
                .filter(lane -> lane.has(end, sequence) && sequence >= lane.since)
                .isPresent();
    }

    /** Whether a lane may retain, or waits for, a message that was sent with a delay. */
    public boolean hasDelayed(Topic.Id topic, int partition, long sequence) {
        return Arrays.binarySearch(delayedEvents(), sequence) >= 0
                || lane(topic, partition)
                        .filter(lane -> lane.hasDelayed && sequence >= lane.since)
                        .isPresent();
    }

    private long[] delayedEvents() {
        if (delayedEvents == null) {
            LongStream.Builder all = LongStream.builder();
            Delayed.forEach(
                    cut,
                    message -> lane(message.lane())
                            .ifPresent(lane -> all.add(message.id().sequence())));
            delayedEvents = all.build().toArray();
            Arrays.sort(delayedEvents);
        }
        return delayedEvents;
    }

    /** The generations of message ids that are still looked up, by table. */
    public Map<String, Set<Long>> idGenerations() {
        return MessageIds.live(cut);
    }

    /**
     * Whether a lane may need a node, a marker or a chunk that ends before {@code end} and was
     * logged at {@code sequence}.
     */
    public boolean has(TopicPartition.Id lane, long end, long sequence) {
        return lane(lane).filter(found -> found.has(end, sequence)).isPresent();
    }

    private void forEachIndexed(BiConsumer<Retained, EventRange> reader) {
        StoredIndex.ROWS.forEach(
                cut,
                index -> lane(index.lane())
                        .ifPresent(lane -> index.ranges().forEach(range -> reader.accept(lane, range))));
        IndexPage.ROWS.forEach(
                cut,
                page -> lane(new TopicPartition.Id(page.id().topic(), page.id().partition()))
                        .ifPresent(lane -> forEachIn(page, lane, reader)));
    }

    private static void forEachIn(IndexPage page, Retained lane, BiConsumer<Retained, EventRange> reader) {
        long previous = 0;
        // After a deletion of messages the lane can start within a batch.
        long first =
                lane.isEmpty ? lane.start : page.places().offset(page.places().holding(lane.start));
        for (BatchLocation place : page.places().all()) {
            if (place.offset() >= first) {
                reader.accept(lane, EventRanges.of(place, previous));
            }
            previous = place.sequence();
        }
    }

    private Optional<Retained> lane(Topic.Id topic, int partition) {
        return Optional.ofNullable(numbers.get(topic))
                .flatMap(number -> lane(new TopicPartition.Id(number, partition)));
    }

    private Optional<Retained> lane(TopicPartition.Id id) {
        return Optional.ofNullable(lanes.get(id));
    }
}
