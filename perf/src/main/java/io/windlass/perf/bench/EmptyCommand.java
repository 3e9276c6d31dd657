package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code scripts/bench empty}. */
@Command(
        name = "empty",
        description = "The yardstick: the same POST, read and parsed by the same Vert.x, no more.",
        mixinStandardHelpOptions = true)
final class EmptyCommand implements Runnable {
    private static final int ACCOUNTS = 10_000;

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Override
    public void run() {
        target.measure(this::measure, Subject::ofEmptyServer);
    }

    private Figures measure(Subject subject) {
        JsonTransfers transfers = new JsonTransfers(BenchAccounts.unopened(ACCOUNTS));
        Script script = NumberedScript.transfers(transfers::next);
        try (Load line = Load.connect(subject, load.connections, load.inFlight)) {
            Stretch stretch = Stretch.run((pace, nanos) -> line.run(script, pace, nanos), load, 1, subject);
            return stretch.figures("requests_per_s");
        }
    }
}
