package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.TableSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The open messages and backlogs of all groups, with an {@link OpenLane} for each lane that has any. */
public final class OpenMessages {
    /** An entry and its nodes in four trees. */
    private static final int ENTRY_BYTES = 208;

    private static final int LANE_BYTES = 1_100;

    public static final String SILENCE = "not acknowledged in time";
    private static final String LEFT = "its member left without acknowledging it";

    public final Records<Backlog.Id, Backlog> backlogs;

    private final Records<Progress.Id, PolledLane> polled;
    private final SortedRecords<PolledLane> resets;
    final Records<Delivery.Id, Delivery> rows;
    private final Records<Delivery.Id, DeadLetter> olderRows;
    private final Topics topics;
    private Map<Progress.Id, OpenLane> lanes = new LinkedHashMap<>();

    OpenMessages(TableSource source, Records<Delivery.Id, DeadLetter> olderRows, Topics topics) {
        this.rows = Delivery.ROWS.in(source);
        this.olderRows = olderRows;
        this.topics = topics;
        this.backlogs = Backlog.ROWS.in(source);
        this.polled = PolledLane.ROWS.in(source);
        this.resets = polled.sortedBy(one -> 0, one -> one.resetTo().isPresent());
        // Tables commit in their order, so a message leaves its older row before it enters the new one.
        olderRows.follow(new Indexer<>() {
            @Override
            void set(DeadLetter row, boolean isPresent) {
                row.held().ifPresent(open -> change(row.id().progress(), isPresent, lane -> lane.set(open, isPresent)));
            }
        });
        rows.follow(new Indexer<>() {
            @Override
            void set(Delivery row, boolean isPresent) {
                change(row.id().progress(), isPresent, lane -> lane.set(row, isPresent));
            }

            @Override
            public long memoryBytes() {
                return super.memoryBytes() + (long) lanes.size() * LANE_BYTES;
            }
        });
        backlogs.follow(new Indexer<>() {
            @Override
            void set(Backlog row, boolean isPresent) {
                change(row.id().progress(), isPresent, lane -> lane.set(row, isPresent));
            }
        });
    }

    /** Lets decided rows use the index of the committed ones, which lacks the {@link #uncommitted} changes. */
    public void useIndexOf(OpenMessages committed) {
        lanes = committed.lanes;
    }

    /** The index of a lane; empty while it {@link #isResetting}. */
    public OpenLane lane(Progress.Id id) {
        return isResetting(id) ? new OpenLane(id) : indexOf(id);
    }

    private OpenLane indexOf(Progress.Id id) {
        OpenLane found = lanes.get(id);
        return found == null ? new OpenLane(id) : found;
    }

    /** The lanes that have rows, and one that is resetting even if it has none. */
    public Stream<OpenLane> lanes() {
        return Stream.concat(
                resets.between(0, 0, 1).stream().map(one -> new OpenLane(one.id())), lanes.values().stream());
    }

    /** The offsets of a lane whose rows have changes that are not committed. */
    public LongStream uncommitted(Progress.Id id) {
        return LongStream.concat(uncommitted(rows, id.at(0)), uncommitted(olderRows, id.at(0)));
    }

    /** The last words of the uncommitted keys that begin as {@code sample} does. */
    private static <K> LongStream uncommitted(Records<K, ?> table, K sample) {
        Key like = table.table().key(sample);
        return table.rows().uncommitted().stream()
                .filter(key ->
                        key.first() == like.first() && key.second() == like.second() && key.third() == like.third())
                .mapToLong(Key::fourth);
    }

    public Optional<Delivery> find(Delivery.Id id) {
        return stored(id)
                .filter(row -> resetTo(id.progress())
                        .filter(next -> isClosedBy(row, next))
                        .isEmpty());
    }

    /** An open message that exists, even if a running reset will close it. */
    public Delivery get(Delivery.Id id) {
        return stored(id).orElseThrow();
    }

    private Optional<Delivery> stored(Delivery.Id id) {
        return rows.find(id).or(() -> olderRows.find(id).flatMap(DeadLetter::held));
    }

    /** Stores an open message, which is then no dead letter. */
    public void put(Delivery row) {
        if (topics.deliveries.hasFormat6()) {
            olderRows.removeIfPresent(row.id());
            rows.put(row);
        } else {
            olderRows.put(DeadLetter.holding(row));
        }
    }

    /** See {@link PolledLane#resetTo}. */
    public boolean isResetting(Progress.Id id) {
        return resetTo(id).isPresent();
    }

    /** Whether the running reset of a lane would close a message that is redriven now. */
    public boolean wouldCloseRedriven(Progress progress) {
        return resetTo(progress.id()).filter(next -> next < progress.next()).isPresent();
    }

    private Optional<Long> resetTo(Progress.Id id) {
        return polled.find(id).flatMap(PolledLane::resetTo);
    }

    private static boolean isClosedBy(Delivery row, long next) {
        return !row.isRedriven() || row.id().offset() >= next;
    }

    /** See {@link PolledLane}. */
    public boolean isPolled(Progress.Id id) {
        return polled.contains(id);
    }

    /** Stores the progress of a poll, with {@code next} as its first new offset. */
    public void advance(Progress progress, long next) {
        countExpired(progress.id(), passedOver(progress.id()));
        topics.readers.progress.put(progress.given(next, Optional.empty()));
        if (!isPolled(progress.id())) {
            polled.put(new PolledLane(progress.id(), Optional.empty(), 0));
        }
    }

    /** The messages of a lane that were deleted before the group had finished them. */
    public long expired(Progress.Id id) {
        return polled.find(id).map(lane -> lane.expired() + passedOver(id)).orElse(0L);
    }

