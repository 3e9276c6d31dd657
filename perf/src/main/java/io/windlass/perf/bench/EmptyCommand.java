package io.windlass.perf.bench;

import io.vertx.core.Vertx;
import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.SingleScript;
import io.windlass.perf.bench.load.Skew;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code scripts/bench empty}. */
@Command(
        name = "empty",
        description = "The yardstick: the same POST, read and parsed by the same Vert.x, no more.",
        mixinStandardHelpOptions = true)
final class EmptyCommand implements Callable<Integer> {
    private static final int ACCOUNTS = 10_000;

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Override
    public Integer call() {
        return target.measure(this::measure, Subject::ofEmptyServer);
    }

    private Figures measure(Vertx vertx, Subject subject) {
        JsonTransfers transfers = new JsonTransfers(new BenchAccounts("00000000", ACCOUNTS, 1), Skew.UNIFORM);
        Script script = new SingleScript(number -> transfers.next(), Long.MAX_VALUE);
        try (Load line = Load.connect(vertx, subject.address(), load.connections, load.inFlight)) {
            Stretch stretch = Stretch.run((pace, nanos) -> line.run(script, pace, nanos), load, 1, subject::cpuSeconds);
            Figures figures = new Figures();
            stretch.addTo(figures, "requests_per_s");
            stretch.addCostTo(figures);
            return figures.text("jdk", Runtime.version().toString());
        }
    }
}
