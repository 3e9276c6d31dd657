package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tables on which an event can be tried out. During {@link #run} all writes go to a layer that is
 * discarded afterwards; at other times they go to the tables below.
 */
public final class Rehearsal implements TableSource {
    private final TableSource source;
    private final List<Map<Key, ?>> written = new ArrayList<>();
    private final List<byte[]> texts = new ArrayList<>();
    private boolean isRunning;

    /** Wraps {@code source}. */
    public Rehearsal(TableSource source) {
        this.source = source;
    }

    /** Runs {@code action}, and discards what it has written. */
    public void run(Runnable action) {
        isRunning = true;
        try {
            action.run();
        } finally {
            isRunning = false;
            written.forEach(Map::clear);
            texts.clear();
        }
    }

    @Override
    public <R> Rows<R> rows(RowType<R> type) {
        Layer<R> layer = new Layer<>(type, source.rows(type));
        written.add(layer.changed);
        return layer;
    }

    /** The byte strings of a rehearsal have negative references. */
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
                return -texts.size();
            }

            @Override
            public byte[] get(long reference) {
                return reference < 0 ? texts.get((int) -reference - 1) : below.get(reference);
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
        private final Map<Key, Optional<long[]>> changed = new HashMap<>();

        private long added;

        Layer(RowType<R> type, Rows<R> below) {
            this.type = type;
            this.below = below;
        }

        @Override
        public Optional<R> find(Key key) {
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
            int count = type.keyWords();
            Key key = new Key(
                    words[0], Key.word(words, 0, count, 1), Key.word(words, 0, count, 2), Key.word(words, 0, count, 3));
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
        }

        @Override
        public void change(long key, RowChange change) {
            throw unsupported();
        }

        @Override
        public long word(long key, int index) {
            throw unsupported();
        }

        @Override
        public boolean seek(long key, RowCursor cursor) {
            throw unsupported();
        }

        private Invariant unsupported() {
            return new Invariant("rehearsed tables support no access by one-word key");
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
            below.follow(follower);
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
