package io.windlass.kernel.split;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;

/**
 * The beginning of a partition in a split.
 *
 * @param generation that of the child, from 1
 * @param partition the number of the child
 * @param partitions how many the group has from now on
 * @param sequence of the last event of the parent
 * @param wholeFrom see {@link Route#partition(int, int)}
 */
public record Fork(
        int generation,
        int partition,
        int partitions,
        long sequence,
        @Since(Fork.WHOLE_FORMAT) int wholeFrom) {
    /** The first format whose splits go by {@linkplain Route#whole whole ids}. */
    public static final int WHOLE_FORMAT = 5;

    static final RecordTable<Integer, Fork> ROWS = RecordTable.of("forks", Integer.class, Fork.class);

    public static Fork of(int partition, int partitions, long sequence) {
        return new Fork(Lineage.generation(partition), partition, partitions, sequence, 0);
    }

    /** The same split by whole ids, after those of {@code earlier}. */
    public Fork byWholeIds(Forks earlier) {
        return new Fork(
                generation,
                partition,
                partitions,
                sequence,
                earlier.wholeFrom() == 0 ? partitions / 2 : earlier.wholeFrom());
    }

    /** The place of the child in its group. */
    public int index() {
        return Lineage.index(partition);
    }

    /** The number of the group's lowest partition from now on. */
    public int first() {
        return partition - index();
    }

    /** See {@link Lineage}. */
    public boolean isHeir() {
        return Lineage.isHeir(partition);
    }

    /** The number of the partition that has a slot from now on. */
    public int partitionOf(int slot) {
        return first() + Slots.partitionIndex(slot, partitions);
    }

    /** The number of the partition that has an id from now on. */
    public int partitionOf(int tenant, String id) {
        return partitionOf(Slots.of(tenant, id));
    }

    /** Whether a route to one partition leads to this child. */
    public boolean owns(Route route) {
        return route.partition(partitions, wholeFrom).orElseThrow() == index();
    }

    /**
     * Whether this child takes a row of its parent that has a route. A row that lay elsewhere than its route says goes
     * to the heir.
     */
    public boolean takes(Route route) {
        int home = route.partition(partitions, wholeFrom).orElseThrow();
        return home / 2 == index() / 2 ? home == index() : isHeir();
    }
}
