package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import java.util.function.BiFunction;
import picocli.CommandLine.Option;

/** The node that a command measures. */
public final class TargetOption {
    @Option(
            names = "--target",
            paramLabel = "host:port",
            description = "a running node; without it one is started and stopped")
    private String target = "";

    /** Measures the node, prints the figures and returns the exit code. */
    public int measure(BiFunction<Vertx, Subject, Figures> measurement, String... settings) {
        Vertx vertx = Generator.vertx();
        try (Subject subject = Subject.at(target, settings)) {
            measurement.apply(vertx, subject).print(System.out);
        } finally {
            Waits.on(vertx.close());
        }
        return 0;
    }
}
