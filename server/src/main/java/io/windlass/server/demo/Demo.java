package io.windlass.server.demo;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.TextTable;
import io.windlass.server.demo.sample.LivingSample;
import io.windlass.server.imports.BankOptions;
import io.windlass.server.imports.Book;
import io.windlass.server.imports.BookFile;
import io.windlass.server.imports.BookImport;
import io.windlass.server.imports.ImportedTransfer;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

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

    @Mixin
    private BankOptions bank;

    @Spec
    private CommandSpec spec;

    @Override
    protected void run() throws IOException, InterruptedException {
        options.check(spec.commandLine().getParseResult().matchedOptions().stream()
                .anyMatch(given -> spec.mixins().get("bank").findOption(given.longestName()) != null));
        if (options.file.isPresent()) {
            postFile(options.file.get());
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

    private void postFile(Path file) throws IOException, InterruptedException {
        Book book = BookFile.read(file, bank, true)
                .orElseThrow(() -> new IOException("the file has businesses; use windlass import"));
        NodeApi node = target.connect(terminal());
        if (book.kind() == Book.Kind.PAYMENTS) {
            book.skipped().forEach(terminal().err()::println);
            post(book.transfers(), node);
        } else if (book.kind() != Book.Kind.LEDGER && !options.externals.isEmpty()) {
            throw usage("--external needs the columns from,to,amount,currency,id");
        } else if (!new BookImport(
                        node, bank, options.externals, bar(), terminal().err())
                .run(book, this::print)) {
            throw new IOException("the node refused a part of " + file + ", see above");
        }
    }

    private void postGenerated() throws IOException, InterruptedException {
        Iterable<ImportedTransfer> transfers = () -> Stream.generate(new Sample(options.seed, options.lines)::next)
                .limit(options.lines)
                .iterator();
        if (target.isGiven()) {
            post(transfers, target.connect(terminal()));
            return;
        }
        try (OwnNode node = OwnNode.start()) {
            terminal().err().println("started a node of its own at " + node.address() + ", for this run only");
            post(transfers, TargetOptions.connectOpen(terminal(), node.address()));
        }
    }

    private void post(Iterable<ImportedTransfer> transfers, NodeApi node) throws IOException, InterruptedException {
        get(node, "/health/ready");
        PrintStream err = terminal().err();
        DemoRun run = new DemoRun(node.vertx(), node, err, ProgressBar.hasTerminal());
        DemoRun.Result result = run.run(transfers, options.externals);
        DemoSummary report = new DemoSummary(terminal().out());
        if (!isJson()) {
            report.print(result);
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

    private static JsonObject get(NodeApi node, String path) throws IOException {
        NodeApi.Response response = node.fetch(path);
        if (response.status() != 200) {
            throw new IOException(node.address() + path + ": " + response.detail());
        }
        return response.json();
    }
}