    /** The deleted offsets that the stored progress has yet to pass. */
    private long passedOver(Progress.Id id) {
        long next = topics.readers.progress.find(id).map(Progress::next).orElse(Long.MAX_VALUE);
        return topics.lane(id.lane())
                .filter(lane -> lane.start() > next)
                .map(lane -> {
                    OffsetGaps gaps = OffsetGaps.of(topics, lane);
                    return lane.start() - next - gaps.countFrom(next) + gaps.countFrom(lane.start());
                })
                .orElse(0L);
    }

    public void countExpired(Progress.Id id, long count) {
        if (count > 0 && topics.deliveries.hasFormat6()) {
            polled.find(id).ifPresent(lane -> polled.put(new PolledLane(id, lane.resetTo(), lane.expired() + count)));
        }
    }

    /** Ends a visibility timeout or a delay. A message that was deleted meanwhile has expired. */
    public void timeOut(Delivery.Id id, Moment moment) {
        Delivery row = get(id);
        if (topics.deliveries.isObsolete(id)) {
            topics.deliveries.remove(id);
            countExpired(id.progress(), 1);
        } else {
            fail(row.is(Delivery.Stage.OUT) ? row.abandonedAgain() : row, 0, SILENCE, moment);
        }
    }

    /** Takes a message back from a member that has left. */
    public void giveBack(Delivery row, Moment moment) {
        if (row.abandoned() < Delivery.FREE_RETURNS || topics.deliveries.isObsolete(row.id())) {
            put(row.abandonedAgain().in(Delivery.Stage.RETURNED, row.attempt().untilNanos()));
        } else {
            fail(row.abandonedAgain(), 0, LEFT, moment);
        }
    }

    /** Ends an attempt that has failed. The message comes again after the delay, or becomes a dead letter. */
    public void fail(Delivery row, long delayNanos, String reason, Moment moment) {
        if (row.attempt().isLast()) {
            Progress progress = topics.readers.progress.get(row.id().progress());
            topics.deliveries.bury(progress, row.id().offset(), row.attempt().number(), reason, moment);
        } else if (delayNanos > 0) {
            put(row.in(Delivery.Stage.DELAYED, moment.timeNanos() + delayNanos));
        } else {
            put(row.in(Delivery.Stage.WAITING, 0));
        }
    }

    /** Closes the messages of a lane whose group goes on at {@code next}. Redriven ones before that stay open. */
    void reset(Progress.Id id, long next) {
        if (isPolled(id)) {
            countExpired(id, passedOver(id));
            removeClosed(id, Math.min(next, resetTo(id).orElse(next)));
            removeBacklogs(id);
        }
    }

    /** Removes further rows of a lane, if it {@link #isResetting}. */
    public void continueReset(Progress.Id id) {
        resetTo(id).ifPresent(next -> removeClosed(id, next));
        if (!topics.readers.progress.contains(id)) {
            forget(id);
        }
    }

    /** Removes one batch of rows, so that no event holds the loop for long. */
    private void removeClosed(Progress.Id id, long next) {
        // Each uncommitted change may have removed a row that the index still has.
        long candidates = Deliveries.BATCH_MAX + 1L + uncommitted(id).count();
        List<Delivery.Id> closed = LongStream.of(union(indexOf(id).closedBy(next, candidates), uncommitted(id)))
                .mapToObj(id::at)
                .filter(one -> stored(one).filter(row -> isClosedBy(row, next)).isPresent())
                .toList();
        closed.stream().limit(Deliveries.BATCH_MAX).forEach(topics.deliveries::remove);
        Optional<Long> unfinished = Optional.of(next).filter(any -> closed.size() > Deliveries.BATCH_MAX);
        polled.put(new PolledLane(id, unfinished, polled.get(id).expired()));
    }

    /** Returns the number of their messages. */
    public long removeBacklogs(Progress.Id id) {
        LongStream committed = indexOf(id).backlogs(0).mapToLong(one -> one.id().key());
        long count = 0;
        for (long key : union(committed, uncommitted(backlogs, new Backlog.Id(id, 0)))) {
            Backlog.Id backlog = new Backlog.Id(id, key);
            count += backlogs.find(backlog).map(Backlog::count).orElse(0L);
            backlogs.removeIfPresent(backlog);
        }
        return count;
    }

    /** Removes what a lane has beside the rows of its messages. */
    void forget(Progress.Id id) {
        removeBacklogs(id);
        if (!isResetting(id)) {
            polled.removeIfPresent(id);
        }
    }

    /** Sorted, so that all replicas remove rows in the same order, however far they have committed. */
    private static long[] union(LongStream committed, LongStream uncommitted) {
        return LongStream.concat(committed, uncommitted).sorted().distinct().toArray();
    }

    /** Keeps the index up to date with one table, and wakes polls. */
    private abstract class Indexer<R> implements RecordFollower<R> {
        private long count;

        abstract void set(R row, boolean isPresent);

        void change(Progress.Id id, boolean isAdded, Consumer<OpenLane> change) {
            OpenLane lane = lanes.computeIfAbsent(id, OpenLane::new);
            int readyBefore = lane.readyCount();
            change.accept(lane);
            count += isAdded ? 1 : -1;
            topics.readers.polls.changed(id, lane.readyCount() - readyBefore);
            if (lane.isEmpty()) {
                lanes.remove(id);
            }
        }

        @Override
        public void leaves(int row, R record) {
            set(record, false);
        }

        @Override
        public void enters(int row, R record) {
            set(record, true);
        }

        @Override
        public long memoryBytes() {
            return count * ENTRY_BYTES;
        }
    }
}
