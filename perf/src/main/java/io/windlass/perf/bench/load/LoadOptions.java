package io.windlass.perf.bench.load;

import picocli.CommandLine.Option;

/** The options that every load takes. */
public final class LoadOptions {
    @Option(names = "--connections", paramLabel = "N", description = "connections (${DEFAULT-VALUE})")
    public int connections = 64;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "requests in flight on each, pipelined (${DEFAULT-VALUE})")
    public int inFlight = 1;

    @Option(
            names = "--rate",
            paramLabel = "N|max",
            description = "transfers a second, sent when due whether or not earlier ones are answered;"
                    + " max: the next when the last is answered (${DEFAULT-VALUE})")
    public String rate = "max";

    @Option(names = "--seconds", paramLabel = "N", description = "measured time (${DEFAULT-VALUE})")
    public int seconds = 10;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds of the same load before it (${DEFAULT-VALUE})")
    public int warmup = 8;

    @Option(
            names = "--seen",
            paramLabel = "N",
            description = "and the same load goes on before it until so many were accepted" + " (${DEFAULT-VALUE})")
    public long seen;

    @Option(
            names = "--warmup-max",
            paramLabel = "N",
            description = "and up to so many seconds more, until the compilers take under 5%% (${DEFAULT-VALUE})")
    public int warmupMax;

    /** Whether requests follow a fixed rate. */
    public boolean isPaced() {
        return !rate.equals("max");
    }
}
