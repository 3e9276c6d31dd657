package io.windlass.perf.bench;

import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.ScoreLoad;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench scores}. */
@Command(
        name = "scores",
        description = "Changes of scores on one leaderboard by the binary protocol.",
        mixinStandardHelpOptions = true)
final class ScoresCommand implements Runnable {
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
    public void run() {
        // Every member has a score before the measurement begins.
        load.seen = Math.max(load.seen, members);
        target.measure(this::measure);
    }

    private Figures measure(Subject subject) {
        subject.send("POST", "/v1/leaderboards", "{\"id\":\"" + BOARD + "\"}");
        try (ScoreLoad line = new ScoreLoad(subject, load, BOARD, members, batch)) {
            Stretch stretch = Stretch.run(line, load, batch, subject);
            Figures figures =
                    stretch.figures("updates_per_s").number("batch", batch).number("members", members);
            subject.addMemoryTo(figures);
            return figures;
        }
    }
}
