package io.windlass.perf.bench;

import io.vertx.core.Vertx;
import io.windlass.perf.bench.load.Asker;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.ScoreLoad;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench scores}. */
@Command(
        name = "scores",
        description = "Changes of scores on one leaderboard by the binary protocol.",
        mixinStandardHelpOptions = true)
final class ScoresCommand implements Callable<Integer> {
    private static final String BOARD = "race";

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Option(names = "--batch", paramLabel = "N", description = "in a frame (${DEFAULT-VALUE})")
    private int batch = 8_192;

    @Option(names = "--members", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int members = 1_000_000;

    @Override
    public Integer call() {
        // Every member has a score before the measurement begins.
        load.seen = Math.max(load.seen, members);
        return target.measure(this::measure);
    }

    private Figures measure(Vertx vertx, Subject subject) {
        URI leaderboards = URI.create("http://" + subject.address() + "/v1/leaderboards");
        new Asker().accepted("POST", List.of(leaderboards), "{\"id\":\"" + BOARD + "\"}");
        try (ScoreLoad line = new ScoreLoad(vertx, members, batch)) {
            line.connect(subject.binary(), load.connections, load.inFlight, BOARD);
            Stretch stretch = Stretch.run(line::run, load, batch, subject::cpuSeconds);
            Figures figures = new Figures();
            stretch.addTo(figures, "updates_per_s");
            stretch.addCostTo(figures);
            figures.text("jdk", Runtime.version().toString())
                    .number("batch", batch)
                    .number("members", members);
            subject.addMemoryTo(figures);
            return figures;
        }
    }
}
