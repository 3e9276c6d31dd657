package io.windlass.perf.bench.load;

import java.util.function.Function;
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

    /** Measures the node and prints the figures. */
    public void measure(Function<Subject, Figures> measurement, String... settings) {
        measure(measurement, () -> Subject.start(settings));
    }

    /** Measures the target, or without one the server that {@code own} starts. */
    public void measure(Function<Subject, Figures> measurement, Supplier<Subject> own) {
        measure(measurement, own, new TargetCredentials());
    }

    /** The same for a target that may need a key or TLS. */
    public void measure(Function<Subject, Figures> measurement, Supplier<Subject> own, TargetCredentials credentials) {
        if (target.isEmpty() && (credentials.hasKey() || credentials.hasTls())) {
            throw new BenchException("--key and --cacert need a --target");
        }
        try (Subject subject = target.isEmpty() ? own.get() : Subject.running(target, credentials)) {
            measurement.apply(subject).print(System.out);
        }
    }
}
