package io.windlass.features.wallet.saga;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.WordRows;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * The open Sagas of batches. A partition answers in the order of the demands, so the Sagas that wait for it are one
 * run: a row with the two ends of a queue. The queue's words lie in pages, and a position begins with its partition.
 *
 * <pre>
 *   run      partition | position of the first entry | position behind the last | the next run, or 0
 *   totals   0         | Sagas ended                 | Sagas begun              | the first run
 *   entry    sequence | length | time | source, 2 words | id, 2 words | the bytes of an {@link OpenTransfer}
 * </pre>
 *
 * <p>Events need only the ends. The index by id is derived when somebody asks, which a follower seldom does.
 */
public final class OpenRuns {
    private static final int PAGE_WORDS = 64;

    public static final RowType<long[]> RUNS = new WordRows("open-runs", 1, 4, 0);
    public static final RowType<long[]> PAGES = new WordRows("open-run-pages", 1, 1 + PAGE_WORDS, 0);

    private static final int TOTALS = 0;
    private static final int HEAD = 1;
    private static final int TAIL = 2;
    private static final int NEXT = 3;
    private static final int POSITION_BITS = 47;

    private static final int LENGTH = 1;
    private static final int TIME = 2;
    private static final int SOURCE = 3;
    private static final int ID = 5;
    private static final int BYTES = 7;

    private final Rows<long[]> runs;
    private final Rows<long[]> pages;
    private final long[] emptyPage = new long[PAGES.words()];
    private final RowCursor ends = new RowCursor(RUNS);
    private final Sink entry = new Sink(0);
    private final PageReader reader = new PageReader();

    /** Null until a look-up needs it. */
    private IdIndex index;

    OpenRuns(TableSource source) {
        this.runs = source.rows(RUNS);
        this.pages = source.rows(PAGES);
    }

    static long count(Rows<long[]> runs) {
        return runs.count() == 0 ? 0 : runs.word(TOTALS, TAIL) - runs.word(TOTALS, HEAD);
    }

    boolean isEmpty() {
        return pages.count() == 0;
    }

    /** Appends a Saga to the run for {@code partition}; its bytes are a range of {@code bytes}. */
    public void add(Id128 source, Id128 id, int partition, Moment moment, byte[] bytes, int from, int to) {
        if (!runs.seek(partition, ends)) {
            addRun(partition);
        }
        entry.clear();
        entry.u64(moment.sequence())
                .u64(to - from)
                .u64(moment.timeNanos())
                .u128(source)
                .u128(id);
        entry.raw(bytes, from, to).u64(0);
        long start = runs.word(partition, TAIL);
        long end = behind(start, to - from);
        for (long position = start; position < end; position = nextPage(position)) {
            write(start, position, Math.min(end, nextPage(position)));
        }
        if (index != null) {
            index.follow(Key.of(source, id), start, end);
        }
        runs.change(partition, (words, at) -> words[at + TAIL] = end);
        runs.change(TOTALS, (words, at) -> words[at + TAIL]++);
    }

    private void addRun(long partition) {
        if (runs.count() == 0) {
            runs.add(new long[] {TOTALS, 0, 0, 0});
        }
        long start = partition << POSITION_BITS;
        runs.add(new long[] {partition, start, start, runs.word(TOTALS, NEXT)});
        runs.change(TOTALS, (words, at) -> words[at + NEXT] = partition);
    }

    /** Copies the part of the entry at {@code start} that lies in one page. */
    private void write(long start, long from, long to) {
        if (from % PAGE_WORDS == 0) {
            emptyPage[0] = from / PAGE_WORDS;
            pages.add(emptyPage);
        }
        pages.change(from / PAGE_WORDS, (words, at) -> {
            for (long position = from; position < to; position++) {
                words[at + offset(position)] = LittleEndian.u64(entry.array(), (int) (position - start) * Long.BYTES);
            }
        });
    }

    /** The oldest Saga of the run for {@code partition}, if it began at {@code sequence}. */
    public Optional<OpenTransfer> first(int partition, long sequence) {
        long head = head(partition, sequence);
        return head == 0 ? Optional.empty() : Optional.of(read(reader.anew(), head));
    }

    /** Removes the {@link #first} Saga; false if there is none. */
    public boolean removeFirst(int partition, long sequence) {
        long head = head(partition, sequence);
        if (head == 0) {
            return false;
        }
        if (index != null) {
            index.positions.remove(read(reader.anew(), head).key());
        }
        long end = behind(head, word(head + LENGTH));
        // A run that has ended keeps no page.
        long next = end == runs.word(partition, TAIL) ? nextPage(end - 1) : end;
        for (long page = head / PAGE_WORDS; page < next / PAGE_WORDS; page++) {
            pages.remove(Key.of(page));
        }
        runs.change(partition, (words, at) -> {
            words[at + HEAD] = next;
            words[at + TAIL] = Math.max(next, words[at + TAIL]);
        });
        runs.change(TOTALS, (words, at) -> words[at + HEAD]++);
        if (isEmpty()) {
            index = null;
        }
        return true;
    }

