package io.windlass.kernel.lineage;

import java.util.stream.IntStream;

/**
 * The numbers of partitions across splits. A split ends every partition of a group, and gives each two children with
 * new numbers. So a number always means the same slots, and tells its ancestors.
 *
 * <pre>
 * generation 0            1
 * generation 1     4001       4002
 * generation 2  8001 8002  8003 8004
 * </pre>
 *
 * <p>Both children go on with the sequences of their parent, and can read all its events. The lower child is the
 * <em>heir</em>: it takes what must exist once, such as the duty to publish those events.
 */
public final class Lineage {
    /** The most splits of a group; the numbers then still fit into 15 bits. */
    public static final int GENERATIONS_MAX = 7;

    /** The numbers that each group has in one generation. */
    public static final int PARTITIONS_MAX = 1_000;

    private static final int STRIDE = 4 * PARTITIONS_MAX;

    private Lineage() {}

    /** The number of splits that have led to a partition. */
    public static int generation(int partition) {
        return (partition - 1) / STRIDE;
    }

    /** The place of a partition in its group, from 0. */
    public static int index(int partition) {
        return (partition - 1) % PARTITIONS_MAX;
    }

    /** The partition itself in its own generation, its ancestor in an earlier one, and its heir in a later one. */
    public static int in(int generation, int partition) {
        int splits = generation - generation(partition);
        int index = index(partition);
        return partition - index + splits * STRIDE + (splits < 0 ? index >> -splits : index << splits);
    }

    /** The ancestor that has begun a partition's log. */
    public static int root(int partition) {
        return in(0, partition);
    }

    public static int parent(int partition) {
        return in(generation(partition) - 1, partition);
    }

    /** Whether a child is the lower of the two. */
    public static boolean isHeir(int partition) {
        return index(partition) % 2 == 0;
    }

    /** Whether {@code partition} is {@code ancestor}, or comes from it. */
    public static boolean descends(int partition, int ancestor) {
        return generation(ancestor) <= generation(partition) && in(generation(ancestor), partition) == ancestor;
    }

    /** The partitions of a generation that descend from {@code partition}, in order; none in an earlier one. */
    public static IntStream descendants(int partition, int generation) {
        int splits = generation - generation(partition);
        int heir = in(generation, partition);
        return splits < 0 ? IntStream.empty() : IntStream.range(heir, heir + (1 << splits));
    }
}
