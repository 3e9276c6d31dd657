package io.windlass.kernel.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A sorted set of non-negative numbers without an object for each: short sorted arrays (leaves),
 * found by a binary search over their lower bounds.
 */
final class SortedLongs {
    /** The result of a search that finds nothing. */
    static final long NONE = -1;

    private static final int LEAF_MAX = 64;

    /** The memory of a leaf and its bound, without its numbers. */
    private static final int LEAF_BYTES = 56;

    /** Only a sole leaf may be empty. */
    private final List<Leaf> leaves = new ArrayList<>();

    /** No number of a leaf is below its bound; the first bound is 0. */
    private long[] bounds = new long[1];

    /** The length of the arrays of all leaves. */
    private long capacity;

    private static final class Leaf {
        private long[] values = {};
        private int count;

        /** The index of the first number that is {@code value} or more. */
        int search(long value) {
            int found = Arrays.binarySearch(values, 0, count, value);
            return found < 0 ? -found - 1 : found;
        }
    }

    SortedLongs() {
        clear();
    }

    void clear() {
        leaves.clear();
        leaves.add(new Leaf());
        capacity = 0;
    }

    long memoryBytes() {
        return (leaves.size() - 1L) * LEAF_BYTES + capacity * Long.BYTES;
    }

    /** Adds a number that the set lacks. */
    void add(long value) {
        int index = leafOf(value);
        Leaf leaf = leaves.get(index);
        store(leaf, inserted(leaf.values, leaf.count, leaf.search(value), value));
        leaf.count++;
        if (leaf.count == LEAF_MAX) {
            Leaf upper = new Leaf();
            store(upper, Arrays.copyOfRange(leaf.values, LEAF_MAX / 2, LEAF_MAX));
            upper.count = LEAF_MAX / 2;
            leaf.count = LEAF_MAX / 2;
            store(leaf, Arrays.copyOf(leaf.values, leaf.count));
            bounds = inserted(bounds, leaves.size(), index + 1, upper.values[0]);
            leaves.add(index + 1, upper);
        }
    }

    /** Removes a number that the set has. */
    void remove(long value) {
        int index = leafOf(value);
        Leaf leaf = leaves.get(index);
        int at = leaf.search(value);
        leaf.count--;
        System.arraycopy(leaf.values, at + 1, leaf.values, at, leaf.count - at);
        if (leaf.count < leaf.values.length / 4) {
            store(leaf, Arrays.copyOf(leaf.values, leaf.values.length / 2));
        }
        if (leaf.count == 0 && leaves.size() > 1) {
            capacity -= leaf.values.length;
            leaves.remove(index);
            System.arraycopy(bounds, index + 1, bounds, index, leaves.size() - index);
            bounds[0] = 0;
        }
    }

    /** The least number that is {@code value} or more. */
    long ceiling(long value) {
        int index = leafOf(value);
        Leaf leaf = leaves.get(index);
        int at = leaf.search(value);
        if (at < leaf.count) {
            return leaf.values[at];
        }
        return index + 1 < leaves.size() ? leaves.get(index + 1).values[0] : NONE;
    }

    /** The greatest number below {@code value}. */
    long lower(long value) {
        int index = leafOf(value);
        Leaf leaf = leaves.get(index);
        int at = leaf.search(value);
        if (at > 0) {
            return leaf.values[at - 1];
        }
        if (index == 0) {
            return NONE;
        }
        Leaf before = leaves.get(index - 1);
        return before.values[before.count - 1];
    }

    private void store(Leaf leaf, long[] values) {
        capacity += values.length - leaf.values.length;
        leaf.values = values;
    }

    private int leafOf(long value) {
        int found = Arrays.binarySearch(bounds, 0, leaves.size(), value);
        return found < 0 ? -found - 2 : found;
    }

    private static long[] inserted(long[] values, int count, int at, long value) {
        long[] target = count < values.length ? values : Arrays.copyOf(values, Math.max(2, 2 * count));
        System.arraycopy(target, at, target, at + 1, count - at);
        target[at] = value;
        return target;
    }
}
