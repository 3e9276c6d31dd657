package io.windlass.features.queue.state.index;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.Comparator;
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

        @Property(value = "The roots.", max = StoredIndex.ROOTS_MAX)
        List<IndexNode> roots)
        implements TopicRow {
    /** Eight roots on each of more levels than offsets can fill. */
    static final int ROOTS_MAX = IndexNode.CHILDREN * 20;

    public static final RecordTable<TopicPartition.Id, StoredIndex> ROWS =
            RecordTable.of("stored-indexes", TopicPartition.Id.class, StoredIndex.class);

    public IndexNode newest() {
        return roots.get(roots.size() - 1);
    }

    /**
     * The newest roots within the offsets {@code [from, to)} if they are enough for a node of the
     * next level; otherwise none.
     */
    public List<IndexNode> mergeable(long from, long to) {
        List<IndexNode> some = roots.stream()
                .filter(root -> root.offset() >= from && root.end() <= to)
                .toList();
        int first = some.size() - IndexNode.CHILDREN;
        return first >= 0
                        && some.get(first).level() == some.get(some.size() - 1).level()
                ? some.subList(first, some.size())
                : List.of();
    }

    /**
     * Returns a copy in which {@code node} stands for its offsets.
     *
     * @param next the batch after it
     * @param gone the size of the batches that it replaces
     */
    public StoredIndex replacing(IndexNode node, BatchLocation next, long gone) {
        List<IndexNode> all = new ArrayList<>(List.of(node));
        long left = gone;
        for (IndexNode root : roots) {
            if (root.end() <= node.offset() || root.offset() >= node.end()) {
                all.add(root);
            } else if (root.end() > node.end()) {
                all.add(root.from(next, left));
            } else {
                left -= root.bytes();
            }
        }
        all.sort(Comparator.comparingLong(IndexNode::offset));
        return new StoredIndex(lane, oldest, trimmedBytes, all);
    }

    /** Returns a copy in which {@code node} follows the roots, or replaces those that it holds. */
    public StoredIndex with(IndexNode node) {
        List<IndexNode> all = new ArrayList<>(roots);
        all.removeIf(root -> root.offset() >= node.offset() && root.end() <= node.end());
        all.add(node);
        all.sort(Comparator.comparingLong(IndexNode::offset));
        return new StoredIndex(lane, oldest, trimmedBytes, all);
    }

    /**
     * Returns a copy that starts with {@code first}, after {@code bytes} more; empty if no root is
     * left.
     */
    public Optional<StoredIndex> from(BatchLocation first, long bytes) {
        long gone = roots.stream()
                .filter(root -> root.end() <= first.offset())
                .mapToLong(IndexNode::bytes)
                .sum();
        List<IndexNode> left =
                roots.stream().filter(root -> root.end() > first.offset()).toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredIndex(lane, first, trimmedBytes + bytes - gone, left));
    }

    /** The ranges of the events that are still needed. */
    public List<EventRange> ranges() {
        List<EventRange> ranges = new ArrayList<>(roots.get(0).rangesFrom(oldest));
        roots.stream().skip(1).forEach(root -> ranges.addAll(root.ranges()));
        return ranges;
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