    /** The position of the {@link #first} Saga, or 0. */
    private long head(int partition, long sequence) {
        boolean isOpen = runs.seek(partition, ends) && ends.word(HEAD) < ends.word(TAIL);
        return isOpen && word(ends.word(HEAD)) == sequence ? ends.word(HEAD) : 0;
    }

    /** The sequence at which an open Saga has taken this id, or 0. */
    long begun(Key key) {
        if (isEmpty()) {
            index = null;
            return 0;
        }
        if (index == null || index.isOutdated()) {
            index = new IdIndex();
        }
        index.catchUp();
        Long position = index.positions.get(key);
        return position == null || position < runs.word(position >>> POSITION_BITS, HEAD) ? 0 : word(position);
    }

    byte[] bytes(OpenTransfer open) {
        return bytes(reader.anew(), -open.reference());
    }

    /** Reads each Saga of a cut with its bytes. */
    static void forEach(Cut cut, BiConsumer<OpenTransfer, byte[]> consumer) {
        Map<Long, long[]> all = new HashMap<>();
        cut.forEach(PAGES, page -> all.put(page[0], page));
        LongUnaryOperator words = position -> all.get(position / PAGE_WORDS)[offset(position)];
        cut.forEach(RUNS, run -> {
            if (run[0] != TOTALS) {
                walk(words, run[HEAD], run[TAIL], open -> consumer.accept(open, bytes(words, -open.reference())));
            }
        });
    }

    private static void walk(LongUnaryOperator words, long from, long to, Consumer<OpenTransfer> consumer) {
        for (long at = from; at < to; at = behind(at, words.applyAsLong(at + LENGTH))) {
            consumer.accept(read(words, at));
        }
    }

    private static OpenTransfer read(LongUnaryOperator words, long at) {
        long sequence = words.applyAsLong(at);
        long time = words.applyAsLong(at + TIME);
        Id128 source = new Id128(words.applyAsLong(at + SOURCE), words.applyAsLong(at + SOURCE + 1));
        Id128 id = new Id128(words.applyAsLong(at + ID), words.applyAsLong(at + ID + 1));
        return new OpenTransfer(source, id, sequence, time, (int) (at >>> POSITION_BITS), -at);
    }

    private static byte[] bytes(LongUnaryOperator words, long at) {
        byte[] bytes = new byte[(int) words.applyAsLong(at + LENGTH)];
        long word = 0;
        for (int i = 0; i < bytes.length; i++) {
            word = i % Long.BYTES == 0 ? words.applyAsLong(at + BYTES + i / Long.BYTES) : word >>> Byte.SIZE;
            bytes[i] = (byte) word;
        }
        return bytes;
    }

    private long word(long position) {
        return pages.word(position / PAGE_WORDS, offset(position));
    }

    private static long behind(long position, long length) {
        return position + BYTES + (length + Long.BYTES - 1) / Long.BYTES;
    }

    private static long nextPage(long position) {
        return (position / PAGE_WORDS + 1) * PAGE_WORDS;
    }

    private static int offset(long position) {
        return 1 + (int) (position % PAGE_WORDS);
    }

    /** Reads neighbouring words with one look-up, while no page changes. */
    private final class PageReader implements LongUnaryOperator {
        private final RowCursor cursor = new RowCursor(PAGES);
        private long page;

        PageReader anew() {
            page = 0;
            return this;
        }

        @Override
        public long applyAsLong(long position) {
            if (page != position / PAGE_WORDS) {
                page = position / PAGE_WORDS;
                Invariant.hold(pages.seek(page, cursor), "a page of an open run is missing");
            }
            return cursor.word(offset(position));
        }
    }

    /** Positions by id. A commit changes the rows without events, so it may lack new entries and have ended ones. */
    private final class IdIndex {
        private final long rollbacks = runs.rollbacks();
        private final Map<Key, Long> positions = new HashMap<>();

        /** The position up to which each run was read. */
        private final Map<Long, Long> tails = new HashMap<>();

        private long begun;

        boolean isOutdated() {
            return rollbacks != runs.rollbacks() || positions.size() > PAGE_WORDS / 2 * pages.count();
        }

        /** Takes a new entry, unless it lacks earlier ones. */
        void follow(Key key, long start, long end) {
            if (begun == runs.word(TOTALS, TAIL)) {
                begun++;
                positions.put(key, start);
                tails.put(start >>> POSITION_BITS, end);
            }
        }

        void catchUp() {
            if (begun == runs.word(TOTALS, TAIL)) {
                return;
            }
            begun = runs.word(TOTALS, TAIL);
            for (long run = runs.word(TOTALS, NEXT); run != 0; run = runs.word(run, NEXT)) {
                long from = Math.max(runs.word(run, HEAD), tails.getOrDefault(run, 0L));
                long to = runs.word(run, TAIL);
                walk(reader.anew(), from, to, open -> positions.put(open.key(), -open.reference()));
                tails.put(run, to);
            }
        }
    }
}
