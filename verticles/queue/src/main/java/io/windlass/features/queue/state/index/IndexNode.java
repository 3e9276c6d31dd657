package io.windlass.features.queue.state.index;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.record.Property;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a lane's index that is stored in an event of the log.
 *
 * @param sequence of that event
 * @param level 0 if the event holds pages, else one more than that of the nodes it holds
 * @param offset of its first message; compaction has replaced what its content has before it
 * @param end the offset after its last message
 * @param bytes the size of its batches
 * @param lastAtNanos when its last batch was appended
 * @param hasDelayed whether any batch was sent earlier than it was appended
 * @param ranges cover the events with its batches, and those of the node and all below it
 */
public record IndexNode(
        long sequence,
        int level,
        long offset,
        long end,
        long bytes,
        long lastAtNanos,
        boolean hasDelayed,

        @Property(value = "The ranges.", max = EventRanges.COUNT_MAX)
        List<EventRange> ranges) {
    /** The number of pages in a node of level 0. */
    public static final int PAGES = 4;

    /** The number of nodes in a node of a higher level. */
    static final int CHILDREN = 8;

    /** About the size of a node in its event. */
    private static final int BYTES = 200;

    /** The content of a node: pages or nodes. */
    public record Content(List<Bytes> pages, List<IndexNode> children) {
        /** The content of a node of level 0 with these batches. */
        public static Content of(List<BatchLocation> places) {
            return new Content(
                    BatchLocations.pages(places).stream()
                            .map(page -> new Bytes(page.packed()))
                            .toList(),
                    List.of());
        }

        public List<BatchLocations> places() {
            return pages.stream()
                    .map(page -> new BatchLocations(page.buffer().duplicate().order(ByteOrder.LITTLE_ENDIAN)))
                    .toList();
        }
    }

    /** Reads the content of nodes from the log, on a worker. */
    @FunctionalInterface
    public interface Reader {
        Content read(IndexNode node);
    }

    public static IndexNode ofPlaces(long sequence, List<BatchLocation> places, long end, boolean hasDelayed) {
        List<EventRange> ranges = new ArrayList<>();
        long previous = 0;
        for (BatchLocation place : places) {
            ranges.add(EventRanges.of(place, previous));
            previous = place.sequence();
        }
        ranges.add(new EventRange(sequence, sequence, BYTES + (long) places.size() * BatchLocations.SIZE));
        return new IndexNode(
                sequence,
                0,
                places.get(0).offset(),
                end,
                places.stream().mapToLong(BatchLocation::bytes).sum(),
                places.get(places.size() - 1).timeNanos(),
                hasDelayed,
                EventRanges.summary(ranges));
    }

    public static IndexNode ofChildren(long sequence, List<IndexNode> children) {
        List<EventRange> ranges = new ArrayList<>();
        children.forEach(child -> ranges.addAll(child.ranges));
        ranges.add(new EventRange(sequence, sequence, (long) children.size() * BYTES));
        IndexNode last = children.get(children.size() - 1);
        return new IndexNode(
                sequence,
                last.level + 1,
                children.get(0).offset,
                last.end,
                children.stream().mapToLong(IndexNode::bytes).sum(),
                last.lastAtNanos,
                children.stream().anyMatch(IndexNode::hasDelayed),
                EventRanges.summary(ranges));
    }

    /** Returns a copy that begins with the batch {@code first}, without {@code gone} bytes. */
    IndexNode from(BatchLocation first, long gone) {
        return new IndexNode(
                sequence, level, first.offset(), end, bytes - gone, lastAtNanos, hasDelayed, rangesFrom(first));
    }

    /** The ranges that the batches from {@code first} on need. Delayed ones lie in any order. */
    List<EventRange> rangesFrom(BatchLocation first) {
        long since = hasDelayed ? 0 : first.sequence();
        return ranges.stream()
                .filter(range -> range.last() >= since)
                .map(range -> range.within(since, Long.MAX_VALUE))
                .toList();
    }

    /** Estimates the sequence of the event with the message at {@code wanted}. */
    public long sequenceNear(long wanted) {
        long first = ranges.get(0).first();
        return first + (long) ((double) (sequence - first) * (wanted - offset) / (end - offset));
    }
}
