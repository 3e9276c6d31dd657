package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.Rebuilt;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Subject;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench month-end}. */
@Command(
        name = "month-end",
        description = {
            "Times the trial balance at the middle of a log against scripts/replay up to that moment.",
            "Then it runs transfers alone and beside such reports, in turns."
        },
        mixinStandardHelpOptions = true)
final class MonthEndCommand implements Runnable {
    private static final int BATCH = 8_192;
    private static final int TURNS = 3;
    private static final long STEP_NANOS = 100_000_000;
    private static final double SECOND_NANOS = 1e9;

    @Option(names = "--transfers", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private long transfers = 30_000_000;

    @Option(names = "--accounts", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int accounts = 1_000_000;

    @Option(names = "--seconds", paramLabel = "N", description = "of a turn (${DEFAULT-VALUE})")
    private int seconds = 3;

    @Override
    public void run() {
        try (Scratch scratch = Scratch.make()) {
            Figures figures = new Figures();
            Instant middle;
            double reportSeconds;
            try (Subject node = Subject.startIn(scratch.path());
                    BinaryLoad load = new BinaryLoad(Funded.at(node, accounts), BATCH, 2, 2)) {
                fill(node, load);
                middle = Instant.now();
                fill(node, load);
                reportSeconds = report(node, middle);
                figures.number("rate_beside_ratio", ratioBeside(node, load, middle));
            }
            double replaySeconds = Rebuilt.of(scratch.path().resolve("data"), "--to", middle.toString())
                    .number("seconds");
            figures.number("report_s", reportSeconds)
                    .number("replay_s", replaySeconds)
                    .number("report_to_replay_ratio", reportSeconds / replaySeconds)
                    .jdk()
                    .print(System.out);
        }
    }

    private void fill(Subject node, BinaryLoad load) {
        long end = node.sequence() + transfers / 2;
        while (node.sequence() < end) {
            load.run(RequestRate.MAX, STEP_NANOS);
        }
    }

    /** The seconds that a past trial balance takes. */
    private static double report(Subject node, Instant then) {
        long begin = System.nanoTime();
        String books = node.get("/v1/audit/trial-balance?at_time=" + then);
        if (!books.contains("\"balanced\":true")) {
            throw new BenchException("the trial balance has failed: " + books);
        }
        return (System.nanoTime() - begin) / SECOND_NANOS;
    }

    /** The transfers beside reports that follow each other, as a share of those alone. */
    private double ratioBeside(Subject node, BinaryLoad load, Instant then) {
        long nanos = seconds * (long) SECOND_NANOS;
        long alone = 0;
        long beside = 0;
        for (int turn = 0; turn < TURNS; turn++) {
            alone += load.run(RequestRate.MAX, nanos).accepted();
            long end = System.nanoTime() + nanos;
            CompletableFuture<Void> reports = CompletableFuture.runAsync(() -> {
                while (System.nanoTime() - end < 0) {
                    report(node, then);
                }
            });
            beside += load.run(RequestRate.MAX, nanos).accepted();
            reports.join();
        }
        return (double) beside / alone;
    }
}
