package io.windlass.kernel.record;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The state in which an event leaves a row. It holds no reference to a byte store. Its first byte is 0 for a removed
 * row, and else the format of its layout.
 */
public sealed interface ChangedRow {
    RowType<?> table();

    void write(Sink sink);

    /** The oldest format that can hold it. */
    default int format() {
        return 1;
    }

    /** Brings the row into this state. */
    void store(TableSource target);

    /** The present state of a row. */
    static <R> ChangedRow of(TableSource source, RowType<R> table, Key key) {
        Optional<ChangedRow> found = table instanceof RecordTable<?, ?> records
                ? OfRecord.find(source, records, key)
                : source.rows(table).find(key).map(row -> OfWords.copy(table, row, source.bytes()));
        return found.orElse(new Removal(table, key));
    }

    /** Reads what {@link #write} wrote. */
    static ChangedRow read(RowType<?> table, Source source) {
        int format = source.u8();
        if (format == 0) {
            return new Removal(table, new Key(source.zigzag(), source.zigzag(), source.zigzag(), source.zigzag()));
        }
        return table instanceof RecordTable<?, ?> records
                ? OfRecord.decode(records, source, format)
                : new OfWords<>(
                        table,
                        source.list(source.u8(), Source::zigzag),
                        HexFormat.of().formatHex(source.blob()));
    }

    /** A row of a {@link RecordTable}. */
    record OfRecord<R>(RecordTable<?, R> table, R row) implements ChangedRow {
        private static <R> Optional<ChangedRow> find(TableSource source, RecordTable<?, R> table, Key key) {
            return table.in(source).inMemory(key).map(row -> new OfRecord<>(table, row));
        }

        private static <R> ChangedRow decode(RecordTable<?, R> table, Source source, int format) {
            return new OfRecord<>(table, table.decode(source, format));
        }

        @Override
        public int format() {
            return table.formatOf(row);
        }

        @Override
        public void write(Sink sink) {
            int format = format();
            table.encode(row, format, sink.u8(format));
        }

        @Override
        public void store(TableSource target) {
            table.in(target).put(row);
        }

        @Override
        public String toString() {
            return table.name() + " " + row;
        }
    }

    /** A row with a layout of its own. {@code text} has the bytes of {@link RowType#textWord} in base 16. */
    record OfWords<R>(RowType<R> table, List<Long> words, String text) implements ChangedRow {
        private static <R> ChangedRow copy(RowType<R> table, R row, ByteStore texts) {
            long[] words = new long[table.words()];
            table.write(row, words, 0);
            String text = "";
            if (table.textWord() > 0) {
                text = HexFormat.of().formatHex(texts.get(words[table.textWord()]));
                words[table.textWord()] = 0;
            }
            return new OfWords<>(table, Arrays.stream(words).boxed().toList(), text);
        }

        @Override
        public void write(Sink sink) {
            sink.u8(1).u8(words.size());
            words.forEach(sink::zigzag);
            sink.blob(HexFormat.of().parseHex(text));
        }

        @Override
        public void store(TableSource target) {
            long[] all = Arrays.copyOf(words.stream().mapToLong(Long::longValue).toArray(), table.words());
            if (table.textWord() > 0) {
                all[table.textWord()] = target.bytes().add(HexFormat.of().parseHex(text));
            }
            if (table.isAppendOnly()) {
                target.rows(table).add(table.read(all, 0));
            } else {
                target.rows(table).put(table.read(all, 0));
            }
        }

        @Override
        public String toString() {
            return table.name() + " " + words + text;
        }
    }

    /** A row that is gone. The same event may have added it. */
    record Removal(RowType<?> table, Key key) implements ChangedRow {
        @Override
        public void write(Sink sink) {
            sink.u8(0)
                    .zigzag(key.first())
                    .zigzag(key.second())
                    .zigzag(key.third())
                    .zigzag(key.fourth());
        }

        @Override
        public void store(TableSource target) {
            if (table instanceof RecordTable<?, ?> records) {
                target.rows(records).find(key).ifPresent(words -> records.removeTexts(words, target.bytes()));
            }
            if (target.rows(table).contains(key)) {
                target.rows(table).remove(key);
            }
        }

        @Override
        public String toString() {
            return table.name() + " without " + key;
        }
    }
}
