package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The node that a command measures. */
public final class TargetOption {
    @Option(
            names = "--target",
            paramLabel = "host:port",
            description = "a running server; without it one is started and stopped. The processor time and the"
                    + " meters of further nodes, after commas, count too")
    private String target = "";

    /** Measures the node, prints the figures and returns the exit code. */
    public int measure(BiFunction<Vertx, Subject, Figures> measurement, String... settings) {
        return measure(measurement, () -> Subject.at("", settings));
    }

    /** Measures the target, or without one the server that {@code own} starts. */
    public int measure(BiFunction<Vertx, Subject, Figures> measurement, Supplier<Subject> own) {
        return measure(measurement, own, new TargetCredentials());
    }

    /** The same for a target that may need a key or TLS. */
    public int measure(
            BiFunction<Vertx, Subject, Figures> measurement, Supplier<Subject> own, TargetCredentials credentials) {
        if (target.isEmpty() && (credentials.hasKey() || credentials.hasTls())) {
            throw new BenchException("--key and --cacert need a --target");
        }
        Vertx vertx = Generator.vertx();
        try (Subject subject = target.isEmpty() ? own.get() : Subject.running(target, credentials)) {
            measurement.apply(vertx, subject).print(System.out);
        } finally {
            Waits.on(vertx.close());
        }
        return 0;
    }
}
