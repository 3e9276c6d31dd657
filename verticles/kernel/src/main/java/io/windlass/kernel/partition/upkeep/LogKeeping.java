package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.replica.ReplicaGroup;
import io.windlass.kernel.snapshot.Snapshots;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Enforces log retention by age. A segment is deleted when its events are too old and recovery from
 * neither of the two snapshots would read it. {@link LogThinning} serves logs whose feature names
 * the events that it needs.
 *
 * <pre>
 *   oldest segment ................... newest segment
 *   too old          | young       | read by a start
 *   ----- goes ----- | ---------- stays -------------
 * </pre>
 *
 * <p>A check starts on the partition's loop. The reader's loop finds the new first segment and
 * records it in the snapshots; all log readers drop the earlier segments; then the files are
 * deleted, oldest first. The next check deletes any files that a crash left behind.
 */
final class LogKeeping {
    private static final long LOOK_NANOS = 60_000_000_000L;

    /** The minimum number of checks per retention period. */
    private static final int LOOKS_PER_TIME = 8;

    private final PartitionPorts world;
    private final long keptNanos;
    private final Snapshots snapshots;
    private final LogReader log;

    private final PartitionObserver observer;
    private Optional<EventLookup> resting = Optional.empty();
    private long restsUntil;
    private boolean isBegun;
    private boolean isClosed;

    /** Says whether a log may begin with a segment. */
    private interface Rule {
        boolean mayBegin(History.Begin segment) throws IOException;
    }

    /**
     * @param keptNanos how long events stay
     * @param snapshots of the partition, on the reader's loop
     * @param log the log reader, on the reader's loop
     */
    LogKeeping(PartitionPorts world, long keptNanos, Snapshots snapshots, LogReader log, PartitionObserver observer) {
        this.world = world;
        this.keptNanos = keptNanos;
        this.snapshots = snapshots;
        this.log = log;

        this.observer = observer;
    }

    /** Starts the periodic checks, unless they are running or retention is unlimited. */
    void begin(EventLookup lookup) {
        if (!isBegun && keptNanos != Limits.State.FOR_EVER) {
            isBegun = true;
            observer.logEnded(lookup.oldest(), 0);
            look(lookup);
        }
    }

    /**
     * Runs a check if one is due. A timer of its own would keep the tables of a partition that has
     * failed in memory.
     */
    void sweep() {
        if (resting.isPresent() && world.clock().monotonicNanos() >= restsUntil) {
            EventLookup lookup = resting.get();
            resting = Optional.empty();
            look(lookup);
        }
    }

    /** Stops the checks. A deletion in progress still completes. */
    void close() {
        isClosed = true;
    }

    private void look(EventLookup lookup) {
        if (isClosed) {
            return;
        }
        History index = lookup.index();
        Rule rule = rule(index);
        world.readerLoop().execute(() -> lookThere(lookup, index, rule));
    }

    private void lookLater(EventLookup lookup) {
        long pause = Math.min(LOOK_NANOS, keptNanos / LOOKS_PER_TIME);
        restsUntil = world.clock().monotonicNanos() + pause;
        resting = Optional.of(lookup);
    }

    private Rule rule(History index) {

        long until = world.clock().ageNanos() - keptNanos;
        return segment -> log.read(index, History.start(segment), segment.firstSequence())
                        .header()
                        .timeNanos()
                <= until;
    }

    private void lookThere(EventLookup lookup, History index, Rule rule) {
        try {
            Optional<History.Begin> first = beginning(index.begins(), rule);
            List<String> gone = first.isEmpty() ? List.of() : before(first.get().segment());
            if (gone.isEmpty()) {
                world.partitionLoop().execute(() -> lookLater(lookup));
            } else {
                endThere(lookup, first.get(), gone);
            }
        } catch (IOException | RuntimeException e) {
            failed(lookup, e);
        }
    }

    private List<String> before(long first) throws IOException {
        LogSettings settings = log.settings();
        return settings.segments(world.disk()).stream()
                .filter(segment -> segment < first)
                .map(settings::path)
                .toList();
    }

    private void endThere(EventLookup lookup, History.Begin first, List<String> gone) throws IOException {
        snapshots.beginWith(first.segment());
        log.forgetBefore(first.segment());
        Runnable remove = () -> remove(lookup, first, gone);
        world.partitionLoop().execute(() -> {
            lookup.forgetBefore(first.segment(), remove);
            observer.logEnded(first.firstSequence(), 0);
        });
    }

    /** The newest segment that a restart lets the log begin with. On the reader's loop. */
    static long startMax(PartitionPorts world, Snapshots snapshots, LogReader log) throws IOException {
        return Math.min(
                snapshots.segmentMax(),
                ReplicaGroup.oldestEntry(world.disk(), log.settings().directory()));
    }

    /** The newest segment that the log may begin with; empty if it has to keep all. */
    private Optional<History.Begin> beginning(List<History.Begin> segments, Rule rule) throws IOException {
        long most = startMax(world, snapshots, log);
        Optional<History.Begin> first = Optional.empty();
        for (History.Begin next : segments) {
            if (next.segment() > most || !rule.mayBegin(next)) {
                break;
            }
            first = Optional.of(next);
        }
        return first;
    }

    private void remove(EventLookup lookup, History.Begin first, List<String> gone) {
        Iterator<String> left = gone.iterator();
        long[] bytes = {0};
        new SteppedWork(
                        world,
                        () -> {
                            bytes[0] += delete(left.next());
                            return left.hasNext();
                        },
                        () -> 0,
                        () -> removed(lookup, first, bytes[0]),
                        problem -> failed(lookup, problem))
                .begin();
    }

    /** Deletes a segment, and returns its size. */
    private long delete(String path) throws IOException {
        long bytes;
        try (DiskReader file = world.disk().reader(path)) {
            bytes = file.bytes();
        } catch (IOException unreadable) {
            // The size is only reported, so it must not hold up retention.
            bytes = 0;
        }
        world.disk().delete(path);
        return bytes;
    }

    private void removed(EventLookup lookup, History.Begin first, long bytes) {
        world.partitionLoop().execute(() -> {
            observer.logEnded(first.firstSequence(), bytes);
            lookLater(lookup);
        });
    }

    private void failed(EventLookup lookup, Exception why) {
        world.partitionLoop().execute(() -> {
            observer.logNotEnded(why);
            lookLater(lookup);
        });
    }
}
