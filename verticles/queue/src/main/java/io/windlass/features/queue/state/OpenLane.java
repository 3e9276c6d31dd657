package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.rule.Deadlines;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An index of the committed open messages and backlogs of a group in one lane. It knows whose turn it is. */
public final class OpenLane {
    private static final Comparator<Entry> BY_OFFSET = Comparator.comparingLong(Entry::offset);

    /** A message that holds up its key comes before those that wait for it. */
    private static final Comparator<Entry> BY_KEY =
            Comparator.comparingLong(Entry::key).thenComparing(Entry::isWaiting).thenComparing(BY_OFFSET);

    private static final Comparator<Entry> BY_TIME =
            Comparator.comparingLong(Entry::visibleAtNanos).thenComparing(BY_OFFSET);
    private static final Comparator<Backlog> BY_START = Comparator.comparingLong(Backlog::from)
            .thenComparingLong(one -> one.id().key());

    private final Progress.Id id;

    /** The messages that hold back the committed offset; the others are redriven. */
    private final NavigableSet<Entry> ordinary = new TreeSet<>(BY_OFFSET);

    private final NavigableSet<Entry> redriven = new TreeSet<>(BY_OFFSET);
    private final NavigableSet<Entry> waiting = new TreeSet<>(BY_OFFSET);
    private final NavigableSet<Entry> out = new TreeSet<>(BY_OFFSET);
    private final NavigableSet<Entry> timed = new TreeSet<>(BY_TIME);
    private final NavigableSet<Entry> unread = new TreeSet<>(BY_OFFSET);
    private final NavigableSet<Entry> byKey = new TreeSet<>(BY_KEY);

    /** The waiting messages that no other message of their key holds up. */
    private final NavigableSet<Entry> heads = new TreeSet<>(BY_OFFSET);

    private final Map<Long, Backlog> backlogsByKey = new TreeMap<>();
    private final NavigableSet<Backlog> backlogs = new TreeSet<>(BY_START);

    /** The backlogs whose key has no open message. */
    private final NavigableSet<Backlog> drained = new TreeSet<>(BY_START);

    private final NavigableSet<Backlog> uncounted = new TreeSet<>(
            Comparator.comparingLong(Backlog::uncounted).reversed().thenComparing(BY_START));

    private long backlogged;

    private record Entry(long offset, long key, boolean isWaiting, long visibleAtNanos, long holder) {
        static Entry at(long offset) {
            return new Entry(offset, 0, false, 0, 0);
        }

        static Entry before(long key) {
            return new Entry(-1, key, false, 0, 0);
        }
    }

    OpenLane(Progress.Id id) {
        this.id = id;
    }

    public Progress.Id id() {
        return id;
    }

    /**
     * The open messages from {@code start} on that the member {@code holder} may be given, in order.
     *
     * @param fence admits the messages of a group that shares by key
     */
    public LongStream ready(Sharing share, long holder, long start, Predicate<Keyed> fence) {
        if (share == Sharing.KEYS) {
            return unread(start).findFirst().isPresent()
                    ? LongStream.empty()
                    : keys(heads, start, Long.MAX_VALUE).filter(fence).mapToLong(Keyed::offset);
        }
        long end = backlogStart();
        Entry firstOut = out.ceiling(Entry.at(start));
        if (share == Sharing.PARTITIONS && firstOut != null) {
            end = firstOut.holder == holder ? Math.min(end, firstOut.offset) : start;
        }
        return offsets(waiting, start, end);
    }

    /** Whether new messages may follow the {@link #ready} ones, without a look at their keys. */
    public boolean admitsNew(Sharing share, long start) {
        return switch (share) {
            case KEYS -> false;
            case MESSAGES -> backlogs.isEmpty();
            case PARTITIONS -> backlogs.isEmpty() && !hasOut(start);
        };
    }

    public boolean hasOut(long start) {
        return out.ceiling(Entry.at(start)) != null;
    }

    /** Whether the first message from {@code start} on that is out is with the member {@code holder}. */
    public boolean isOutWith(long holder, long start) {
        Entry first = out.ceiling(Entry.at(start));
        return first != null && first.holder == holder;
    }

    public boolean hasRedriven() {
        return !redriven.isEmpty();
    }

    /** The messages whose timeout or delay has ended, and those before {@code start} that no member works on. */
    public LongStream expired(long start, Deadlines deadlines) {
        return LongStream.concat(
                        timed.stream()
                                .takeWhile(one -> deadlines.isDue(one.visibleAtNanos))
                                .mapToLong(Entry::offset),
                        before(start).filter(offset -> !out.contains(Entry.at(offset))))
                .distinct();
    }

    public LongStream heldBy(long holder) {
        return out.stream().filter(one -> one.holder == holder).mapToLong(Entry::offset);
    }

    /** The messages from {@code start} on whose key is not known. */
    public LongStream unread(long start) {
        return offsets(unread, start, Long.MAX_VALUE);
    }

    /** The open messages in {@code [from, to)} with a known key, and the backlogs of keys that have no open one. */
    public Stream<Keyed> unfinished(long from, long to) {
        Stream<Keyed> open = Stream.concat(keys(ordinary, from, to), keys(redriven, from, to))
                .filter(one -> one.hash() != Keyed.NO_KEY && one.hash() != Keyed.UNREAD);
        Stream<Keyed> due = drained.stream()
                .map(one -> new Keyed(Math.max(from, one.from()), one.id().key()))
                .takeWhile(one -> one.offset() < to);
        return Stream.concat(open, due);
    }

