package io.windlass.server.demo;

import io.vertx.core.Vertx;
import io.windlass.server.progress.ProgressBar;
import java.io.PrintStream;
import java.util.Locale;

/** Shows progress: a bar on a terminal, otherwise an occasional line. */
final class DemoProgress implements AutoCloseable {
    private static final long BAR_MILLIS = 200;
    private static final long LINE_MILLIS = 5_000;
    private static final double NANOS_PER_SECOND = 1e9;

    private final String name;
    private final long total;
    private final VerdictCounts tally;
    private final PrintStream out;
    private final boolean terminal;
    private final long startNanos = System.nanoTime();
    private final Vertx vertx;
    private final long timer;

    /**
     * Starts the clock.
     *
     * @param terminal whether {@code out} is a terminal
     */
    DemoProgress(Vertx vertx, String name, long total, VerdictCounts tally, PrintStream out, boolean terminal) {
        this.name = name;
        this.total = total;
        this.tally = tally;
        this.out = out;
        this.terminal = terminal;
        this.vertx = vertx;
        this.timer = vertx.setPeriodic(terminal ? BAR_MILLIS : LINE_MILLIS, tick -> show());
    }

    /** Shows the current progress. */
    private void show() {
        out.print(
                terminal
                        ? "\r" + ProgressBar.draw(name, tally.all(), total) + text() + "\u001B[K"
                        : name + ": " + text() + "\n");
        out.flush();
    }

    /** Shows the final state. */
    @Override
    public void close() {
        vertx.cancelTimer(timer);
        show();
        if (terminal) {
            out.println();
        }
    }

    /** The rate per second since the start. */
    double rate() {
        return tally.all() * NANOS_PER_SECOND / Math.max(1, System.nanoTime() - startNanos);
    }

    private String text() {
        StringBuilder text = new StringBuilder(100);
        text.append(String.format(Locale.ROOT, "%d of %d, %.0f/s", tally.all(), total, rate()));
        tally.refusals()
                .forEach((code, count) ->
                        text.append(", ").append(code).append(' ').append(count));
        return text.toString();
    }
}
