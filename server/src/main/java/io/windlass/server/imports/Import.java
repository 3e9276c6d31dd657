package io.windlass.server.imports;

import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.imports.places.BusinessImport;
import io.windlass.server.imports.places.BusinessOptions;
import io.windlass.server.imports.prometheus.MoveReport;
import io.windlass.server.imports.prometheus.PrometheusMove;
import io.windlass.server.imports.prometheus.PrometheusOptions;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code windlass import}. */
@Command(
        name = "import",
        description = {
            "Imports a file into a node; a second import of it changes nothing.",
            "Money: a journal of hledger or ledger, camt.053, OFX, MT940, or CSV as banks,",
            "PayPal, Stripe and Wise export it. A row that was refused earlier is tried again.",
            "A transfer keeps the bank's balance after it as bank_balance in its metadata. OFX has",
            "balances if its LEDGERBAL is not zero, and not dated after DTEND. A journal's assertions",
            "are checked against its own entries; a posting with another date than its entry is refused.",
            "Businesses: CSV with a heading, GeoJSON, JSON, or XML of OpenStreetMap. Exact",
            "repetitions and nameless elements of OpenStreetMap are skipped. The parts of an address",
            "are joined in the order of its country.",
            "Metrics: prometheus.yml, alertmanager.yml and the URL of a Prometheus, whose",
            "history is copied; any of the three.",
            "The key needs write, and for money and metrics also read and operate."
        })
public final class Import extends Subcommand {

    @Parameters(paramLabel = "FILE|URL", arity = "1..*")
    private List<String> sources;

    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Option(names = "--dry-run", description = "show how a file is understood, and import nothing")
    private boolean isDry;

    @Option(
            names = "--external",
            split = ",",
            paramLabel = "ID",
            description = "the new accounts of a table with from and to that may go below zero, or all")
    private Set<String> externals = new HashSet<>();

    @Mixin
    private BankOptions bank;

    @Mixin
    private BusinessOptions businesses;

    @Mixin
    private PrometheusOptions prometheus;

    @Override
    protected void run() throws IOException, InterruptedException {
        boolean isMove = sources.stream().anyMatch(PrometheusMove::isSource);
        for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
            String name = given.longestName();
            boolean isForFile = has("bank", name) || has("businesses", name) || name.matches("--dry-run|--external");
            if (isMove ? isForFile : has("prometheus", name)) {
                throw usage(name + " is " + (isMove ? "not" : "only") + " for Prometheus");
            }
        }
        if (isMove) {
            move();
        } else if (sources.size() > 1) {
            throw usage("import one file of money or businesses at a time");
        } else {
            importFile(Path.of(sources.get(0)));
        }
    }

    private boolean has(String mixin, String option) {
        return spec.mixins().get(mixin).findOption(option) != null;
    }

    private void move() throws IOException, InterruptedException {
        MoveReport report = new MoveReport(this::print, terminal().err());
        new PrometheusMove(sources, prometheus).run(target.connect(terminal()), report, bar());
        if (!report.isWhole()) {
            throw new IOException("a part was not imported, see above");
        }
    }

    private void importFile(Path file) throws IOException {

        if (isDry && isJson()) {
            throw usage("--dry-run prints for people: leave out --json");
        }
        Optional<Book> book = businesses.areGiven() && Files.isRegularFile(file)
                ? Optional.empty()
                : BookFile.read(file, bank, false);
        if (isDry && book.isPresent()) {
            book.get().print(terminal().out());
            return;
        }
        Optional<NodeApi> node = isDry ? Optional.empty() : Optional.of(target.connect(terminal()));
        PrintStream err = terminal().err();
        boolean isWhole = book.isPresent()
                ? new BookImport(node.orElseThrow(), bank, externals, bar(), err).run(book.get(), this::print)
                : new BusinessImport(node, this::print, err).run(file, bank.encoding, businesses);
        if (!isWhole) {
            throw new IOException(
                    (book.isPresent() ? "the node" : "the import") + " refused a part of " + file + ", see above");
        }
    }
}
