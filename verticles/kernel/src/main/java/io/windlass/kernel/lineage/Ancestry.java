package io.windlass.kernel.lineage;

import java.util.List;

/**
 * The parts of a partition's log, by the partition that has written them.
 *
 * @param ends the last sequence of each ancestor, the oldest first
 */
public record Ancestry(int partition, List<Long> ends) {
    /** The ancestry of a partition that has written its whole log. */
    public static Ancestry none(int partition) {
        return new Ancestry(partition, List.of());
    }

    /** The partition that has logged the event at {@code sequence}, and that its position names for ever. */
    public int partitionAt(long sequence) {
        int generation = ends.size();
        while (generation > 0 && sequence <= ends.get(generation - 1)) {
            generation--;
        }
        return Lineage.in(generation, partition);
    }

    /** Whether this log has the event at a position, now or later. */
    public boolean has(int writer, long sequence) {
        return Lineage.descends(partition, writer) && sequence <= endOf(writer);
    }

    /**
     * The sequence after which this partition publishes its log; 0 for all of it. A reader of all partitions gets the
     * events up to there from an heir.
     */
    public long publishedAfter() {
        int generation = ends.size();
        while (generation > 0 && Lineage.isHeir(Lineage.in(generation, partition))) {
            generation--;
        }
        return generation == 0 ? 0 : ends.get(generation - 1);
    }

    /** The last sequence that this partition or an ancestor has logged; {@link Long#MAX_VALUE} for itself. */
    public long endOf(int writer) {
        int generation = Lineage.generation(writer);
        return generation < ends.size() ? ends.get(generation) : Long.MAX_VALUE;
    }
}
