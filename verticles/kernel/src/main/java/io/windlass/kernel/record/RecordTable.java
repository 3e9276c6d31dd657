package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.record.words.RowWriter;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.SampledRow;
import io.windlass.kernel.table.TableSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A table whose rows are records, and whose layout is that of their components.
 *
 * <pre>
 *   key      1 to 4 words, if the key has no text and fits; else 2 words of SHA-256 of its bytes
 *   row      the other components, and those of a key that is hashed
 * </pre>
 *
 * <p>A value takes 8 bits (flags, enums), 32 ({@code int}, dates) or 64, and never spans words.
 * Texts and lists are kept in the byte store. The components that a format adds with {@link Since} begin a new word.
 *
 * @param <K> the key, the first component of a row
 * @param <R> the row
 */
public final class RecordTable<K, R> implements RowType<long[]> {
    private static final int KEY_WORDS_MAX = 4;
    private static final int HASH_WORDS = 2;

    private final String name;
    private final RecordKind row;
    private final Kind key;
    private final int keyWords;
    private final boolean isHashed;
    private final int words;
    private final int[] wordsByFormat;
    private final boolean hasText;

    private RecordTable(String name, RecordKind row, Kind key) {
        this.name = name;
        this.row = row;
        this.key = key;
        RowPlace keyEnd = new RowPlace();
        key.skip(keyEnd);
        this.isHashed = keyEnd.hasText() || keyEnd.count() > KEY_WORDS_MAX;
        this.keyWords = isHashed ? HASH_WORDS : keyEnd.count();
        this.wordsByFormat = IntStream.rangeClosed(0, row.newest())
                .map(format -> skip(new RowPlace(), format).count())
                .toArray();
        RowPlace end = skip(new RowPlace(), Integer.MAX_VALUE);
        this.words = end.count();
        this.hasText = end.hasText();
    }

    private RowPlace skip(RowPlace place, int format) {
        skipHash(place);
        for (int i = 0; i < row.components().size() && since(i) <= format; i++) {
            begin(i, place).kind().skip(place);
        }
        return place;
    }

    /**
     * The component at {@code index}, with {@code place} moved to a new word if it is the first behind a key or format.
     */
    private Component begin(int index, RowPlace place) {
        if (index <= 1 || since(index) > since(index - 1)) {
            place.align();
        }
        return row.components().get(index);
    }

    private int since(int index) {
        return row.components().get(index).since();
    }

    /** Fails unless an older row, followed by words that are 0, is a row of this kind with its defaults. */
    private static void checkGrowth(RecordKind row) {
        int format = 1;
        for (Component component : row.components()) {
            Kind kind = component.kind();
            Invariant.hold(kind.newest() == 1, component.where() + " has a @Since inside: append to the row itself");
            Invariant.hold(component.since() >= format, component.where() + " follows a component of a later format");
            format = component.since();
            Invariant.hold(
                    format == 1 || isZeroByDefault(kind),
                    component.where() + " has no value for older rows: make it Optional");
        }
    }

    private static boolean isZeroByDefault(Kind kind) {
        Sink sink = new Sink(64);
        kind.write(kind.nothing(), sink);
        return Arrays.equals(sink.toBytes(), new byte[sink.length()]);
    }

    private void skipHash(RowPlace place) {
        for (int word = 0; isHashed && word < HASH_WORDS; word++) {
            place.skip(Long.SIZE);
        }
    }

    /**
     * Declares a table.
     *
     * @param name unique in its partition, lower case with hyphens; never changed
     * @param key the type of the first component of a row: a record, {@code Integer}, {@code Long}
     *     or {@code String}
     * @param row the record's class
     */
    public static <K, R extends Record> RecordTable<K, R> of(String name, Class<K> key, Class<R> row) {
        RecordKind kind = RecordKind.of(row);
        Kind first = kind.components().get(0).kind();
        Invariant.hold(
                first.equals(Kinds.of(key, name)), "the first component of " + row.getSimpleName() + " is not its key");
        Bounds.check(kind);
        checkGrowth(kind);
        return new RecordTable<>(name, kind, first);
    }

