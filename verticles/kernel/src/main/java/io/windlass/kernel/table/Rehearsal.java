package io.windlass.kernel.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Tables on which an event can be tried out. During {@link #run} all writes go to a layer that is
 * discarded afterwards; at other times they go to the tables below.
 */
public final class Rehearsal implements TableSource {
    /** The work of writing a row or of putting it into a reply. Looking one up counts as 1. */
    public static final int ROW_WORK = 16;

    /** Above the references of a real store, and within the 40 bits that some rows have for one. */
    private static final long FIRST_TEXT = 1L << 39;

    private static final long TEXTS_MAX = 1L << 31;
    private static final int BYTES_PER_WORK = 4;
    private final TableSource source;

    /** The first reference of its own texts, which is above those of a rehearsal below it. */
    private final long firstText;

    private final Map<String, Layer<?>> layers = new HashMap<>();
    private final List<byte[]> texts = new ArrayList<>();
    private final List<Runnable> onDiscard = new ArrayList<>();
    private BiConsumer<RowType<?>, Key> onWrite = (table, key) -> {};
    private boolean isRunning;
    private long workLeft = Long.MAX_VALUE;

    /** Ends a rehearsal that has used up its work. */
    public static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Names a row. */
    public record Address(RowType<?> table, Key key) {}

    /** Wraps {@code source}. */
    public Rehearsal(TableSource source) {
        this.source = source;
        this.firstText = source instanceof Rehearsal outer ? outer.firstText + TEXTS_MAX : FIRST_TEXT;
    }

    /** Tables for one use, which never write to {@code source}. */
    public static Rehearsal begin(TableSource source, long workMax) {
        Rehearsal tables = new Rehearsal(source);
        tables.isRunning = true;
        tables.workLeft = workMax;
        return tables;
    }

    /** Counts work, and throws {@link ExhaustedException} at the limit. */
    public void spend(long work) {
        workLeft -= work;
        if (workLeft < 0) {
            throw new ExhaustedException();
        }
    }

    /** Runs a part of a rehearsal, and returns the rows that it changes, in the order of their first change. */
    public List<Address> writesOf(Runnable part) {
        Set<Address> written = new LinkedHashSet<>();
        onWrite = (table, key) -> written.add(new Address(table, key));
        try {
            part.run();
        } finally {
            onWrite = (table, key) -> {};
        }
        return List.copyOf(written);
    }

    /** Runs {@code action}, and discards what it has written. */
    public void run(Runnable action) {
        isRunning = true;
        try {
            action.run();
        } finally {
            isRunning = false;
            layers.values().forEach(Layer::discard);
            texts.clear();
            onDiscard.forEach(Runnable::run);
        }
    }

    /** Has {@code action} run whenever the writes are discarded, for state that lasts as long as they do. */
    public void onDiscard(Runnable action) {
        onDiscard.add(action);
    }

    @Override
    public <R> Optional<Rows<R>> foreignRows(RowType<R> type) {
        return source.foreignRows(type).map(present -> rows(type));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R> Rows<R> rows(RowType<R> type) {
        return (Rows<R>) layers.computeIfAbsent(type.name(), name -> new Layer<>(type, source.rows(type)));
    }

    @Override
    public ByteStore bytes() {
        ByteStore below = source.bytes();
        return new ByteStore() {
            @Override
            public long add(byte[] value) {
                if (!isRunning) {
                    return below.add(value);
                }
                texts.add(value);
                return firstText + texts.size() - 1;
            }

            @Override
            public byte[] get(long reference) {
                byte[] value = reference < firstText ? below.get(reference) : texts.get((int) (reference - firstText));
                spend(value.length / BYTES_PER_WORK);
                return value;
            }

            @Override
            public void remove(long reference) {
                if (!isRunning) {
                    below.remove(reference);
                }
            }
        };
    }

    private final class Layer<R> implements Rows<R> {
        private final RowType<R> type;
        private final Rows<R> below;

        /** The words of each written row; empty for a removed one. */
        private final Map<Key, Optional<long[]>> changed = new LinkedHashMap<>();

        private long added;
        private long discards;

        /** Null until it is asked for. */
        private List<Key> uncommitted;

        Layer(RowType<R> type, Rows<R> below) {
            this.type = type;
            this.below = below;
        }

        void discard() {
            discards += changed.isEmpty() ? 0 : 1;
            changed.clear();
        }

        @Override
        public long rollbacks() {
            return discards + below.rollbacks();
        }

        @Override
        public Optional<R> find(Key key) {
            spend(1);
            return changed.containsKey(key) ? changed.get(key).map(words -> type.read(words, 0)) : below.find(key);
        }

        @Override
        public Optional<R> lookUp(Key key) {
            return changed.containsKey(key) ? find(key) : below.lookUp(key);
        }

        @Override
        public boolean contains(Key key) {
            return changed.containsKey(key) ? changed.get(key).isPresent() : below.contains(key);
        }

        @Override
        public long word(Key key, int index, long otherwise) {
            return changed.containsKey(key)
                    ? changed.get(key).map(words -> words[index]).orElse(otherwise)
                    : below.word(key, index, otherwise);
        }

        @Override
        public void put(R row) {
            if (isRunning) {
                write(row, false);
            } else {
                below.put(row);
            }
        }

        @Override
        public void add(R row) {
            if (isRunning) {
                write(row, true);
            } else {
                below.add(row);
            }
        }

        private void write(R row, boolean isNew) {
            long[] words = new long[type.words()];
            type.write(row, words, 0);
            Key key = Key.ofRow(words, 0, type.keyWords());
            change(key, Optional.of(words), isNew || !contains(key) ? 1 : 0);
        }

        @Override
        public void remove(Key key) {
            if (isRunning) {
                change(key, Optional.empty(), -1);
            } else {
                below.remove(key);
            }
        }

        private void change(Key key, Optional<long[]> words, int more) {
            added = (changed.isEmpty() ? 0 : added) + more;
            changed.put(key, words);
            onWrite.accept(type, key);
            spend(ROW_WORK);
            if (uncommitted != null) {
                uncommitted.add(key);
            }
        }

        /** The list grows with later writes. */
        @Override
        public List<Key> uncommitted() {
            if (uncommitted == null) {
                uncommitted = new ArrayList<>(below.uncommitted());
                uncommitted.addAll(changed.keySet());
            }
            return uncommitted;
        }

        @Override
        public void change(long key, RowChange change) {
            if (!isRunning) {
                below.change(key, change);
                return;
            }
            long[] words = new long[type.words()];
            type.write(find(Key.of(key)).orElseThrow(), words, 0);
            change.apply(words, 0);
            change(Key.of(key), Optional.of(words), 0);
        }

        @Override
        public long nextNumber() {
            return below.nextNumber() + (changed.isEmpty() ? 0 : added);
        }

        @Override
        public long word(long key, int index) {
            return word(Key.of(key), index, 0);
        }

        @Override
        public boolean seek(long key, RowCursor cursor) {
            spend(1);
            if (!changed.containsKey(Key.of(key))) {
                return below.seek(key, cursor);
            }
            Optional<long[]> row = changed.get(Key.of(key));
            row.ifPresent(words -> cursor.take(words, 0));
            return row.isPresent();
        }

        @Override
        public long count() {
            return below.count() + (changed.isEmpty() ? 0 : added);
        }

        @Override
        public void forEach(Consumer<R> reader) {
            below.forEach(reader);
        }

        @Override
        public void follow(RowFollower follower) {
            if (!isRunning) {
                below.follow(follower);
            }
        }

        @Override
        public int numberOf(Key key) {
            return below.numberOf(key);
        }

        @Override
        public long wordAt(int row, int index) {
            return below.wordAt(row, index);
        }

        @Override
        public long touch(Key key) {
            return below.touch(key);
        }

        @Override
        public long need(Key key) {
            return below.need(key);
        }
    }
}
