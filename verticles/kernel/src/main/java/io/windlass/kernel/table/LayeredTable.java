package io.windlass.kernel.table;

import java.util.Optional;
import java.util.function.Consumer;

/** A table whose rows change: a layer of decided rows lies over the committed ones. */
final class LayeredTable<R> implements Table<R> {
    private final RowType<R> type;
    private final CommittedTable<R> committed;
    private final DecidedTable<R> decided;

    LayeredTable(RowType<R> type, ChangeFlags flags) {
        this.type = type;
        this.committed = new CommittedTable<>(type, flags);
        this.decided = new DecidedTable<>(type, committed, flags);
    }

    @Override
    public RowType<R> type() {
        return type;
    }

    @Override
    public Rows<R> decided() {
        return decided;
    }

    @Override
    public Rows<R> committed() {
        return committed;
    }

    @Override
    public void requireFormat(int format) {
        decided.requireFormat(format);
    }

    @Override
    public void seal() {
        decided.seal();
    }

    @Override
    public void commit() {
        decided.commit();
    }

    @Override
    public void drop() {
        decided.drop();
    }

    @Override
    public void settled() {
        committed.settled();
    }

    @Override
    public long digest() {
        return committed.digest();
    }

    @Override
    public FrozenTable freeze() {
        return committed.freeze();
    }

    @Override
    public FrozenTable freezeIndexed() {
        committed.chunks.disown();
        return freeze().with(committed.derived());
    }

    @Override
    public void adopt(Consumer<Chunks> filler, DerivedState known) {
        committed.adopt(filler, known);
    }

    @Override
    public void reserve(int rows) {
        committed.reserve(rows);
    }

    @Override
    public void load(Consumer<Chunks> filler) {
        committed.load(filler);
    }

    @Override
    public void clear() {
        committed.clear();
    }

    @Override
    public void trim() {
        committed.chunks.trim();
        committed.index.trim();
        decided.pending.trim();
    }

    @Override
    public long memoryBytes() {
        // Followers count the NumberedPlaces too, so that an election changes no count.
        long places = type.isNumbered() ? committed.chunks.count() * Integer.BYTES : 0;
        return committed.memoryBytes() + places;
    }

    @Override
    public Optional<Chunks> lastingRows() {
        return Optional.of(committed.chunks);
    }
}
