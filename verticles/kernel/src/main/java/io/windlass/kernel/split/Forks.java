package io.windlass.kernel.split;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;
import java.util.stream.IntStream;

/** The splits that have led to a partition, as its rules see them. */
public final class Forks {
    public static final RowType<?> TABLE = Fork.ROWS;

    /** Has a row if the partition was empty when it reached format 5. */
    public static final RecordTable<Integer, FreshStart> STARTS =
            RecordTable.of("fresh-starts", Integer.class, FreshStart.class);

    private final Optional<Records<Integer, Fork>> rows;
    private final Optional<Records<Integer, FreshStart>> starts;

    /** {@code isOfAll} tells whether all partitions of the group are known to have such a row. */
    public record FreshStart(int id, boolean isOfAll) {}

    /** There are none where the partition does not track its format. */
    public Forks(TableSource source) {
        this.rows = source.foreignRows(Fork.ROWS).map(present -> Fork.ROWS.in(source));
        this.starts = source.foreignRows(STARTS).map(present -> STARTS.in(source));
    }

    /** The generation that the rows belong to. */
    public int generation() {
        return rows.isEmpty() ? 0 : (int) rows.get().count();
    }

    /** The split that has made the partition. */
    public Optional<Fork> newest() {
        return generation() == 0 ? Optional.empty() : Optional.of(fork(generation()));
    }

    /** See {@link Route#partition(int, int)}. */
    public int wholeFrom() {
        return newest().map(Fork::wholeFrom)
                .orElseGet(() -> start().filter(FreshStart::isOfAll).isPresent() ? 1 : 0);
    }

    public Optional<FreshStart> start() {
        return starts.flatMap(all -> all.find(1));
    }

    public void markFresh(boolean isOfAll) {
        starts.orElseThrow().put(new FreshStart(1, isOfAll));
    }

    /** The ancestry of the partition with this number. */
    public Ancestry ancestry(int partition) {
        return new Ancestry(
                partition,
                IntStream.rangeClosed(1, generation())
                        .mapToObj(one -> fork(one).sequence())
                        .toList());
    }

    /** The present partition of an id that lived in the partition {@code stored}. */
    public int follow(int stored, int tenant, String id) {
        return Lineage.generation(stored) >= generation()
                ? stored
                : fork(generation()).partitionOf(tenant, id);
    }

    /** Whether a route to one partition leads here. Asked of rows that the partition or an ancestor has written. */
    public boolean keeps(Route route) {
        return generation() == 0 || fork(generation()).owns(route);
    }

    /** Records a split, before the features divide their rows. */
    public void add(Fork fork) {
        Invariant.hold(fork.generation() == generation() + 1, "a split skips a generation");
        rows.orElseThrow().put(fork);
    }

    private Fork fork(int generation) {
        return rows.orElseThrow().find(generation).orElseThrow();
    }
}
