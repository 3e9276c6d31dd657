package io.windlass.server.demo;

import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.imports.payments.Hints;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options for files of transfers. */
final class DemoOptions {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE.csv",
            description =
                    "the columns from,to,amount,currency,id[,time], in any order below a heading")
    Optional<Path> file = Optional.empty();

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

    @Option(
            names = "--sample",
            description = "posts a sample, to the target or else to a temporary node")
    boolean sample;

    @Option(names = "--lines", description = "the size of the sample (${DEFAULT-VALUE})")
    int lines = 100_000;

    @Option(names = "--seed", description = "the same seed makes the same sample (1)")
    long seed = 1;

    @Option(names = "--out", description = "writes the sample to a file and posts nothing")
    Optional<Path> out = Optional.empty();

    void check() throws VerbFailure {
        if (sample && file.isPresent()) {
            throw new VerbFailure(ExitCode.USAGE, "name a FILE.csv or use --sample, not both");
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
