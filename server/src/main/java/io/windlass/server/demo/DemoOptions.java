package io.windlass.server.demo;

import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.imports.payments.Hints;
import java.nio.charset.Charset;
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
            description = "the columns from,to,amount,currency,id[,time], in any order below a heading")
    Optional<Path> file = Optional.empty();

    @Option(names = "--live", paramLabel = "SECONDS", description = "keeps the sample moving for this long")
    int liveSeconds;

    @Option(names = "--remove", description = "removes the sample, and lists what has to stay")
    boolean remove;

    @Option(names = "--encoding", description = "of the file, if it is neither UTF-8 nor UTF-16")
    private Optional<Charset> encoding = Optional.empty();

    @Option(names = "--decimal", description = ". or , if the amounts do not tell what 1.250 means")
    private Optional<Character> decimal = Optional.empty();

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

    void check() throws VerbFailure {
        if (Stream.of(sample, file.isPresent(), remove, liveSeconds != 0)
                        .filter(is -> is)
                        .count()
                > 1) {
            throw new VerbFailure(ExitCode.USAGE, "use only one of FILE.csv, --sample, --live and --remove");
        }
        if (!sample
                && file.isEmpty()
                && (out.isPresent()
                        || encoding.isPresent()
                        || decimal.isPresent()
                        || !externals.isEmpty()
                        || lines != LINES
                        || seed != 1)) {
            throw new VerbFailure(ExitCode.USAGE, "name a FILE.csv, or use --sample");
        }
        if (liveSeconds < 0) {
            throw new VerbFailure(ExitCode.USAGE, "--live is a number of seconds");
        }
        if (lines < 1) {
            throw new VerbFailure(ExitCode.USAGE, "--lines is at least 1");
        }
        if (decimal.filter(mark -> mark != '.' && mark != ',').isPresent()) {
            throw new VerbFailure(ExitCode.USAGE, "--decimal is . or ,");
        }
    }

    Hints hints() {
        return new Hints(encoding, decimal);
    }
}
