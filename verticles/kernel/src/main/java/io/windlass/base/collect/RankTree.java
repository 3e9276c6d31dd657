package io.windlass.base.collect;

import io.windlass.base.check.Invariant;
import java.util.function.IntPredicate;

/**
 * Members in the order of their scores, the highest first, each with its place: a counted B+-tree
 * (R. Bayer, E. McCreight, Organization and Maintenance of Large Ordered Indexes, 1972), whose
 * nodes store the entry count of each subtree.
 *
 * <p>Ten million members need five levels, including the leaves. The upper levels stay in the CPU
 * cache, so a search has about two cache misses, and an update moves a few hundred bytes. An entry
 * takes 8 bytes; with inner nodes and spare capacity it takes 10 after insertion and 12 after many
 * updates. These sizes double where neighbouring scores are billions of points apart.
 *
 * <p>Not thread-safe.
 */
public final class RankTree {
    /** The memory of an empty tree, in bytes. */
    private static final int EMPTY_BYTES = 600;

    /** More levels than two billion members need. */
    private static final int LEVELS_MAX = 16;

    private static final int NOBODY = -1;

    private final Order order;
    private RankNode root = RankNode.lowest();

    /** The number of levels of nodes below the root, without the leaves. */
    private int height;

    private int size;

    /** The length of the arrays of all leaves, in words. */
    private long words = RankLeaf.empty().length;

    /**
     * The nodes from the root to the leaf changed last; {@code steps} has the child index at each
     * level.
     */
    private final RankNode[] path = new RankNode[LEVELS_MAX];

    private final int[] steps = new int[LEVELS_MAX];

    private final RankTouch prefetcher = new RankTouch();

    /** The index within the leaf that {@link #leafOf} returned last. */
    private int offset;

    /** The number of entries in that leaf. */
    private int taken;

    /** Breaks ties between members with equal scores. */
    public interface Order {
        /** Whether {@code member} ranks before {@code other}; false if they are the same. */
        boolean isBefore(int member, int other);

        /**
         * Whether two members are tied, so that they may share a rank. Tied members are adjacent.
         */
        boolean isLevel(int member, int other);
    }

    /** Receives entries in order. */
    @FunctionalInterface
    public interface Reader {
        /** Receives the entry at the zero-based {@code place}. */
        void read(int place, long score, int member);
    }

    /** An empty tree. */
    public RankTree(Order order) {
        this.order = order;
    }

    /** The number of members. */
    public int size() {
        return size;
    }

    /**
     * The approximate memory use in bytes; inner nodes are estimated at an eighth of the leaves.
     */
    public long memoryBytes() {
        return EMPTY_BYTES + words * Long.BYTES / 8 * 9;
    }

    /** Adds {@code member}, which must be non-negative and not yet in the tree. */
    public void add(long score, int member) {
        RankNode above = descend(score, member, 1);
        int step = steps[height];
        long[] leaf = above.leaf(step);
        int count = above.sizes[step] - 1;
        int at = insertionPoint(leaf, count, score, member);
        words += above.setLeaf(step, RankLeaf.insert(leaf, count, at, score, member));
        size++;
        if (at == 0) {
            propagateFirst(height);
        }
        if (count + 1 == RankLeaf.WIDTH) {
            split(height);
        }
    }

    /**
     * Removes {@code member}, which must be present with {@code score}. Its {@link Order} must not
     * have changed since it was added.
     */
    public void remove(long score, int member) {
        RankNode above = descend(score, member, -1);
        int step = steps[height];
        long[] leaf = above.leaf(step);
        int count = above.sizes[step] + 1;
        int at = find(leaf, count, score, member);
        words += above.setLeaf(step, RankLeaf.remove(leaf, count, at));
        size--;
        if (size == 0) {
            root = RankNode.lowest();
            height = 0;
            words += root.leaf(0).length - above.leaf(step).length;
            return;
        }
        if (at == 0 && count > 1) {
            propagateFirst(height);
        }
        join(height);
        while (height > 0 && root.count == 1) {
            root = root.node(0);
            height--;
        }
    }

    /** The zero-based place of {@code member}, which must be present with {@code score}. */
    public int place(long score, int member) {
        RankNode node = root;
        int place = 0;
        for (int level = 0; ; level++) {
            int at = nodeOf(node, score, member);
            place += node.before(at);
            if (level == height) {
                return place + find(node.leaf(at), node.sizes[at], score, member);
            }
            node = node.node(at);
        }
    }

    /**
     * The place of the first member tied with {@code member}, which must be present with {@code
     * score}.
     */
    public int levelPlace(long score, int member) {
        return ahead(score, member);
    }

    /** Counts the members with a higher score than {@code score}. */
    public int above(long score) {
        return ahead(score, NOBODY);
    }

    /** The member at {@code place}, which must be less than {@link #size()}. */
    public int memberAt(int place) {
        return RankLeaf.member(leafOf(place), offset);
    }

    /** The score at {@code place}, which must be less than {@link #size()}. */
    public long scoreAt(int place) {
        return RankLeaf.score(leafOf(place), offset);
    }

    /** Reads up to {@code limit} entries, starting at place {@code from}. */
    public void read(int from, int limit, Reader reader) {
        int end = (int) Math.min(size, (long) from + limit);
        int place = from;
        while (place < end) {
            long[] leaf = leafOf(place);
            int rest = Math.min(end - place, taken - offset);
            for (int at = offset; at < offset + rest; at++) {
                reader.read(place, RankLeaf.score(leaf, at), RankLeaf.member(leaf, at));
                place++;
            }
        }
    }

    /**
     * Queues a prefetch of the leaf for {@code score}; prefetches run in batches. Call it for all
     * scores of a batch before changing any. The result has no meaning.
     */
    public long touch(long score) {
        return prefetcher.add(score) ? prefetcher.touch(root, height) : 0;
    }