    /** The first offset from {@code start} on that is open, or begins the backlog of a key with no open message. */
    public long oldest(long start) {
        long open = Math.min(first(ordinary, start), first(redriven, start));
        return drained.isEmpty()
                ? open
                : Math.min(open, Math.max(start, drained.first().from()));
    }

    /** Counts the open messages of a key, up to {@code limit}. */
    public long countOfKey(long key, int limit) {
        return byKey.tailSet(Entry.before(key)).stream()
                .takeWhile(one -> one.key == key)
                .limit(limit)
                .count();
    }

    /** The backlog to open next. A group that no longer shares by key opens all of them, in the order of offsets. */
    public Optional<Backlog> dueBacklog(Sharing share) {
        return (share == Sharing.KEYS ? drained : backlogs).stream().findFirst();
    }

    /** The backlogs that begin at {@code from} or later, in that order. */
    public Stream<Backlog> backlogs(long from) {
        return backlogs.tailSet(new Backlog(new Backlog.Id(id, Long.MIN_VALUE), from, 0, 0)).stream();
    }

    /** The backlogs with {@link Backlog#uncounted} offsets, those with the most first. */
    public Stream<Backlog> uncounted() {
        return uncounted.stream();
    }

    long backlogged() {
        return backlogged;
    }

    /** The open messages before {@code end}. */
    LongStream before(long end) {
        return LongStream.concat(offsets(ordinary, 0, end), offsets(redriven, 0, end));
    }

    /** The first {@code limit} messages that a reset to {@code next} closes, and perhaps later ones. */
    LongStream closedBy(long next, long limit) {
        return LongStream.concat(
                offsets(ordinary, 0, Long.MAX_VALUE).limit(limit),
                offsets(redriven, next, Long.MAX_VALUE).limit(limit));
    }

    long count(long start) {
        return (long) ordinary.size() + redriven.size() - before(start).count();
    }

    /** The first offset from {@code start} on that the committed offset must not pass. */
    long commitLimit(long start) {
        return Math.min(first(ordinary, start), Math.max(start, backlogStart()));
    }

    /** The first offset from {@code start} on that waits neither for a delay nor for its key. */
    long firstDue(long start) {
        long backlog = drained.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(start, drained.first().from());
        return Math.min(backlog, Math.min(first(out, start), first(unread.isEmpty() ? heads : waiting, start)));
    }

    /** The number of messages that some member can take; it is enough to wake so many. */
    int readyCount() {
        return unread.isEmpty() ? heads.size() : waiting.size();
    }

    public boolean isEmpty() {
        return ordinary.isEmpty() && redriven.isEmpty() && backlogs.isEmpty();
    }

    /** Adds or removes a message. */
    void set(Delivery row, boolean isPresent) {
        Entry entry = new Entry(
                row.id().offset(),
                row.key(),
                !row.isTimed(),
                row.attempt().untilNanos(),
                row.attempt().holder());
        include(row.isRedriven() ? redriven : ordinary, entry, isPresent);
        include(entry.isWaiting ? waiting : timed, entry, isPresent);
        include(out, entry, isPresent && row.is(Delivery.Stage.OUT));
        if (entry.key == Keyed.UNREAD) {
            include(unread, entry, isPresent);
        } else if (entry.key == Keyed.NO_KEY) {
            include(heads, entry, isPresent && entry.isWaiting);
        } else {
            setTurn(entry.key, false);
            include(byKey, entry, isPresent);
            setTurn(entry.key, true);
        }
    }

    /** Adds or removes a backlog. */
    void set(Backlog row, boolean isPresent) {
        long key = row.id().key();
        setTurn(key, false);
        include(backlogs, row, isPresent);
        include(uncounted, row, isPresent && row.uncounted() > 0);
        backlogsByKey.compute(key, (same, before) -> isPresent ? row : null);
        backlogged += isPresent ? row.count() : -row.count();
        setTurn(key, true);
    }

    /** Adds or removes what comes next for a key: its first message, or else its backlog. */
    private void setTurn(long key, boolean isPresent) {
        Entry first = byKey.ceiling(Entry.before(key));
        if (first != null && first.key == key) {
            include(heads, first, isPresent && first.isWaiting);
        } else if (backlogsByKey.containsKey(key)) {
            include(drained, backlogsByKey.get(key), isPresent);
        }
    }

    private long backlogStart() {
        return backlogs.isEmpty() ? Long.MAX_VALUE : backlogs.first().from();
    }

    private static <T> void include(Set<T> set, T item, boolean isPresent) {
        if (isPresent) {
            set.add(item);
        } else {
            set.remove(item);
        }
    }

    private static long first(NavigableSet<Entry> set, long start) {
        return offsets(set, start, Long.MAX_VALUE).findFirst().orElse(Long.MAX_VALUE);
    }

    private static Stream<Keyed> keys(NavigableSet<Entry> set, long from, long to) {
        return set.subSet(Entry.at(from), Entry.at(Math.max(from, to))).stream()
                .map(one -> new Keyed(one.offset, one.key));
    }

    private static LongStream offsets(NavigableSet<Entry> set, long from, long to) {
        return set.subSet(Entry.at(from), Entry.at(Math.max(from, to))).stream().mapToLong(Entry::offset);
    }
}
