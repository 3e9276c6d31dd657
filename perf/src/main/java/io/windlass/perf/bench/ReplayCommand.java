package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BatchScript;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.OwnProcess;
import io.windlass.perf.bench.load.Rebuilt;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench replay}. */
@Command(
        name = "replay",
        description = {
            "Restarts a node over what it wrote, and tells how fast that was read.",
            "Then scripts/replay rebuilds the same state; its figures begin with rebuilt_."
        },
        mixinStandardHelpOptions = true)
final class ReplayCommand implements Runnable {
    private static final Pattern REPLAYED =
            Pattern.compile("partition 1 replayed (\\d+) frames with (\\d+) events in ([0-9.]+) s");
    private static final String[] NO_SNAPSHOT = {"snapshot.events=1000000000000", "snapshot.bytes=1000000000000"};
    private static final String[] SNAPSHOT = {"snapshot.events=1", NO_SNAPSHOT[1]};
    private static final String SNAPSHOT_MADE = "made a snapshot";
    private static final long LOOK_NANOS = 50_000_000;
    private static final int CONNECTIONS = 16;
    private static final int BATCH = 1_000;
    private static final double MILLIS = 1e6;

    @Option(names = "--transfers", paramLabel = "N", description = "transfers in the log (${DEFAULT-VALUE})")
    private long transfers = 5_000_000;

    @Option(names = "--accounts", paramLabel = "N", description = "accounts they are between (${DEFAULT-VALUE})")
    private int accounts = 10_000;

    @Option(names = "--snapshot", description = "start from a snapshot of it all instead of reading the events")
    private boolean snapshot;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "an existing one, which keeps the log for further calls; no rebuilt_")
    private Optional<Path> directory = Optional.empty();

    @Override
    public void run() {
        try (Scratch scratch = Scratch.make()) {
            Path place = directory.orElse(scratch.path());
            if (!Files.exists(place.resolve("data"))) {
                write(place);
                if (snapshot) {
                    makeSnapshot(place);
                }
            }
            long begin = System.nanoTime();
            Figures figures;
            try (OwnProcess again = OwnProcess.node(place, List.of(), NO_SNAPSHOT)) {
                double readyMillis = (System.nanoTime() - begin) / MILLIS;
                figures = figures(again.log(), readyMillis);
            }
            if (directory.isEmpty()) {
                Rebuilt.of(place.resolve("data")).addTo(figures);
            }
            figures.print(System.out);
        }
    }

    private void write(Path place) {
        try (Subject node = Subject.startIn(place, NO_SNAPSHOT)) {
            JsonTransfers source = Funded.at(node, accounts).transfers();
            try (Load load = Load.connect(node, CONNECTIONS, 1)) {
                if (load.all(new BatchScript((out, number) -> source.write(out), BATCH, transfers))
                                .accepted()
                        != transfers) {
                    throw new BenchException("not all transfers were accepted");
                }
            }
        }
    }

    private static void makeSnapshot(Path place) {
        try (OwnProcess node = OwnProcess.node(place, List.of(), SNAPSHOT)) {
            while (!node.log().contains(SNAPSHOT_MADE)) {
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
    }

    private static Figures figures(String log, double readyMillis) {
        long frames = 0;
        long events = 0;
        double seconds = 0;
        Matcher line = REPLAYED.matcher(log);
        while (line.find()) {
            frames = Long.parseLong(line.group(1));
            events = Long.parseLong(line.group(2));
            seconds = Double.parseDouble(line.group(3));
        }
        return new Figures()
                .number("events_per_s", events / Math.max(1e-3, seconds))
                .number("events", events)
                .number("frames", frames)
                .number("replay_s", seconds)
                .number("ready_ms", readyMillis)
                .jdk();
    }
}
