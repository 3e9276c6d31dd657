package io.windlass.server.demo;

import io.windlass.server.imports.payments.Hints;
import io.windlass.server.process.CommandNames;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The options of the command line. */
@Command(
        name = "scripts/demo",
        description = "Posts the transfers of a CSV file, or a generated sample, to a node.",
        sortOptions = false)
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
            names = "--target",
            paramLabel = "host:port",
            description = "the node (127.0.0.1:8080, or WINDLASS_HTTP_PORT)")
    private Optional<String> target = Optional.empty();

    @Option(names = "--key", description = "an API key: read, write and operate (WINDLASS_KEY)")
    String key = System.getenv().getOrDefault("WINDLASS_KEY", "");

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "the PEM file that verifies a target with https://")
    Optional<Path> authority = Optional.empty();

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

    /** The parser, which also prints the usage. */
    CommandLine parser() {
        CommandLine parser =
                new CommandLine(this).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        return parser.setCommandName(CommandNames.in(parser.getCommandName()));
    }

    /** Reads a command line; throws {@link ParameterException} if it is invalid. */
    static DemoOptions of(List<String> arguments) {
        DemoOptions options = new DemoOptions();
        CommandLine parser = options.parser();
        parser.parseArgs(arguments.toArray(String[]::new));
        if (options.sample == options.file.isPresent()) {
            throw new ParameterException(parser, "name a FILE.csv, or use --sample");
        }
        if (options.lines < 1) {
            throw new ParameterException(parser, "--lines is at least 1");
        }
        if (options.decimal.filter(mark -> mark != '.' && mark != ',').isPresent()) {
            throw new ParameterException(parser, "--decimal is . or ,");
        }
        if (options.target()
                .filter(node -> node.getHost() == null || node.getPort() < 0)
                .isPresent()) {
            throw new ParameterException(parser, "--target is host:port");
        }
        return options;
    }

    Hints hints() {
        return new Hints(encoding, decimal);
    }

    Optional<URI> target() {
        return target.map(text -> URI.create(text.contains("://") ? text : "http://" + text));
    }
}
