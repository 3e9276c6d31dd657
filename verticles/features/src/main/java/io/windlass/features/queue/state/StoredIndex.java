package io.windlass.features.queue.state;

import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The older part of a lane's index, which is stored in the log as trees. The pages in memory follow
 * it. Eight roots of one level become one of the next, so the row grows with the logarithm of the
 * number of batches.
 *
 * @param oldest the batch at the start of the lane
 * @param trimmedBytes the size of the batches before it in the first root
 * @param roots oldest first, at least one
 */
public record StoredIndex(
        TopicPartition.Id lane,
        BatchLocation oldest,
        long trimmedBytes,
        @Property(value = "The roots.", max = StoredIndex.ROOTS_MAX) List<IndexNode> roots) {
    /** Eight roots on each of more levels than offsets can fill. */
    static final int ROOTS_MAX = IndexNode.CHILDREN * 20;

    static final RecordTable<TopicPartition.Id, StoredIndex> ROWS =
            RecordTable.of("stored-indexes", TopicPartition.Id.class, StoredIndex.class)
                    .ownedBy(Topic.ROWS, Topic::number, row -> row.lane().topic());

    IndexNode newest() {
        return roots.get(roots.size() - 1);
    }

    /** The newest roots if they are enough for a node of the next level; otherwise none. */
    List<IndexNode> mergeable() {
        int from = roots.size() - IndexNode.CHILDREN;
        return from >= 0 && roots.get(from).level() == newest().level()
                ? roots.subList(from, roots.size())
                : List.of();
    }

    /** Returns a copy in which {@code node} follows the roots, or replaces those that it holds. */
    StoredIndex with(IndexNode node) {
        List<IndexNode> all = new ArrayList<>(roots);
        all.removeIf(root -> root.offset() >= node.offset());
        all.add(node);
        return new StoredIndex(lane, oldest, trimmedBytes, all);
    }

    /**
     * Returns a copy that starts with {@code first}, after {@code bytes} more; empty if no root is
     * left.
     */
    Optional<StoredIndex> from(BatchLocation first, long bytes) {
        long gone =
                roots.stream()
                        .filter(root -> root.end() <= first.offset())
                        .mapToLong(IndexNode::bytes)
                        .sum();
        List<IndexNode> left = roots.stream().filter(root -> root.end() > first.offset()).toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredIndex(lane, first, trimmedBytes + bytes - gone, left));
    }

    /** The ranges of the events that are still needed. */
    List<EventRange> ranges() {
        List<EventRange> ranges = new ArrayList<>();
        for (IndexNode root : roots) {
            long since = root.hasDelayed() ? 0 : oldest.sequence();
            root.ranges().stream()
                    .filter(range -> range.last() >= since)
                    .forEach(range -> ranges.add(range.within(since, Long.MAX_VALUE)));
        }
        return ranges;
    }
}
