package io.windlass.features.queue.state.index;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An immutable part of a lane's index, which a worker can read: its stored part and some pages.
 *
 * @param isPartial whether the partition has batches after the last page
 * @param stableEnd the offset of the oldest open transaction, or else the end of the partition
 */
public record LaneIndex(
        TopicPartition lane,
        Optional<StoredIndex> stored,
        List<BatchLocations> pages,
        boolean isPartial,
        long stableEnd,
        long version) {

    /**
     * The batches that retention removes from the stored part.
     *
     * @param first the first batch that stays
     * @param bytes the size of those before it
     * @param version see {@code Compaction.version}
     */
    public record Expiry(BatchLocation first, long bytes, long version) {}

    /** Whether a walk needs the log. */
    public boolean isStored() {
        return stored.isPresent();
    }

    /** The number of batches in its pages. */
    public int batches() {
        return pages.stream().mapToInt(BatchLocations::count).sum();
    }

    /**
     * Visits the stable batches from the one that holds {@code offset} on, until the visitor says
     * false.
     */
    public void walk(IndexNode.Reader reader, long offset, Predicate<BatchLocation> visitor) {
        if (offset < stableEnd) {
            walkAll(reader, offset, place -> place.offset() < stableEnd && visitor.test(place));
        }
    }

    /** Like {@link #walk}, and goes on into open transactions. */
    public void walkAll(IndexNode.Reader reader, long offset, Predicate<BatchLocation> visitor) {
        walk(reader, node -> false, offset, visitor);
    }

    /** Locates the first batch that was appended at or after {@code timeNanos}, if any. */
    public Optional<BatchLocation> since(IndexNode.Reader reader, long timeNanos) {
        List<BatchLocation> found = new ArrayList<>();
        walk(
                reader,
                node -> node.end() <= lane.start() || node.lastAtNanos() < timeNanos,
                lane.start(),
                place -> place.timeNanos() < timeNanos || !found.add(place));
        return found.stream().findFirst();
    }

    /**
     * Applies the retention to the stored part. It reads only the nodes on the way to the new
     * start.
     */
    public Expiry expiry(IndexNode.Reader reader, long nowNanos) {
        StoredIndex index = stored.orElseThrow();
        TopicPartition.Keeping keeping = lane.keeping();
        long all = lane.bytes() + index.trimmedBytes();
        long[] left = {all};
        Predicate<IndexNode> isGone = node -> {
            boolean goes = keeping.isDeleted()
                    || node.end() <= lane.start()
                    || node.lastAtNanos() + keeping.nanos() <= nowNanos
                    || left[0] - node.bytes() >= keeping.bytes();
            left[0] -= goes ? node.bytes() : 0;
            return goes;
        };
        List<BatchLocation> first = new ArrayList<>();
        walk(reader, isGone, 0, place -> {
            boolean goes = place.offset() < index.newest().end()
                    && (place.offset() < index.oldest().offset()
                            || place.timeNanos() + keeping.nanos() <= nowNanos
                            || left[0] > keeping.bytes());
            left[0] -= goes ? place.bytes() : 0;
            return goes || !first.add(place);
        });
        return new Expiry(first.get(0), all - left[0] - index.trimmedBytes(), version);
    }

    /**
     * The expiry of the batches before the one with {@code offset}, which is in the stored part.
     */
    public Expiry before(IndexNode.Reader reader, long offset) {
        long[] bytes = {-stored.orElseThrow().trimmedBytes()};
        Predicate<IndexNode> isGone = node -> {
            bytes[0] += node.end() <= offset ? node.bytes() : 0;
            return node.end() <= offset;
        };
        List<BatchLocation> met = new ArrayList<>();
        walk(reader, isGone, 0, place -> place.offset() <= offset && met.add(place));
        BatchLocation first = met.remove(met.size() - 1);
        return new Expiry(
                first, bytes[0] + met.stream().mapToLong(BatchLocation::bytes).sum(), version);
    }

    private void walk(
            IndexNode.Reader reader, Predicate<IndexNode> isSkipped, long offset, Predicate<BatchLocation> visitor) {
        Walk walk = new Walk(reader, isSkipped, visitor);
        if (walk.nodes(stored.map(StoredIndex::roots).orElse(List.of()), offset)) {
            walk.pages(pages, offset);
        }
    }

    /** A walk in the order of offsets. Its methods return whether it goes on. */
    private record Walk(IndexNode.Reader reader, Predicate<IndexNode> isSkipped, Predicate<BatchLocation> visitor) {
        boolean nodes(List<IndexNode> nodes, long offset) {
            for (IndexNode node : nodes) {
                // The summary of a node says nothing about a part of it.
                if (node.end() > offset && (node.offset() < offset || !isSkipped.test(node))) {
                    IndexNode.Content content = reader.read(node);
                    long from = Math.max(offset, node.offset());
                    if (!nodes(content.children(), from) || !pages(content.places(), from)) {
                        return false;
                    }
                }
            }
            return true;
        }

        boolean pages(List<BatchLocations> pages, long offset) {
            for (int page = 0; page < pages.size(); page++) {
                BatchLocations places = pages.get(page);
                boolean isBefore =
                        page + 1 < pages.size() && pages.get(page + 1).offset(0) <= offset;
                for (int i = places.holding(offset); !isBefore && i < places.count(); i++) {
                    if (!visitor.test(places.at(i))) {
                        return false;
                    }
                }
            }
            return true;
        }
    }
}
