package io.windlass.server.demo;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.payments.Hints;
import io.windlass.server.imports.payments.PaymentFormat;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.process.CommandNames;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.ParameterException;

/**
 * The program of {@code scripts/demo}.
 *
 * <p>Exit codes: 0 when every line got its answer, 1 otherwise, 2 for invalid arguments.
 */
public final class Demo {
    private static final int UNDELIVERED = 1;
    private static final int WRONG_ARGUMENTS = 2;
    private static final String TERMINAL = "windlass.terminal";

    private final PrintStream out;
    private final PrintStream err;

    Demo(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Runs the program and exits the process. */
    public static void main(String[] arguments) {
        System.exit(new Demo(System.out, System.err).run(List.of(arguments)));
    }

    /** Runs and returns the exit code. */
    int run(List<String> arguments) {
        if (arguments.contains("--help")) {
            new DemoOptions().parser().usage(out);
            return 0;
        }
        try {
            return run(DemoOptions.of(arguments));
        } catch (ParameterException e) {
            err.println(e.getMessage());
            e.getCommandLine().usage(err);
            return WRONG_ARGUMENTS;
        } catch (IOException e) {
            err.println("demo: " + e.getMessage());
            return UNDELIVERED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return UNDELIVERED;
        }
    }

    private int run(DemoOptions options) throws IOException, InterruptedException {
        if (options.out.isPresent() && options.sample) {
            Sample.write(options.out.get(), options.seed, options.lines);
            err.println("wrote " + options.lines + " lines to " + options.out.get());
            return 0;
        }
        if (!options.sample) {
            Path file = options.file.orElseThrow();
            if (!Files.isReadable(file)) {
                throw new IOException("cannot read " + file);
            }
            return post(options, file, options.target().orElse(usualNode()));
        }
        Path file = Files.createTempFile("windlass-demo", ".csv");
        try {
            Sample.write(file, options.seed, options.lines);
            return options.target().isPresent()
                    ? post(options, file, options.target().get())
                    : postToOwnNode(options, file);
        } finally {
            Files.delete(file);
        }
    }

    private int postToOwnNode(DemoOptions options, Path file)
            throws IOException, InterruptedException {
        try (OwnNode node = OwnNode.start()) {
            err.println("started a node of its own at " + node.address() + ", for this run only");
            options.key = "";
            return post(options, file, node.address());
        }
    }

    private int post(DemoOptions options, Path file, URI address)
            throws IOException, InterruptedException {
        PaymentFormat format = format(file, options.hints());
        Vertx vertx = Vertx.vertx();
        try {
            NodeApi node = new NodeApi(vertx, address, options.key, options.authority);
            get(node, address, "/health/ready");
            boolean terminal = Boolean.getBoolean(TERMINAL);
            DemoRun run = new DemoRun(vertx, node, err, terminal);
            DemoRun.Result result = run.run(file, format, options.externals);
            DemoSummary report = new DemoSummary(out);
            report.print(result);
            if (format.hasTimes()) {
                err.println("the times in the file are not kept: payments have that of the ledger");
            }
            if (result.isDelivered()) {
                report.print(get(node, address, "/v1/audit/trial-balance"));
                return 0;
            }
            err.println(
                    "demo: not every line got an answer; run it again, what was posted is not"
                            + " posted twice");
            return UNDELIVERED;
        } finally {
            vertx.close();
        }
    }

    /** Detects the format, so that any ambiguity is reported before the first payment is posted. */
    private static PaymentFormat format(Path file, Hints hints) throws IOException {
        try {
            return PaymentFormat.of(file, hints);
        } catch (UnclearFileException e) {
            throw new IOException(e.getMessage() + ". Nothing was posted.", e);
        }
    }

    private static URI usualNode() {
        String port = System.getenv().getOrDefault("WINDLASS_HTTP_PORT", "8080");
        return URI.create("http://127.0.0.1:" + port);
    }

    private static JsonObject get(NodeApi node, URI address, String path) throws IOException {
        NodeApi.Response response;
        try {
            response = node.exchange("GET", path, NodeApi.JSON, Buffer.buffer());
        } catch (IOException e) {
            if (!(e.getCause() instanceof ConnectException)) {
                throw e;
            }
            throw new IOException(
                    "nothing listens at "
                            + address
                            + CommandNames.in("; start a node with scripts/run first"),
                    e);
        }
        if (response.status() != 200) {
            throw new IOException(address + path + " says " + response.body());
        }
        return response.json();
    }
}