    /** This table's rows in {@code source}. */
    public Records<K, R> in(TableSource source) {
        return new Records<>(this, source.rows(this), source.bytes());
    }

    /** Passes every row of {@code cut} to {@code reader}, in storage order. */
    public void forEach(Cut cut, Consumer<R> reader) {
        cut.forEach(this, one -> reader.accept(record(one, cut::bytes)));
    }

    @Override
    public SampledRow sampled(long[] one, ByteStore texts) {
        long[] bytes = {0};
        R decoded = record(one, reference -> {
            byte[] text = texts.get(reference);
            bytes[0] += text.length;
            return text;
        });
        return new SampledRow(decoded, bytes[0]);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int keyWords() {
        return keyWords;
    }

    @Override
    public int words() {
        return words;
    }

    @Override
    public int wordsIn(int format) {
        return wordsByFormat[Math.min(format, wordsByFormat.length - 1)];
    }

    @Override
    public void write(long[] from, long[] target, int at) {
        System.arraycopy(from, 0, target, at, words);
    }

    @Override
    public long[] read(long[] source, int at) {
        return Arrays.copyOfRange(source, at, at + words);
    }

    RecordKind kind() {
        return row;
    }

    boolean hasText() {
        return hasText;
    }

    /** The key of a row in the table. */
    public Key key(K value) {
        if (value instanceof Id128 id && !isHashed) {
            return Key.of(id);
        }
        long[] parts = new long[KEY_WORDS_MAX];
        if (isHashed) {
            Sink sink = new Sink(64);
            key.write(value, sink);
            return Key.of(Hashes.sha256Of128(sink.toBytes()));
        }
        key.put(value, new RowWriter(parts));
        return new Key(parts[0], parts[1], parts[2], parts[3]);
    }

    @SuppressWarnings("unchecked")
    public K keyOf(R record) {
        return (K) row.components().get(0).of(record);
    }

    /** Encodes {@code record}; {@code before} is the row that it replaces, if any. */
    long[] words(R record, Key found, Optional<long[]> before, ByteStore store) {
        long[] target = new long[words];
        RowWriter writer = new RowWriter(target, before, store);
        if (isHashed) {
            writer.bits(found.first(), Long.SIZE);
            writer.bits(found.second(), Long.SIZE);
        }
        for (int i = 0; i < row.components().size(); i++) {
            Component component = begin(i, writer);
            component.kind().put(component.of(record), writer);
        }
        return target;
    }

    /** The oldest format that holds all values of a row. */
    public int formatOf(R record) {
        int last = row.components().size() - 1;
        while (since(last) > 1 && row.components().get(last).isDefaultIn(record)) {
            last--;
        }
        return since(last);
    }

    /** Writes the components that {@code format} has, as messages do. */
    public void encode(R record, int format, Sink sink) {
        for (Component component : row.components()) {
            if (component.since() <= format) {
                component.kind().write(component.of(record), sink);
            }
        }
    }

    /** Reads what {@link #encode} wrote. */
    @SuppressWarnings("unchecked")
    public R decode(Source source, int format) {
        return (R) row.read(source, format);
    }

    /** Removes the texts of a row from the byte store. */
    void removeTexts(long[] from, ByteStore store) {
        skip(new RowWriter(new long[words], Optional.of(from), store), Integer.MAX_VALUE);
    }

    /** Decodes the words of a row. */
    @SuppressWarnings("unchecked")
    R record(long[] from, LongFunction<byte[]> store) {
        RowReader reader = new RowReader(from, store);
        skipHash(reader);
        Object[] values = new Object[row.components().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = begin(i, reader).kind().take(reader);
        }
        return (R) Handles.make(row.type(), values);
    }

    /** The tenant that a row names; empty for a table whose rows name none. */
    public Optional<ToIntFunction<R>> namedTenant() {
        return Tenants.exist(row.type()) ? Optional.of(one -> Tenants.of(one).orElseThrow()) : Optional.empty();
    }
}
