package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of files that change in between. */
class ImportAgainIT {
    @TempDir
    private Path directory;

    private Client node;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    private static String rules(String group) {
        return "groups: [{name: %s, rules: [{alert: %<s, expr: vector(1)}]}]".formatted(group);
    }

    private VerbRun run(String... options) {
        Stream<String> first = Stream.of(
                "import",
                "--target",
                "" + node.base(),
                "" + directory.resolve("prometheus.yml"),
                "" + directory.resolve("alertmanager.yml"));
        return VerbRun.of(Stream.concat(first, Stream.of(options)).toArray(String[]::new));
    }

    private String files() {
        return node.get("/v1/alert-rules").json().path("files").toString().replace("\"", "");
    }

    @Test
    void aRenamedFileLeavesNoCopyAndOthersGoOnlyByPrune() throws IOException {
        write("prometheus.yml", "rule_files: ['*/*.yml']");
        write("alertmanager.yml", "{route: {receiver: a}, receivers: [{name: a}], templates: ['*.tmpl']}");
        write("old.tmpl", "{{ define \"a\" }}a{{ end }}");
        write("db/alerts.yml", rules("db"));
        write("db/gone.yml", rules("gone"));
        try (RunningServer server = Launch.on(directory.resolve("node")).startReady()) {
            node = server.client();
            node.put("/v1/alert-rules/db-gone.yml", rules("foreign")).expect(200);
            run().done();
            assertEquals("[alerts.yml,db-gone.yml,gone.yml]", files());

            write("web/alerts.yml", rules("web"));
            Files.delete(directory.resolve("db/gone.yml"));
            Files.delete(directory.resolve("old.tmpl"));
            String warnings = run().done().errors();
            assertEquals("[db-alerts.yml,db-gone.yml,gone.yml,web-alerts.yml]", files());
            assertTrue(warnings.contains("/v1/alert-rules/gone.yml: --prune"), warnings);
            assertTrue(warnings.contains("/v1/alert-templates/old.tmpl: --prune"), warnings);

            Files.delete(directory.resolve("web/alerts.yml"));
            write("db/alerts.yml", "groups: 7");
            assertEquals(1, run("--prune").exit());
            assertEquals("[db-alerts.yml,db-gone.yml,gone.yml,web-alerts.yml]", files());

            Files.delete(directory.resolve("db/alerts.yml"));
            assertEquals(1, run("--prune").exit());
            assertEquals("[db-alerts.yml,db-gone.yml,gone.yml,web-alerts.yml]", files());

            write("db/alerts.yml", rules("db").replace("alert: db", "alert: other"));
            run().done();
            assertEquals("[alerts.yml,db-alerts.yml,db-gone.yml,gone.yml,web-alerts.yml]", files());

            node.get("/v1/alert-templates/old.tmpl").expect(200);
            write("new.tmpl", "{{ define \"b\" }}b{{ end }}");
            run("--prune").done();
            assertEquals("[alerts.yml]", files());
            node.get("/v1/alert-templates/old.tmpl").expect(404);
        }
    }

    @Test
    void theIntervalAndTheRelabelingOfAlertsApply() throws IOException {
        write("prometheus.yml", """
                global: {evaluation_interval: 2s, external_labels: {site: lab}}
                rule_files: [rules.yml]
                alerting:
                  alertmanagers:
                  - static_configs: [{targets: ['127.0.0.1:9']}]
                    alert_relabel_configs: [{source_labels: [severity], target_label: team}]
                  alert_relabel_configs: [{source_labels: [site], target_label: severity}]
                """);
        write("alertmanager.yml", "{route: {receiver: a}, receivers: [{name: a}]}");
        String rule = "{alert: Dense, expr: 'count_over_time(vector(1)[1m:]) == 30'}";
        write("rules.yml", "groups: [{name: a, rules: [" + rule + "]}]");
        try (RunningServer server = Launch.on(directory.resolve("node")).startReady()) {
            node = server.client();
            String query = "/api/v1/query?query=count_over_time(vector(1)%5B1m:%5D)";
            node.get(query).has("/data/result/0/value/1", "1");

            assertEquals("", run().done().errors());

            node.get(query).has("/data/result/0/value/1", "30");
            node.post("/v1/alert-rules/backtest", "{rule: " + rule + ", from: 1000, to: 2000}")
                    .has("/count", "1");
            Await.untilAsserted(() -> node.get("/api/v2/alerts").has("/0/labels/team", "lab"));
            node.put("/v1/prometheus-config", "{\"alerting\":{\"alert_relabel_configs\":[{\"action\":\"x\"}]}}")
                    .expect(400);
        }
    }
}
