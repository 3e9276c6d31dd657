package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    /** The same tables as a list, which every frame walks several times. */
    private final List<Table<?>> all;

    private final Ageing ageing;
    private final CommittedBytes committedBytes = new CommittedBytes();
    private final DecidedBytes decidedBytes = new DecidedBytes(committedBytes);

    /** Empty tables of these types; names must be unique. */
    public Tables(List<? extends RowType<?>> types) {
        types.forEach(this::add);
        this.all = new ArrayList<>(tables.values());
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
            public ByteStore bytes() {
                return decidedBytes;
            }
        };
    }

    /** The committed rows. Followers and replay write to them directly. */
    public TableSource committed() {
        return new TableSource() {
            @Override
            public <R> Rows<R> rows(RowType<R> type) {
                return typed(named(type).committed());
            }

            @Override
            public ByteStore bytes() {
                return committedBytes;
            }
        };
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
        for (Table<?> table : all) {
            table.seal();
        }
        decidedBytes.seal();
    }

    /** Commits the oldest sealed frame. */
    public void commit() {
        for (Table<?> table : all) {
            table.commit();
        }
        decidedBytes.commit();
        settled();
    }

    /**
     * Notifies views that all tables are consistent. Call it after writing directly to committed
     * rows.
     */
    public void settled() {
        for (Table<?> table : all) {
            table.settled();
        }
    }

    /** Discards the whole pending layer. */
    public void drop() {
        all.forEach(Table::drop);
        decidedBytes.drop();
    }

    /** The order-independent 64-bit sum of hashes over all committed rows and byte strings. */
    public long digest() {
        long digest = committedBytes.digest();
        for (Table<?> table : all) {
            digest += table.digest();
        }
        return digest;
    }

    /** Freezes the current committed rows, except archived ones. */
    public Cut cut() {
        Map<String, FrozenTable> frozen = new TreeMap<>();
        tables.forEach((name, table) -> frozen.put(name, table.freeze()));
        return new Cut(frozen, ageing.holdings(), committedBytes.freeze(), digest());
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
        Invariant.hold(target.type().words() == words, "saved rows are of another width");
        target.load(ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer());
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

    /** Passes each table's name and committed row count to {@code reader}. */
    public void count(ObjLongConsumer<String> reader) {
        tables.forEach((name, table) -> reader.accept(name, table.committed().count()));
    }

    private Table<?> saved(String table) {
        Table<?> found = tables.get(table);
        Invariant.hold(found != null, "a saved table is unknown to this build");
        return found;
    }

    private void add(RowType<?> type) {
        Table<?> other = tables.put(type.name(), Table.of(type));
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
