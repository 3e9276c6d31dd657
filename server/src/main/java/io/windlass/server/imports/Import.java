package io.windlass.server.imports;

import io.vertx.core.Vertx;
import io.windlass.server.imports.places.BusinessImport;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.process.CommandNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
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
            "Money: a journal of hledger or ledger, camt.053, OFX, MT940, or CSV as banks,",
            "PayPal, Stripe and Wise export it.",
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
            names = "--cacert",
            paramLabel = "FILE",
            description = "the PEM file that verifies a target with https://")
    private Optional<Path> authority = Optional.empty();

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "of the file's text, if it is not UTF-8, UTF-16 or Windows-1252")
    private Optional<Charset> encoding = Optional.empty();

    @Option(
            names = "--dry-run",
            description = "show how a file of money is understood, and book nothing")
    private boolean isDry;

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
        Optional<Book> book = BookFile.read(file, encoding, bank);
        if (isDry) {
            book.orElseThrow(
                            () ->
                                    new IOException(
                                            "the file has businesses, and --dry-run is for money"))
                    .print(System.out);
            return 0;
        }
        URI address = URI.create(target.contains("://") ? target : "http://" + target);
        NodeApi node = new NodeApi(Vertx.vertx(), address, key, authority);
        boolean isWhole =
                book.isPresent()
                        ? new BookImport(node).run(book.get().transfers(), System.out, System.err)
                        : new BusinessImport().run(file, encoding, node);
        return isWhole ? 0 : 1;
    }
}
