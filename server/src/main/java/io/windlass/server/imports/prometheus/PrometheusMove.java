package io.windlass.server.imports.prometheus;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Imports any of a {@code prometheus.yml}, an {@code alertmanager.yml} and a history.
 *
 * <p>The order leaves no gap and no false alert: routes, the history, the scrape jobs, the history
 * of the meantime, and then the rules. A sample notes when the node began to scrape. The history
 * ends there, also in a later run, because both have samples of their own from then on.
 */
public final class PrometheusMove {
    private static final String CUTOVER = "windlass_import_cutover_timestamp_seconds";
    private static final String CUTOVER_SAMPLE = """
            {"resourceMetrics":[{"scopeMetrics":[{"metrics":[{"name":"%s","gauge":
            {"dataPoints":[{"timeUnixNano":"%s000000","asDouble":%se-3}]}}]}]}]}""";

    /** Prometheus stores the samples of a scrape at its end, with the time of its start. */
    private static final long SCRAPE_MILLIS = 120_000;

    private static final double MILLIS = 1_000;

    private final PrometheusOptions options;
    private final Optional<String> address;
    private final Optional<ConfigFile> prometheus;
    private final Optional<ConfigFile> alertmanager;

    /** Reads the files among the sources. */
    public PrometheusMove(List<String> sources, PrometheusOptions options) throws IOException {
        this.options = options;
        List<ConfigFile> files = new ArrayList<>();
        for (String source : sources) {
            if (!isAddress(source)) {
                files.add(ConfigFile.read(Path.of(source)));
            }
        }
        this.address = one(sources.stream().filter(PrometheusMove::isAddress).toList());
        this.prometheus =
                one(files.stream().filter(file -> !file.isOfAlertmanager()).toList());
        this.alertmanager =
                one(files.stream().filter(ConfigFile::isOfAlertmanager).toList());
        if (address.isEmpty() && options.hasOneForHistory()) {
            throw new VerbFailure(ExitCode.USAGE, "options for history need the URL of Prometheus");
        }
        if (options.fromMillis.orElse(0L) > options.toMillis.orElse(Long.MAX_VALUE)) {
            throw new VerbFailure(ExitCode.USAGE, "--from is later than --to");
        }
    }

    /** Whether an argument of the verb is one for a move. */
    public static boolean isSource(String source) {
        return isAddress(source) || source.matches("(?i).*\\.ya?ml");
    }

    private static boolean isAddress(String source) {
        return source.matches("https?://.*");
    }

    private static <T> Optional<T> one(List<T> all) throws VerbFailure {
        if (all.size() > 1) {
            throw new VerbFailure(ExitCode.USAGE, "give at most one prometheus.yml, one alertmanager.yml and one URL");
        }
        return all.stream().findFirst();
    }

    /** Does the move. */
    public void run(NodeApi api, MoveReport report, ProgressBar bar) throws IOException, InterruptedException {
        PatientNode node = new PatientNode(api);
        Optional<HistoryCopy> history = history(node, report);
        ConfigUpload upload = new ConfigUpload(node, report, options);
        Map<String, Path> rules =
                prometheus.isEmpty() ? Map.of() : upload.prepare(prometheus.get(), alertmanager.isPresent());
        if (alertmanager.isPresent()) {
            upload.alertmanager(alertmanager.get());
        }
        boolean isScraping =
                !PatientNode.isRefusal(node.send("GET", ConfigUpload.PROMETHEUS, NodeApi.JSON, Buffer.buffer()));
        if (history.isPresent() && (isScraping || prometheus.isPresent())) {
            history.get().continueInScrapes();
        }
        Optional<Long> end =
                options.toMillis.isEmpty() && isScraping && history.isPresent() ? cutover(node) : options.toMillis;
        long settled = end.orElse(System.currentTimeMillis() - SCRAPE_MILLIS);
        long from = options.fromMillis.orElse(0L);
        if (history.isPresent()) {
            from = Math.max(from, history.get().oldestMillis(settled));
            history.get().copy(from, settled, Optional.of(bar));
        }
        long now = System.currentTimeMillis();
        if (prometheus.isPresent()) {
            upload.prometheus(prometheus.get());
            if (!isScraping) {
                noteCutover(node, now);
            }
        }
        if (history.isPresent()) {
            long to = end.orElse(now);
            history.get().copy(Math.max(from, settled + 1), to, Optional.empty());
            report.result(new JsonObject()
                    .put("samples", history.get().samples())
                    .put("from", Instant.ofEpochMilli(from).toString())
                    .put("to", Instant.ofEpochMilli(to).toString()));
            history.get().refusals().forEach(report::refused);
        }
        if (prometheus.isPresent()) {
            upload.rules(prometheus.get().path(), rules);
        }
    }

    private Optional<HistoryCopy> history(PatientNode node, MoveReport report) throws IOException {
        if (address.isEmpty()) {
            return Optional.empty();
        }
        PrometheusServer source = new PrometheusServer(new SourceConnections(address.get(), options));
        HistoryCopy copy = new HistoryCopy(source, node, options.selectors);
        if (source.hidesHistograms()) {
            report.refused("native histograms, which Prometheus serves from 2.44 on: upgrade it");
        }
        return Optional.of(copy);
    }

    private static Optional<Long> cutover(PatientNode node) throws IOException, InterruptedException {
        String path = "/api/v1/query?query=last_over_time(" + CUTOVER + "%5B10y%5D)";
        JsonArray found = PatientNode.check("the node", node.send("GET", path, NodeApi.JSON, Buffer.buffer()))
                .json()
                .getJsonObject("data")
                .getJsonArray("result");
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(found.getJsonObject(0).getJsonArray("value").getString(1))
                        .map(seconds -> Math.round(Double.parseDouble(seconds) * MILLIS));
    }

    private static void noteCutover(PatientNode node, long millis) throws IOException, InterruptedException {
        Buffer sample = Buffer.buffer(CUTOVER_SAMPLE.formatted(CUTOVER, millis, millis));
        PatientNode.check("the node", node.send("POST", "/v1/metrics", NodeApi.JSON, sample));
    }
}
