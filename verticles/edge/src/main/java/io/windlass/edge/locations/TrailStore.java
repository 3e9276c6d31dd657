package io.windlass.edge.locations;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores trails in files, which a dedicated thread writes once a second. Steps added here are
 * replicated to the other nodes. Any thread.
 */
public final class TrailStore implements Trails {
    private static final Logger LOG = LoggerFactory.getLogger(TrailStore.class);
    private static final long WRITE_MILLIS = 1_000;
    private static final long EXPIRE_MILLIS = 3_600_000;
    private static final long DAY_NANOS = 86_400_000_000_000L;

    /** The memory of a step in the write queue. */
    private static final int STEP_BYTES = 128;

    /** The number of records plus steps per catch-up answer. */
    private static final int PART = 10_000;

    /** The name of the subdirectory in the data directory. */
    public static final String DIRECTORY = "trails";

    private final Clock clock;
    private final TrailPeers peers;
    private final TrailFiles files;
    private final TrailCatchUp catchUp;
    private final WorkerExecutor worker;
    private final Queue<Added> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();

    /** The steps of this turn of the loop. They leave for the other nodes before their receipt does. */
    private final Sink unsent = new Sink(0);

    private final long keptNanos;
    private final TrailMeters meters;
    private final Vertx vertx;
    private final List<Long> timers = new ArrayList<>();
    private volatile long waitingMax;
    private boolean hasFailed;

    /** The loss whose steps are being fetched. */
    private Optional<TrailFiles.Loss> loss = Optional.empty();

    private volatile boolean hasDropped;

    /** A repeated fetch stores its steps twice, so one that has failed waits for this time. */
    private long refetchAtNanos;

    private record Added(Id128 thing, Location step) {}

    /** The limit beyond which steps are dropped; asked once a second. */
    public interface Room {
        /** The memory for the write queue in bytes; 0 while the files must not grow. */
        long waitingBytes();
    }

    /** A task that accesses the files. */
    private interface Work<T> {
        T run() throws IOException;
    }

    /**
     * Creates the store and starts catching up.
     *
     * @param peers the nodes to replicate with
     * @param directory created with the first step
     * @param days how long steps are kept
     */
    public TrailStore(
            Vertx vertx, Clock clock, TrailPeers peers, Path directory, int days, Room room, TrailMeters meters) {
        this.vertx = vertx;
        this.meters = meters;
        this.waitingMax = room.waitingBytes() / STEP_BYTES;
        this.clock = clock;
        this.keptNanos = days * DAY_NANOS;
        this.peers = peers;
        this.files = new TrailFiles(directory, days);
        this.worker = vertx.createSharedWorkerExecutor("trails", 1);
        this.catchUp = new TrailCatchUp(peers, clock::epochNanos, this::read);
        // Must precede the first write, which changes the file's modification time.
        worker.executeBlocking(() -> files.missingSince(clock.epochNanos())).onSuccess(catchUp::begin);
        peers.open(catchUp, (thing, step) -> add(new Added(thing, step)));
        TaskLimit writes = TaskLimit.ofTimer();
        timers.add(vertx.setPeriodic(WRITE_MILLIS, timer -> {
            waitingMax = room.waitingBytes() / STEP_BYTES;
            catchUp.turn();
            if (waitingCount.get() > 0) {
                writes.tryStart(() -> run(() -> null));
            }
        }));
        // A separate timer, so that files expire even if no steps arrive.
        timers.add(vertx.setPeriodic(WRITE_MILLIS, EXPIRE_MILLIS, timer -> expire()));
    }

    /** Takes the next step in the repair of a damaged file or of its mark, if it is one of this store's. */
    Future<Void> repair(Path file) {
        boolean isResting = catchUp.isResting();
        return run(() -> {
            if (file.toString().endsWith(TrailFiles.TRAIL)) {
                files.salvage(file);
            } else if (isResting && catchUp.isResting()) {
                refetch();
            }
            return null;
        });
    }

    private void refetch() throws IOException {
        if (loss.isPresent() && catchUp.hasFetchedAll() && !hasDropped && !hasFailed) {
            loss.get().forget();
            refetchAtNanos = 0;
        }
        loss = clock.epochNanos() < refetchAtNanos ? Optional.empty() : files.loss();
        loss.ifPresent(lost -> {
            hasDropped = false;
            refetchAtNanos = clock.epochNanos() + DAY_NANOS;
            catchUp.refetch(lost.fromNanos(), lost.toNanos());
        });
    }

    private void expire() {
        run(() -> {
            files.expire(clock.ageNanos());
            return null;
        });
    }

    /** Whether it has fetched what it missed before its start. */
    boolean hasCaughtUp() {
        return catchUp.isDone();
    }

    @Override
    public void add(Thing thing, Location step) {
        add(new Added(thing.key(), step));
        synchronized (unsent) {
            if (unsent.length() == 0) {
                vertx.runOnContext(now -> replicate());
            }
            peers.add(thing.key(), step, unsent);
        }
    }

    private void replicate() {
        synchronized (unsent) {
            peers.send(unsent);
        }
    }

    private void add(Added added) {
        boolean isKept = waitingCount.get() < waitingMax;
        meters.came(isKept);
        if (isKept) {
            waitingCount.incrementAndGet();
            waiting.add(added);
        } else {
            hasDropped = true;
        }
    }

    @Override
    public void erase(Id128 thing, long untilNanos) {
        run(() -> {
            files.erase(thing, untilNanos);
            return null;
        });
    }

    @Override
    public void read(
            Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead) {
        run(() -> files.read(thing, Math.max(fromNanos, clock.epochNanos() - keptNanos), toNanos, countMax))
                .onComplete(read -> onRead.accept(Optional.ofNullable(read.result())));
    }

    /** Reads a part of the files for another node. */
    private void read(TrailPlace from, long sinceNanos, Consumer<Sink> onRead) {
        Sink answer = new Sink(0);
        run(() -> files.follow(from, sinceNanos, PART, (thing, step) -> TrailPeers.write(thing, step, answer)))
                .onSuccess(next -> {
                    next.write(answer);
                    onRead.accept(answer);
                });
    }

    /** Flushes the queued steps and closes the files. */
    public Future<Void> close() {
        timers.forEach(vertx::cancelTimer);
        return run(() -> {
                    files.close();
                    return null;
                })
                .transform(done -> worker.close());
    }

    /** Runs {@code work} on the worker after flushing the queued steps. */
    private <T> Future<T> run(Work<T> work) {
        return worker.executeBlocking(() -> {
                    write();
                    return work.run();
                })
                .onFailure(this::failed);
    }

    private void write() throws IOException {
        Map<Id128, List<Location>> steps = new LinkedHashMap<>();

        for (Added added = waiting.poll(); added != null; added = waiting.poll()) {
            waitingCount.decrementAndGet();
            steps.computeIfAbsent(added.thing(), thing -> new ArrayList<>()).add(added.step());
        }
        if (!steps.isEmpty()) {
            files.add(steps, clock.epochNanos());
            hasFailed = false;
        }
    }

    private void failed(Throwable problem) {
        if (!hasFailed) {
            hasFailed = true;
            LOG.error("locations cannot be stored: {}", problem.toString());
        }
    }
}
