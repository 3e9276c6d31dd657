package io.windlass.base.collect;

import java.util.Arrays;

/**
 * An inner node of a {@link RankTree}. It stores the first entry and the entry count of each child
 * in parallel arrays, so that a search reads only one array.
 */
final class RankNode {
    /** The maximum number of children, chosen to span only a few cache lines. */
    static final int WIDTH = 64;

    private static final int WIDTH_MIN = 4;

    long[] scores = new long[WIDTH_MIN];
    int[] members = new int[WIDTH_MIN];

    /** The number of entries of each child. */
    int[] sizes = new int[WIDTH_MIN];

    int count;

    /** The child nodes; empty on the lowest level. */
    private RankNode[] nodes;

    /** The child {@link RankLeaf leaves}; empty except on the lowest level. */
    private long[][] leaves;

    private RankNode(boolean isLowest) {
        nodes = new RankNode[isLowest ? 0 : WIDTH_MIN];
        leaves = new long[isLowest ? WIDTH_MIN : 0][];
    }

    /** Creates a node with one empty leaf. */
    static RankNode lowest() {
        RankNode node = new RankNode(true);
        node.leaves[0] = RankLeaf.empty();
        node.count = 1;
        return node;
    }

    /** Creates a node with {@code only} as its child. */
    static RankNode above(RankNode only) {
        RankNode node = new RankNode(false);
        node.insert(0, only, only.size());
        return node;
    }

    RankNode node(int at) {
        return nodes[at];
    }

    long[] leaf(int at) {
        return leaves[at];
    }

    /** Stores a leaf that may have been reallocated, and returns its growth in words. */
    @SuppressWarnings("ReferenceEquality")
    int setLeaf(int at, long[] leaf) {
        long[] before = leaves[at];
        // Avoids the GC write barrier if the reference is unchanged.
        if (before != leaf) {
            leaves[at] = leaf;
        }
        return leaf.length - before.length;
    }

    private boolean isLowest() {
        return nodes.length == 0;
    }

    /** The children, which are nodes or leaves. */
    private Object[] below() {
        return isLowest() ? leaves : nodes;
    }

    /** Counts the children that begin with a score not lower than {@code score}. */
    int notLower(long score) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (scores[middle] >= score) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The width of the child at {@code at}: its number of entries or nodes. */
    int width(int at) {
        return isLowest() ? sizes[at] : node(at).count;
    }

    int widthMax() {
        return isLowest() ? RankLeaf.WIDTH : WIDTH;
    }

    /** Refreshes the cached first entry of the child at {@code at}. */
    void readFirst(int at) {
        scores[at] = isLowest() ? RankLeaf.score(leaf(at), 0) : node(at).scores[0];
        members[at] = isLowest() ? RankLeaf.member(leaf(at), 0) : node(at).members[0];
    }

    /** Splits the child at {@code at} in half. */
    void splitBelow(int at) {
        int size = sizes[at];
        if (isLowest()) {
            long[] leaf = leaf(at);
            insert(at + 1, RankLeaf.part(leaf, size / 2, size), size - size / 2);
            leaves[at] = RankLeaf.part(leaf, 0, size / 2);
        } else {
            RankNode upper = new RankNode(node(at).isLowest());
            upper.takeFrom(node(at), node(at).count / 2);
            insert(at + 1, upper, upper.size());
        }
        sizes[at] = size - sizes[at + 1];
    }

    /** Merges the child at {@code at} with its right sibling. */
    void joinBelow(int at) {
        if (isLowest()) {
            leaves[at] = RankLeaf.join(leaf(at), sizes[at], leaf(at + 1), sizes[at + 1]);
        } else {
            node(at).takeFrom(node(at + 1), 0);
        }
        sizes[at] += sizes[at + 1];
        remove(at + 1);
    }

    void remove(int at) {
        move(at + 1, at);
        count--;
        below()[count] = null;
    }

    /** The total length in words of the leaves among the children in {@code [from, to)}. */
    int words(int from, int to) {
        int words = 0;
        for (int at = from; isLowest() && at < Math.min(to, count); at++) {
            words += leaves[at].length;
        }
        return words;
    }

    /** The number of entries in the children before {@code at}. */
    int before(int at) {
        int sum = 0;
        for (int i = 0; i < at; i++) {
            sum += sizes[i];
        }
        return sum;
    }

    private int size() {
        return before(count);
    }

    private void insert(int at, Object one, int size) {
        reserve(count + 1);
        move(at, at + 1);
        count++;
        below()[at] = one;
        sizes[at] = size;
        readFirst(at);
    }

    private void move(int from, int to) {
        System.arraycopy(scores, from, scores, to, count - from);
        System.arraycopy(members, from, members, to, count - from);
        System.arraycopy(sizes, from, sizes, to, count - from);
        System.arraycopy(below(), from, below(), to, count - from);
    }

    /** Moves the children of {@code other}, starting at {@code from}, to the end of this node. */
    private void takeFrom(RankNode other, int from) {
        int taken = other.count - from;
        reserve(count + taken);
        System.arraycopy(other.scores, from, scores, count, taken);
        System.arraycopy(other.members, from, members, count, taken);
        System.arraycopy(other.sizes, from, sizes, count, taken);
        System.arraycopy(other.below(), from, below(), count, taken);
        Arrays.fill(other.below(), from, other.count, null);
        count += taken;
        other.count = from;
    }

    /** Grows the arrays on demand, because most trees are small when a server has many. */
    private void reserve(int wanted) {
        if (wanted > scores.length) {
            int room = Math.min(WIDTH, Integer.highestOneBit(wanted) * 2);
            scores = Arrays.copyOf(scores, room);
            members = Arrays.copyOf(members, room);
            sizes = Arrays.copyOf(sizes, room);
            if (isLowest()) {
                leaves = Arrays.copyOf(leaves, room);
            } else {
                nodes = Arrays.copyOf(nodes, room);
            }
        }
    }
}
