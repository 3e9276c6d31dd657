package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Loop;

/**
 * Notices that a partition's loop hangs. Raft and the peer network have threads of their own, so its heartbeats go on.
 *
 * <p>It counts its own periods instead of time, so a pause of the whole process is no hang. Used on the Raft loop.
 */
final class LoopWatchdog {
    /** A busy loop answers late, and must keep the lead. */
    static final int PERIODS_MAX = 6;

    private final Loop watched;
    private final Loop own;
    private final long periodNanos;
    private final Runnable onHang;
    private volatile boolean hasAnswered = true;
    private int silentPeriods;

    /** {@code onHang} runs on {@code own} in each period, for as long as the hang lasts. */
    LoopWatchdog(Loop watched, Loop own, long periodNanos, Runnable onHang) {
        this.watched = watched;
        this.own = own;
        this.periodNanos = periodNanos;
        this.onHang = onHang;
    }

    /** Any thread. */
    void start() {
        own.schedule(this::check, periodNanos);
    }

    private void check() {
        if (hasAnswered) {
            hasAnswered = false;
            silentPeriods = 0;
            watched.execute(() -> hasAnswered = true);
        } else if (++silentPeriods >= PERIODS_MAX) {
            onHang.run();
        }
        start();
    }
}
