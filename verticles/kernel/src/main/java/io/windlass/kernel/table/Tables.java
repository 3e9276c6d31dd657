package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;

/**
 * All tables of one partition, with the pending layer over them.
 *
 * <pre>
 *   open frame --seal()--> sealed frames --commit()--> committed rows
 *        \-------------------\--drop()--> gone
 * </pre>
 *
 * <p>Used on the partition's loop only; a {@link Cut} may be passed to another thread.
 */
public final class Tables {
    private final Map<String, Table<?>> tables = new TreeMap<>();

    /** The same tables by their bit in the sets below. */
    private final List<Table<?>> all = new ArrayList<>();

    private final BitSet inOpenFrame = new BitSet();
    private final ArrayDeque<BitSet> inSealedFrames = new ArrayDeque<>();

    /** The tables whose committed rows have changed since the last {@link #settled}. */
    private final BitSet unsettled = new BitSet();

    private final BitSet unmeasured = new BitSet();
    private final TableSource committed = committed(table -> {});

    /** The tables that have changed since the last {@link #trim}, and those that it has passed over. */
    private final BitSet busy = new BitSet();

    private final BitSet untrimmed = new BitSet();

    /** The tables whose memory also changes between frames. */
    private final BitSet evictable = new BitSet();

    /** The digest of each table when it last settled, and its memory when it was last measured. */
    private final long[] digests;

    private final long[] memory;
    private final long[] versions;
    private final Ageing ageing;
    private final OpenCuts cuts = new OpenCuts();
    private final CommittedBytes committedBytes = new CommittedBytes();
    private final DecidedBytes decidedBytes = new DecidedBytes(committedBytes);

    /** Empty tables of these types; names must be unique. */
    public Tables(List<? extends RowType<?>> types) {
        types.stream().sorted(Comparator.comparing(RowType::name)).forEach(this::add);
        this.digests = new long[all.size()];
        this.memory = new long[all.size()];
        this.versions = new long[all.size()];
        unsettled.set(0, all.size());
        this.ageing = new Ageing(all);
    }

    /** The decided rows: reads go through the pending layer, writes go into it. */
    public TableSource decided() {
        return new TableSource() {
            @Override
            public <R> Rows<R> rows(RowType<R> type) {
                return typed(named(type).decided());
            }

            @Override
            public <R> Optional<Rows<R>> foreignRows(RowType<R> type) {
                return Optional.ofNullable(tables.get(type.name())).map(table -> typed(table.decided()));
            }

            @Override
            public ByteStore bytes() {
                return decidedBytes;
            }
        };
    }

    /** The committed rows. Followers and replay write to them directly. */
    public TableSource committed() {
        return committed;
    }

    /** The same; {@code used} collects the tables that are asked for, for {@link #version}. */
    public TableSource committed(BitSet used) {
        return committed(table -> used.set(all.indexOf(table)));
    }

    private TableSource committed(Consumer<Table<?>> use) {
        return new TableSource() {
            @Override
            public <R> Rows<R> rows(RowType<R> type) {
                use.accept(named(type));
                return typed(named(type).committed());
            }

            @Override
            public <R> Optional<Rows<R>> foreignRows(RowType<R> type) {
                return Optional.ofNullable(tables.get(type.name())).map(table -> typed(table.committed()));
            }

            @Override
            public ByteStore bytes() {
                return committedBytes;
            }
        };
    }

    /** A number that rises with each commit that changes one of the tables {@code used}. */
    public long version(BitSet used) {
        long sum = 0;
        for (int table = used.nextSetBit(0); table >= 0; table = used.nextSetBit(table + 1)) {
            sum += versions[table];
        }
        return sum;
    }

    /** The same for one table. */
    public long version(RowType<?> type) {
        return versions[all.indexOf(named(type))];
    }

    /** See {@link TableSample#take}. Ageing tables have no sample, since their rows do not last. */
    public int sample(RowType<?> type, ObjLongConsumer<Object> reader) {
        Table<?> table = named(type);
        return table.lastingRows()
                .map(rows -> TableSample.take(table, rows, committedBytes, reader))
                .orElse(0);
    }

    /** The types of all tables. Any thread. */
    public List<RowType<?>> types() {
        return all.stream().<RowType<?>>map(Table::type).toList();
    }

    /** The tables whose oldest rows are evicted to files. */
    public Ageing ageing() {
        return ageing;
    }

    /** Ends the open frame of the pending layer. */
    public void seal() {
        seal(Integer.MAX_VALUE);
    }

    /** The same for replicas that read no more than {@code format}: fails for rows that they could not hold. */
    public void seal(int format) {
        each(inOpenFrame, table -> {
            all.get(table).requireFormat(format);
            all.get(table).seal();
        });
        inSealedFrames.add((BitSet) inOpenFrame.clone());
        inOpenFrame.clear();
        decidedBytes.seal();
    }

    /** Commits the oldest sealed frame. */
    public void commit() {
        each(inSealedFrames.remove(), table -> all.get(table).commit());
        decidedBytes.commit();
        settled();
    }

    /**
     * Notifies views that all tables are consistent. Call it after writing directly to committed
     * rows.
     */
    public void settled() {
        each(unsettled, table -> {
            all.get(table).settled();
            versions[table]++;
            digests[table] = all.get(table).digest();
        });
        unmeasured.or(unsettled);
        busy.or(unsettled);
        unsettled.clear();
    }

    /** Discards the whole pending layer. */
    public void drop() {
        all.forEach(Table::drop);
        inOpenFrame.clear();
        inSealedFrames.clear();
        decidedBytes.drop();
    }

