package io.windlass.server.imports;

import io.vertx.core.Vertx;
import io.windlass.server.imports.places.BusinessImport;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.process.CommandNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The program of {@code scripts/import}. Exit codes: 0 everything was imported, 1 some or all of it
 * was not, 2 invalid options.
 */
@Command(
        name = "scripts/import",
        description = {
            "Imports a file into a node; a second import of it changes nothing.",
            "Money: a journal of hledger or ledger, or CSV as banks export it.",
            "Businesses: CSV with a heading, GeoJSON, or a JSON object in each line."
        },
        mixinStandardHelpOptions = true)
public final class Import implements Callable<Integer> {

    private static final String USUAL_PORT = "8080";

    @Parameters(paramLabel = "FILE")
    private Path file;

    @Option(
            names = "--target",
            paramLabel = "host:port",
            description = "the node (127.0.0.1:8080, or WINDLASS_HTTP_PORT)")
    private String target =
            "127.0.0.1:" + System.getenv().getOrDefault("WINDLASS_HTTP_PORT", USUAL_PORT);

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "an API key: write, and for money also read and operate (WINDLASS_KEY)")
    private String key = System.getenv().getOrDefault("WINDLASS_KEY", "");

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "of the file's text, if it is neither UTF-8 nor UTF-16")
    private Optional<Charset> encoding = Optional.empty();

    @Mixin private BankOptions bank;

    private Import() {}

    /** Runs the program and exits the process. */
    public static void main(String[] arguments) {
        CommandLine line = new CommandLine(new Import()).setCaseInsensitiveEnumValuesAllowed(true);
        line.setCommandName(CommandNames.in(line.getCommandName()));
        line.setExecutionExceptionHandler(
                (problem, command, parsed) -> {
                    Throwable cause =
                            problem instanceof UncheckedIOException ? problem.getCause() : problem;
                    if (!(cause instanceof IOException)) {
                        throw problem;
                    }
                    System.err.println(line.getCommandName() + ": " + cause.getMessage());
                    return 1;
                });
        System.exit(line.execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
        URI address = URI.create(target.contains("://") ? target : "http://" + target);
        NodeApi node = new NodeApi(Vertx.vertx(), address, key);
        Charset charset = encoding.isPresent() ? encoding.get() : FileEncoding.of(file);
        Optional<List<ImportedTransfer>> bookings = bookings(file, charset, bank);
        boolean isWhole =
                bookings.isPresent()
                        ? new BookImport(node).run(bookings.get(), System.out, System.err)
                        : new BusinessImport().run(file, Optional.of(charset), node);
        return isWhole ? 0 : 1;
    }

    /** The bookings of a journal or a bank's table; empty for any other file. */
    static Optional<List<ImportedTransfer>> bookings(
            Path file, Charset charset, BankOptions options) throws IOException {
        if (Journal.isOne(file, charset)) {
            return Optional.of(Journal.read(file, charset, options));
        }
        return BankFile.read(file, charset, options);
    }
}
