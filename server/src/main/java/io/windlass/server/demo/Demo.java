package io.windlass.server.demo;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.TextTable;
import io.windlass.server.demo.sample.LivingSample;
import io.windlass.server.imports.payments.Hints;
import io.windlass.server.imports.payments.PaymentFormat;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code windlass demo}. */
@Command(
        name = "demo",
        description = {
            "Loads a small sample of all systems into a node, or posts the transfers of a file.",
            "The names of the sample begin with sample-, and its money is the currency SAMPLE.",
            "A second run adds only what is missing. The key needs read, write and operate."
        })
public final class Demo extends Subcommand {
    @Mixin
    private DemoOptions options;

    @Mixin
    private TargetOptions target;

    @Override
    protected void run() throws IOException, InterruptedException {
        options.check();
        if (options.file.isPresent()) {
            if (!Files.isReadable(options.file.get())) {
                throw new IOException("cannot read " + options.file.get());
            }
            post(options.file.get(), target.connect(terminal()));
        } else if (!options.sample) {
            runSample();
        } else if (options.out.isPresent()) {
            Sample.write(options.out.get(), options.seed, options.lines);
            terminal().err().println("wrote " + options.lines + " lines to " + options.out.get());
        } else {
            postGenerated();
        }
    }

    private void runSample() throws IOException {
        NodeApi node = target.connect(terminal());
        LivingSample sample = new LivingSample(node, bar());
        List<LivingSample.Part> parts = options.remove ? sample.remove() : sample.load();
        TextTable table = new TextTable("SYSTEM", "STATE", options.remove ? "STAYS" : "CONTENT");
        JsonArray systems = new JsonArray();
        for (LivingSample.Part part : parts) {
            table.add(part.system(), part.state(), part.detail());
            systems.add(JsonObject.of("system", part.system(), "state", part.state(), "detail", part.detail()));
        }
        String next = options.remove
                ? "The log keeps its events."
                : "See it at " + node.address().resolve("/") + ". --live SECONDS moves it, --remove removes it.";
        print(JsonObject.of("systems", systems), table + "\n\n" + next);
        terminal().out().flush();
        for (LivingSample.Part part : parts) {
            if (part.hasFailed()) {
                throw new IOException(part.system() + ": " + part.detail());
            }
        }
        sample.live(options.liveSeconds);
    }

    private void postGenerated() throws IOException, InterruptedException {
        Path file = Files.createTempFile("windlass-demo", ".csv");
        try {
            Sample.write(file, options.seed, options.lines);
            if (target.isGiven()) {
                post(file, target.connect(terminal()));
                return;
            }
            try (OwnNode node = OwnNode.start()) {
                String started = "started a node of its own at " + node.address();
                terminal().err().println(started + ", for this run only");
                post(file, TargetOptions.connectOpen(terminal(), node.address()));
            }
        } finally {
            Files.delete(file);
        }
    }

    private void post(Path file, NodeApi node) throws IOException, InterruptedException {
        PaymentFormat format = format(file, options.hints());
        get(node, "/health/ready");
        PrintStream err = terminal().err();
        DemoRun run = new DemoRun(node.vertx(), node, err, ProgressBar.hasTerminal());
        DemoRun.Result result = run.run(file, format, options.externals);
        DemoSummary report = new DemoSummary(terminal().out());
        if (!isJson()) {
            report.print(result);
        }
        if (format.hasTimes()) {
            err.println("the times in the file are not kept: payments have that of the ledger");
        }
        JsonObject json = DemoSummary.json(result);
        if (result.isDelivered()) {
            JsonObject books = get(node, "/v1/audit/trial-balance");
            json.put("trial_balance", books);
            if (!isJson()) {
                report.print(books);
            }
        }
        if (isJson()) {
            print(json);
        }
        if (!result.isDelivered()) {
            throw new IOException(
                    "not every line got an answer; run it again, what was posted is not" + " posted twice");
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

    private static JsonObject get(NodeApi node, String path) throws IOException {
        NodeApi.Response response = node.fetch(path);
        if (response.status() != 200) {
            throw new IOException(node.address() + path + ": " + response.detail());
        }
        return response.json();
    }
}
