package io.windlass.kernel.table;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.archive.RowSieve;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Append-only lists of short byte strings, by name, which leave memory for files. Events only write them; a read may
 * throw {@link RowNotFetchedException}.
 *
 * <pre>
 *   0-1 name | 2 index 48, page 16 | 3 sequence | 4 length of the entry | 5-11 its bytes of this page
 * </pre>
 */
public final class AgeingLists {
    private static final int SEQUENCE = 3;
    private static final int LENGTH = 4;
    private static final int DATA = 5;
    private static final int WORDS = 12;
    private static final int PAGE_BYTES = (WORDS - DATA) * Long.BYTES;

    private final Rows<long[]> rows;
    private final long[] row = new long[WORDS];

    /** An entry with the sequence of the event that has added it. */
    public record Entry(long sequence, Source bytes) {}

    public AgeingLists(Rows<long[]> rows) {
        this.rows = rows;
    }

    public static RowType<long[]> table(String name) {
        return new WordRows(name, SEQUENCE, WORDS, SEQUENCE);
    }

    /**
     * Drops lists from sealed files, and shortens entries.
     *
     * @param shortened the lists that stay, each with the indexes of the entries to shorten
     * @param shorten makes an entry of at most 56 bytes from the first 56 of the old one
     */
    public static RowSieve sieve(Map<Id128, Set<Long>> shortened, Function<Source, Sink> shorten) {
        return old -> {
            Set<Long> indexes = shortened.get(new Id128(old[0], old[1]));
            long index = old[2] >>> Short.SIZE;
            if (indexes != null && !indexes.contains(index)) {
                return Optional.of(old);
            }
            if (indexes == null || old[2] != place(index, 0)) {
                return Optional.empty();
            }
            Sink page = new Sink(PAGE_BYTES);
            Arrays.stream(old, DATA, WORDS).forEach(page::u64);
            long[] row = old.clone();
            fill(row, shorten.apply(new Source(page.toBytes())), 0);
            return Optional.of(row);
        };
    }

    public boolean isEmpty() {
        return rows.count() == 0;
    }

    /** Stores at least one byte at an unused index. */
    public void add(Id128 name, long index, Sink bytes, long sequence) {
        for (int from = 0; from < bytes.length(); from += PAGE_BYTES) {
            row[0] = name.high();
            row[1] = name.low();
            row[2] = place(index, from);
            row[SEQUENCE] = sequence;
            fill(row, bytes, from);
            rows.add(row);
        }
    }

    private static void fill(long[] row, Sink bytes, int from) {
        row[LENGTH] = bytes.length();
        Arrays.fill(row, DATA, WORDS, 0);
        for (int i = 0; i < Math.min(PAGE_BYTES, bytes.length() - from); i++) {
            row[DATA + i / Long.BYTES] |= (bytes.array()[from + i] & 0xFFL) << (i % Long.BYTES * Byte.SIZE);
        }
    }

    public Optional<Entry> find(Id128 name, long index) {
        return page(name, index, 0).map(first -> {
            Sink bytes = new Sink(PAGE_BYTES);
            List<Integer> offsets = IntStream.iterate(0, at -> at < first[LENGTH], at -> at + PAGE_BYTES)
                    .boxed()
                    .toList();
            RowNotFetchedException.readEach(
                            offsets,
                            at -> at == 0 ? first : page(name, index, at).orElseThrow())
                    .forEach(page -> Arrays.stream(page, DATA, WORDS).forEach(bytes::u64));
            return new Entry(first[SEQUENCE], new Source(bytes.toBytes()));
        });
    }

    /** The length of a list without gaps. */
    public long size(Id128 name) {
        return sizeAt(name, Long.MAX_VALUE);
    }

    /** Its length after the event at {@code sequence}, by exponential search. */
    public long sizeAt(Id128 name, long sequence) {
        LongPredicate has = count -> page(name, count - 1, 0)
                .filter(first -> first[SEQUENCE] <= sequence)
                .isPresent();
        long known = 0;
        long step = 1;
        for (; has.test(known + step); step *= 2) {
            known += step;
        }
        for (step /= 2; step > 0; step /= 2) {
            known += has.test(known + step) ? step : 0;
        }
        return known;
    }

    /** The newest entry of a list without gaps. */
    public Optional<Entry> last(Id128 name) {
        long size = size(name);
        return size == 0 ? Optional.empty() : find(name, size - 1);
    }

    private Optional<long[]> page(Id128 name, long index, int offset) {
        return rows.lookUp(new Key(name.high(), name.low(), place(index, offset), 0));
    }

    private static long place(long index, int offset) {
        return index << Short.SIZE | offset / PAGE_BYTES;
    }
}
