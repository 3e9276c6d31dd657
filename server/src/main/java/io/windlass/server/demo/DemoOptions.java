package io.windlass.server.demo;

import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the demo. */
final class DemoOptions {
    private static final int LINES = 100_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE.csv",
            description = "the columns from,to,amount,currency,id[,time], or any file of money that import reads")
    Optional<Path> file = Optional.empty();

    @Option(names = "--live", paramLabel = "SECONDS", description = "keeps the sample moving for this long")
    int liveSeconds;

    @Option(names = "--remove", description = "removes the sample, and lists what has to stay")
    boolean remove;

    @Option(
            names = "--external",
            split = ",",
            paramLabel = "ID",
            description = "accounts that may go below zero; by default the first payer")
    Set<String> externals = new LinkedHashSet<>();

    @Option(names = "--sample", description = "posts generated transfers, to --target or else to a temporary node")
    boolean sample;

    @Option(names = "--lines", description = "the number of generated transfers (${DEFAULT-VALUE})")
    int lines = LINES;

    @Option(names = "--seed", description = "the same seed generates the same transfers (1)")
    long seed = 1;

    @Option(names = "--out", description = "writes the generated transfers to a file and posts nothing")
    Optional<Path> out = Optional.empty();

    void check(boolean describesFile) throws VerbFailure {
        if (Stream.of(sample, file.isPresent(), remove, liveSeconds != 0)
                        .filter(is -> is)
                        .count()
                > 1) {
            throw new VerbFailure(ExitCode.USAGE, "use only one of FILE.csv, --sample, --live and --remove");
        }
        if (!sample
                && file.isEmpty()
                && (out.isPresent() || describesFile || !externals.isEmpty() || lines != LINES || seed != 1)) {
            throw new VerbFailure(ExitCode.USAGE, "name a FILE.csv, or use --sample");
        }
        if (liveSeconds < 0) {
            throw new VerbFailure(ExitCode.USAGE, "--live is a number of seconds");
        }
        if (lines < 1) {
            throw new VerbFailure(ExitCode.USAGE, "--lines is at least 1");
        }
    }
}