    /**
     * Returns the parent of an entry's leaf, adding {@code change} to the counts along the path.
     */
    private RankNode descend(long score, int member, int change) {
        RankNode node = root;
        for (int level = 0; ; level++) {
            int at = nodeOf(node, score, member);
            path[level] = node;
            steps[level] = at;
            node.sizes[at] += change;
            if (level == height) {
                return node;
            }
            node = node.node(at);
        }
    }

    /**
     * The last child that does not start after the entry. A new entry usually sorts after all equal
     * scores, so the last candidate is tried first: each tie-break reads a row that is probably not
     * cached.
     */
    private int nodeOf(RankNode above, long score, int member) {
        int last = above.notLower(score) - 1;
        if (last <= 0 || !isBefore(score, member, above.scores[last], above.members[last])) {
            return Math.max(0, last);
        }
        int begun = prefixLength(last, at -> !isBefore(score, member, above.scores[at], above.members[at]));
        return Math.max(0, begun - 1);
    }

    /** Finds the place of an entry in its leaf. */
    private static int find(long[] leaf, int count, long score, int member) {
        int at = RankLeaf.higher(leaf, count, score);
        while (at < count && RankLeaf.member(leaf, at) != member) {
            at++;
        }
        Invariant.hold(
                at < count && RankLeaf.score(leaf, at) == score, "the member is not in the tree with this score");
        return at;
    }

    /** Finds the place of a new entry in a leaf; see {@link #nodeOf}. */
    private int insertionPoint(long[] leaf, int count, long score, int member) {
        int low = RankLeaf.higher(leaf, count, score);
        if (low == count || RankLeaf.score(leaf, low) != score) {
            return low;
        }
        int high = score == Long.MIN_VALUE ? count : RankLeaf.higher(leaf, count, score - 1);
        if (order.isBefore(RankLeaf.member(leaf, high - 1), member)) {
            return high;
        }
        return low + prefixLength(high - low, at -> order.isBefore(RankLeaf.member(leaf, low + at), member));
    }

    /**
     * Binary search for the length of the prefix of {@code [0, count)} on which {@code holds} is
     * true.
     */
    private static int prefixLength(int count, IntPredicate holds) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (holds.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean isBefore(long score, int member, long otherScore, int other) {
        return score != otherScore ? score > otherScore : member != other && order.isBefore(member, other);
    }

    /** Counts the entries before this one that are not tied with it. */
    private int ahead(long score, int member) {
        RankNode node = root;
        int ahead = 0;
        for (int level = 0; ; level++) {
            int at = Math.max(0, ahead(node, score, member) - 1);
            ahead += node.before(at);
            if (level == height) {
                return ahead + ahead(node.leaf(at), node.sizes[at], score, member);
            }
            node = node.node(at);
        }
    }

    /** Counts the children of {@code node} whose first entry is ahead of the given entry. */
    private int ahead(RankNode node, long score, int member) {
        return prefixLength(node.count, at -> isAhead(node.scores[at], node.members[at], score, member));
    }

    /** Counts the entries of {@code leaf} that are ahead of the given entry. */
    private int ahead(long[] leaf, int count, long score, int member) {
        return prefixLength(count, at -> isAhead(RankLeaf.score(leaf, at), RankLeaf.member(leaf, at), score, member));
    }

    private boolean isAhead(long score, int member, long otherScore, int other) {
        return score != otherScore
                ? score > otherScore
                : other != NOBODY && order.isBefore(member, other) && !order.isLevel(member, other);
    }

    /**
     * Returns the leaf that contains {@code place} and sets {@link #offset} to the index within it.
     */
    private long[] leafOf(int place) {
        RankNode node = root;
        int left = place;
        for (int level = 0; ; level++) {
            int at = 0;
            while (left >= node.sizes[at]) {
                left -= node.sizes[at];
                at++;
            }
            if (level == height) {
                offset = left;
                taken = node.sizes[at];
                return node.leaf(at);
            }
            node = node.node(at);
        }
    }

    /** Propagates a new first entry up the path, starting at level {@code changed}. */
    private void propagateFirst(int changed) {
        int level = changed;
        path[level].readFirst(steps[level]);
        while (level > 0 && steps[level] == 0) {
            level--;
            path[level].readFirst(steps[level]);
        }
    }

    /** Splits a full node of the path: its upper half becomes a node of its own. */
    private void split(int level) {
        int step = steps[level];
        words -= path[level].words(step, step + 1);
        path[level].splitBelow(step);
        words += path[level].words(step, step + 2);
        if (path[level].count < RankNode.WIDTH) {
            return;
        }
        if (level == 0) {
            root = RankNode.above(root);
            root.splitBelow(0);
            height++;
        } else {
            split(level - 1);
        }
    }

    /**
     * Joins a node of the path that is less than a quarter full with the next one if both fit into
     * three quarters.
     */
    private void join(int level) {
        RankNode above = path[level];
        int step = steps[level];
        int sparse = above.widthMax() / 4;
        if (above.width(step) >= sparse) {
            return;
        }
        if (above.count > 1) {
            int at = Math.min(step, above.count - 2);
            int left = above.width(at);
            int right = above.width(at + 1);
            if (left > 0 && right > 0 && left + right > above.widthMax() - sparse) {
                return;
            }
            words -= above.words(at, at + 2);
            above.joinBelow(at);
            words += above.words(at, at + 1);
            steps[level] = at;
            propagateFirst(level);
        } else if (above.width(step) == 0) {
            words -= above.words(0, 1);
            above.remove(0);
        }
        if (level > 0) {
            join(level - 1);
        }
    }
}
