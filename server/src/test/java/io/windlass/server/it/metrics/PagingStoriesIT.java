package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node, and Prometheus with Alertmanager, live through the same story and page the same receivers about the same
 * hosts.
 */
@Tag("release")
@Tag("neighbour")
class PagingStoriesIT {
    private static final String RULES =
            "groups: [{name: hosts, interval: 1s, rules: [%s{alert: Down, expr: down == 1}]}]";
    private static final String NAMESAKE = "{alert: Down, expr: down == 2, labels: {severity: worse}}, ";
    private static final String PROMETHEUS = """
            rule_files: [rules.yml]
            alerting: {alertmanagers: [{static_configs: [{targets: ['%s']}]}]}
            scrape_configs: [{job_name: hosts, scrape_interval: 1s, static_configs: [{targets: ['%s']}]}]
            """;
    private static final String ROUTES = """
            route:
              receiver: web
              group_by: [alertname]
              group_wait: 0s
              group_interval: 1s
              routes: [%2$s{receiver: db, matchers: ['host=~db.*'], group_by: [host]}, {receiver: web}]
            receivers:
              - {name: web, webhook_configs: [{url: 'http://%1$s/web'}]}
              - {name: db, webhook_configs: [{url: 'http://%1$s/db'}]}
              - {name: audit, webhook_configs: [{url: 'http://%1$s/audit', send_resolved: false}]}
            """;

    @TempDir
    private Path directory;

    private final Map<String, String> expected = new TreeMap<>();
    private Random random;
    private OnCall onCall;
    private PrometheusPair pair;
    private Launch launch;
    private RunningServer node;
    private boolean isEdited;
    private String silenced = "";
    private int hosts;

    @Seeds(1)
    void theSameReceiversArePagedAboutTheSameAlerts(long seed) throws Throwable {
        launch = Launch.on(directory.resolve("node"));
        live(seed);
    }

    @Seeds(1)
    void anOutsideStoreChangesNoPage(long seed) throws Throwable {
        VictoriaMetrics store = new VictoriaMetrics();
        store.start(directory);
        try {
            launch = store.node(directory.resolve("node"));
            live(seed);
        } finally {
            store.stop();
        }
    }

    private void live(long seed) throws Throwable {
        random = new Random(seed);
        pair = new PrometheusPair(directory);
        onCall = new OnCall();
        node = launch.asProcess().startReady();
        try {
            pair.write(
                    "prometheus.yml",
                    PROMETHEUS.formatted(pair.alertmanager.base().getAuthority(), onCall.address()));
            node.client()
                    .put(
                            "/v1/scrapes/hosts",
                            "{\"targets\":[\"%s\"],\"interval_seconds\":1}".formatted(onCall.address()))
                    .expect(200);
            configure();
            pair.start();
            takeDown(4);
            compare();
            List<Executable> chapters =
                    Arrays.asList(this::outage, this::edit, this::silence, this::restart, this::storm);
            Collections.shuffle(chapters, random);
            for (Executable chapter : chapters) {
                chapter.execute();
                compare();
            }
            recover(1);
            compare();
        } finally {
            pair.stop();
            node.close();
            onCall.close();
        }
    }

    private void outage() {
        onCall.status = List.of(401, 404, 429, 503).get(random.nextInt(4));
        recover(0.5);
        takeDown(3);
        Await.until(() -> onCall.refused.size() == 2);
        onCall.status = 200;
    }

    private void edit() throws IOException {
        isEdited = true;
        configure();
        pair.reload();
        takeDown(2);
    }

    private void silence() {
        silenced = "web-in-repair";
        String body = """
                {"matchers":[{"name":"host","value":"%s","isRegex":false}],"createdBy":"ann","comment":"repair",
                 "startsAt":"2020-01-01T00:00:00Z","endsAt":"2100-01-01T00:00:00Z"}
                """.formatted(silenced);
        String ours = node.client().post("/api/v2/silences", body).at("/silenceID");
        String theirs = pair.alertmanager.post("/api/v2/silences", body).at("/silenceID");
        onCall.down.addAll(List.of(silenced, "web-next-to-it"));
        recover(0.5);
        compare();
        node.client().delete("/api/v2/silence/" + ours).expect(200);
        pair.alertmanager.delete("/api/v2/silence/" + theirs).expect(200);
        silenced = "";
    }

    private void restart() throws IOException {
        node.kill();
        pair.stop();
        takeDown(2);
        pair.start();
        node = launch.asProcess().startReady();
        compare();
        Await.until(() -> pair.alertmanager.get("/api/v2/alerts").json().size() == onCall.down.size());
    }

    private void storm() {
        IntStream.range(0, 1_000).forEach(i -> onCall.down.add("web-rack" + i));
        takeDown(50);
        compare();
        recover(0.98);
    }

    private void configure() throws IOException {
        String rules = RULES.formatted(isEdited ? NAMESAKE : "");
        String audit = isEdited ? "{receiver: audit, continue: true}, " : "";
        pair.write("rules.yml", rules);
        pair.write("alertmanager.yml", ROUTES.formatted(onCall.address() + "/pair", audit));
        node.client().put("/v1/alert-rules/hosts", rules).expect(200);
        node.client()
                .put("/v1/alertmanager-config", ROUTES.formatted(onCall.address() + "/node", audit))
                .expect(200);
    }

    private void takeDown(int count) {
        for (int i = 0; i < count; i++) {
            onCall.down.add((random.nextBoolean() ? "web-" : "db-") + hosts++);
        }
    }

    /** Brings back a share of the hosts that were paged about. */
    private void recover(double share) {
        for (String host : List.copyOf(onCall.down)) {
            if (expected.containsKey(team(host) + " " + host) && random.nextDouble() < share) {
                onCall.down.remove(host);
                OnCall.note(expected, team(host), host, "-");
            }
        }
    }

    private static String team(String host) {
        return host.substring(0, host.indexOf('-'));
    }

    private void compare() {
        for (String host : onCall.down) {
            for (String receiver : isEdited ? List.of(team(host), "audit") : List.of(team(host))) {
                if (!host.equals(silenced)) {
                    OnCall.note(expected, receiver, host, "+");
                }
            }
        }
        Await.untilAsserted(() -> assertEquals(List.of(), differences(expected, onCall.pages("pair")), "the pair"));
        Await.untilAsserted(() -> assertEquals(List.of(), differences(onCall.pages("pair"), onCall.pages("node"))));
    }

    private static List<String> differences(Map<String, String> right, Map<String, String> found) {
        return Stream.concat(right.keySet().stream(), found.keySet().stream())
                .filter(key -> !right.getOrDefault(key, "").equals(found.get(key)))
                .map(key -> key + ": " + found.get(key) + " instead of " + right.get(key))
                .limit(10)
                .toList();
    }
}
