package io.windlass.metrics.scrape;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Scrapes one target periodically. Evenly spaced timestamps compress well; an offset for each
 * target spreads the load.
 */
public final class Scraper {
    /** A scrape that starts within this tolerance gets its scheduled timestamp. */
    private static final long LATE_MILLIS = 20;

    /** A scrape that is not stored this long after the end of its interval shows an overloaded node. */
    private static final long BEHIND_MILLIS = 30_000;

    /** Takes the offsets of targets with similar labels apart. */
    private static final long SPREAD = 0x9E37_79B9L;

    /** A time-out that comes this late shows that the node stood still. */
    private static final long STALLED_MILLIS = 1_000;

    /** Queries drop a series after twice this time, even without a marker. */
    private static final long ENDING_INTERVAL_MILLIS_MAX = 150_000;

    private static final String UNKNOWN = "unknown";

    private final Surroundings around;
    private final Fetch fetch;
    private final Scrape scrape;
    private final NodeStanding node;
    private Future<Void> running = Future.succeededFuture();
    private volatile boolean isStopped;
    private long timer = -1;
    private volatile long lastDue;
    private volatile State state = new State(UNKNOWN, "", 0, 0);

    /**
     * The parts that all scrapers share.
     *
     * @param context on which timers run
     * @param workers read and keep what has come
     * @param clock milliseconds since 1970
     */
    public record Surroundings(
            Vertx vertx,
            Context context,
            WorkerExecutor workers,
            SampleStores stores,
            MetricMetadata metadata,
            LongSupplier clock) {}

    /** Gets the page of a target. */
    public interface Fetch {
        /** Gets the page, whose memory counts in {@code arrival}. */
        Future<Scrape.Page> page(Target target, Arrival arrival);
    }

    /**
     * The last scrape.
     *
     * @param health {@code up} or {@code down}; {@code unknown} before the first, and after the node's own trouble
     * @param error empty if there was none
     */
    public record State(String health, String error, long startMillis, long tookMillis) {
        private boolean lacksRoom() {
            return health.equals(UNKNOWN) ? !error.isEmpty() : error.startsWith(Scrape.NO_ROOM);
        }
    }

    Scraper(Surroundings around, Target target, Fetch fetch, NodeStanding node) {
        this.node = node;
        this.around = around;
        this.fetch = fetch;
        this.scrape = new Scrape(target, around.metadata());
    }

    public Target target() {
        return scrape.target();
    }

    public State state() {
        return state;
    }

    /** The reason why this node misses samples that the target has. */
    Optional<String> obstacle() {
        long due = lastDue;
        return due > 0 && around.clock().getAsLong() - due > target().intervalMillis() + BEHIND_MILLIS
                ? Optional.of("the node is behind with its scrapes: scrape less often, or add processors")
                : Optional.of(state).filter(State::lacksRoom).map(State::error);
    }

    /** Begins with the first scrape, soon. */
    void start() {
        around.context().runOnContext(begin -> waitForNext());
    }

    /** Goes on with another address, or other options or times; the labels are the same. */
    void change(Target changed) {
        boolean isRetimed = changed.intervalMillis() != target().intervalMillis();
        scrape.change(changed);
        if (isRetimed) {
            around.context().runOnContext(now -> {
                lastDue = 0;
                if (around.vertx().cancelTimer(timer)) {
                    waitForNext();
                }
            });
        }
    }

    /**
     * Scrapes no more. As in Prometheus, the series end at the time of the next scrape, but their markers are written
     * another interval later. So a target with other labels has begun by then.
     *
     * @param isHandedOver whether another node goes on, so that no series has ended
     * @param successorMillis the longest interval of the targets that may replace this one
     */
    void stop(boolean isHandedOver, long successorMillis) {
        cancel();
        // The event loop may begin one more scrape before it cancels, so the time of the stop is read there.
        around.context().runOnContext(stopped -> endSeries(isHandedOver, successorMillis));
    }