    /** The order-independent 64-bit sum of hashes over all committed rows and byte strings. */
    public long digest() {
        each(unsettled, table -> digests[table] = all.get(table).digest());
        return committedBytes.digest() + sum(digests);
    }

    /** Freezes the current committed rows, except archived ones. */
    public Cut cut() {
        return cut(Table::freeze);
    }

    /** The same with copies of the indexes, so that {@link #inherit} need not read the rows. */
    public Cut indexedCut() {
        return cut(Table::freezeIndexed);
    }

    private Cut cut(Function<Table<?>, FrozenTable> freeze) {
        Map<String, FrozenTable> frozen = new TreeMap<>();
        tables.forEach((name, table) -> frozen.put(name, freeze.apply(table)));
        FrozenBytes bytes = committedBytes.freeze();
        frozen.values().forEach(table -> cuts.add(table.chunks()));
        cuts.add(bytes.chunks());
        return new Cut(types(), frozen, ageing.holdings(), bytes, digest());
    }

    /** The memory of the old rows that only unreleased cuts hold, in bytes. */
    public long cutBytes() {
        return cuts.memoryBytes();
    }

    /** Frees the buffers and the spare capacity of the tables that have not changed since the last call. */
    public void trim() {
        untrimmed.or(evictable);
        untrimmed.andNot(busy);
        each(untrimmed, table -> all.get(table).trim());
        untrimmed.clear();
        untrimmed.or(busy);
        busy.clear();
    }

    /** Reserves capacity for a total of {@code rows} rows in a table, before they are loaded. */
    public void reserve(String table, int rows) {
        saved(table).reserve(rows);
    }

    /**
     * Adds a piece of a cut to these tables, which began empty.
     *
     * @param table its table, or {@link CutPart#BYTE_STORE}
     * @param words how many words its rows have
     */
    public void load(String table, int words, byte[] content) {
        if (table.equals(CutPart.BYTE_STORE)) {
            committedBytes.load(content);
            return;
        }
        Table<?> target = saved(table);
        RowType<?> type = target.type();
        Invariant.hold(type.wordsIn(1) <= words && words <= type.words(), "saved rows are of another width");
        LongBuffer rows =
                ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        target.load(chunks -> chunks.load(words == type.words() ? rows : widened(rows, words, type.words())));
    }

    /** Fills these empty tables with a cut of the same types. They share the rows of an {@link #indexedCut}. */
    public void inherit(Cut cut) {
        tables.forEach((name, table) -> cut.table(name).passTo(table));
        List<CutPart> parts = new ArrayList<>();
        cut.byteStore().addTo(parts, false);
        parts.forEach(part -> part.pieces().forEach(piece -> committedBytes.load(piece.get())));
    }

    private static LongBuffer widened(LongBuffer rows, int savedWords, int words) {
        long[] wide = new long[rows.remaining() / savedWords * words];
        for (int at = 0; at < wide.length; at += words) {
            rows.get(wide, at, savedWords);
        }
        return LongBuffer.wrap(wide);
    }

    /** Removes all committed rows. There must be no pending rows. */
    public void clear() {
        all.forEach(Table::clear);
        committedBytes.clear();
    }

    /** The memory used by committed rows and archive filters, in bytes. */
    public long memoryBytes() {
        long bytes = committedBytes.memoryBytes();
        for (Table<?> table : all) {
            bytes += table.memoryBytes();
        }
        return bytes;
    }

    /**
     * Like {@link #memoryBytes}, and passes the name and committed row count of each measured table to {@code rows}.
     *
     * @param changedOnly takes the last measurement of the tables that no frame has changed since
     */
    public long measure(boolean changedOnly, ObjLongConsumer<String> rows) {
        if (!changedOnly) {
            unmeasured.set(0, all.size());
        }
        unmeasured.or(evictable);
        each(unmeasured, index -> {
            Table<?> table = all.get(index);
            memory[index] = table.memoryBytes();
            rows.accept(table.type().name(), table.type().metered(committed));
        });
        unmeasured.clear();
        return committedBytes.memoryBytes() + sum(memory);
    }

    private static void each(BitSet tables, IntConsumer action) {
        for (int table = tables.nextSetBit(0); table >= 0; table = tables.nextSetBit(table + 1)) {
            action.accept(table);
        }
    }

    private static long sum(long[] values) {
        long sum = 0;
        for (long value : values) {
            sum += value;
        }
        return sum;
    }

    private Table<?> saved(String table) {
        Table<?> found = tables.get(table);
        Invariant.hold(found != null, "a saved table is unknown to this build");
        return found;
    }

    private void add(RowType<?> type) {
        Invariant.hold(
                !type.isAppendOnly() || type.wordsIn(1) == type.words(),
                type.name() + " is append-only and cannot grow");
        Table<?> table = Table.of(type, new ChangeFlags(inOpenFrame, unsettled, all.size()));
        evictable.set(all.size(), type.isAgeing());
        all.add(table);
        Table<?> other = tables.put(type.name(), table);
        Invariant.hold(other == null, "two tables have the name " + type.name());
    }

    private Table<?> named(RowType<?> type) {
        Table<?> table = tables.get(type.name());
        Invariant.hold(table != null, "a feature asks for a table it has not declared");
        return table;
    }

    @SuppressWarnings("unchecked")
    private static <R> Rows<R> typed(Rows<?> rows) {
        return (Rows<R>) rows;
    }
}