    private void endSeries(boolean isHandedOver, long successorMillis) {
        long now = around.clock().getAsLong();
        long interval = Math.min(ENDING_INTERVAL_MILLIS_MAX, Math.max(successorMillis, target().intervalMillis()));
        Callable<Void> end = () -> {
            SampleStore store = around.stores().of(target().tenant());
            if (isHandedOver) {
                scrape.handedOver(store);
            } else {
                scrape.ended(store, now, now + interval);
            }
            return null;
        };
        // The scrape that is under way counts.
        pause(isHandedOver ? 0 : 2 * interval + interval / 10)
                .transform(over -> running)
                .onComplete(done -> keep(end));
    }

    private Future<?> pause(long millis) {
        return millis > 0 ? around.vertx().timer(millis) : Future.succeededFuture();
    }

    /** Begins no further scrape, and leaves the series as they are. */
    void cancel() {
        around.context().runOnContext(end -> {
            isStopped = true;
            around.vertx().cancelTimer(timer);
        });
    }

    /** A scrape that has lasted into the next interval is followed by another at once. */
    private void waitForNext() {
        if (isStopped) {
            return;
        }
        long interval = target().intervalMillis();
        long offset = Math.floorMod(target().labels().hashCode() * SPREAD, interval);
        long now = around.clock().getAsLong();
        long passed = Math.floorDiv(now - offset, interval) * interval + offset;
        boolean isInStep = lastDue > 0 && lastDue <= now + interval;
        long due = isInStep ? Math.max(passed, lastDue + interval) : passed + interval;
        lastDue = due;
        timer = around.vertx().setTimer(Math.max(1, due - now), fired -> scrape(due));
    }

    private void scrape(long due) {
        if (node.isReplaced.getAsBoolean()) {
            waitForNext();
            return;
        }
        long now = around.clock().getAsLong();
        long start = Math.abs(now - due) <= LATE_MILLIS ? due : now;
        Arrival arrival = around.stores().room().arrival(target().tenant());
        boolean wasCutOff = node.isCutOff;
        running = fetch.page(target(), arrival)
                .transform(done -> {
                    long took = around.clock().getAsLong() - now;
                    if (done.succeeded()) {
                        return keep(() -> succeeded(done.result(), start, took, arrival));
                    }
                    // At its scheduled time, a failure is never newer than the success of another node.
                    return pause(Math.min(node.noticeMillis, target().intervalMillis() / 2) - took)
                            .compose(over -> isStopped || wasCutOff || node.isCutOff
                                    ? Future.<Void>succeededFuture()
                                    : keep(() -> failed(done.cause(), Math.min(due, start), took)));
                })
                .onComplete(done -> arrival.close())
                .onComplete(done -> around.context().runOnContext(next -> waitForNext()));
    }

    private Void succeeded(Scrape.Page page, long start, long took, Arrival arrival) throws IOException {
        try {
            SampleStore store = around.stores().of(target().tenant());
            state = new State("up", scrape.succeeded(store, page, start, took, arrival), start, took);
            return null;
        } catch (WireException | NoRoomException | QueryException unreadable) {
            return failed(unreadable, start, took);
        }
    }

    private Void failed(Throwable why, long start, long took) throws IOException {
        boolean hasStalled = why instanceof TimeoutException && took > target().timeoutMillis() + STALLED_MILLIS;
        String error = hasStalled ? "the node stood still during the scrape" : String.valueOf(why.getMessage());
        if (hasStalled || why instanceof NoRoomException || lacksSockets(why)) {
            // The trouble is the node's, so the alerts of the target must neither fire nor resolve.
            state = new State(UNKNOWN, error, start, took);
            return null;
        }
        state = new State("down", error, start, took);
        scrape.failed(around.stores().of(target().tenant()), start, took);
        return null;
    }

    /** Netty wraps the failure to open a socket, and the JDK names its reason only in words. */
    private static boolean lacksSockets(Throwable why) {
        return (why instanceof IOException && String.valueOf(why.getMessage()).contains("Too many open files"))
                || (why.getCause() != null && lacksSockets(why.getCause()));
    }

    private Future<Void> keep(Callable<Void> work) {
        return around.workers().executeBlocking(work, false);
    }
}
