package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that keep their samples in VictoriaMetrics. */
@Tag("full")
class OutsideStoreIT {
    private static final int TARGETS = 3_000;
    private static final String HISTOGRAM = """
            "exponentialHistogram":{"aggregationTemporality":2,"dataPoints":[{"timeUnixNano":"%d000000",
             "count":"4","sum":24,"scale":0,"positive":{"offset":2,"bucketCounts":["4"]}}]}""";
    private static final String GAUGE = """
            "gauge":{"dataPoints":[{"timeUnixNano":"%d000000","asDouble":1,
             "attributes":[{"key":"windlass_tenant","value":{"stringValue":"7"}}]}]}""";
    private static final String RULES = """
            {"name":"shop","interval":"1s","rules":[{"record":"seen","expr":"count(sold)"},
             {"alert":"Sold","expr":"seen > 0"}]}""";

    @TempDir
    private Path directory;

    private final VictoriaMetrics store = new VictoriaMetrics();

    @BeforeEach
    void startStore() throws IOException {
        store.start(directory);
    }

    @AfterEach
    void stopStore() {
        store.stop();
    }

    private static void send(Client node, String name, String points, long time) {
        node.post(
                        "/v1/metrics",
                        "{\"resourceMetrics\":[{\"scopeMetrics\":[{\"metrics\":[{\"name\":\"" + name + "\","
                                + points.formatted(time) + "}]}]}]}")
                .expect(200);
    }

    /** The store shows new series at once only after a flush. */
    private void await(Client node, String query) {
        Client direct = new Client(URI.create("http://" + store.address));
        Await.untilAsserted(() -> {
            node.get("/api/v1/query?query=1").expect(200);
            direct.get("/internal/force_flush");
            assertFalse(MetricsIT.ask(node, query).isEmpty(), query);
        });
    }

    @Test
    void eachTenantReadsItsOwnSamplesByQueriesAndRules() throws IOException {
        KeySecret first = KeySecret.draw(new SecureRandom());
        KeySecret second = KeySecret.draw(new SecureRandom());
        Launch launch = store.node(directory.resolve("node"))
                .with("http.keys="
                        + first.key("0", "read+write+operate", Systems.IN_GRANTS)
                                .orElseThrow()
                                .line() + ","
                        + second.key("7", "read+write+operate", Systems.IN_GRANTS)
                                .orElseThrow()
                                .line());
        try (RunningServer node = launch.startReady()) {
            Client owner = node.client().withKey(first.text());
            Client shop = owner.withKey(second.text());
            owner.put(
                            "/v1/prometheus-config",
                            "remote_write: [{url: '%s', bearer_token: '%s', headers: {X-Key: hush}}]"
                                    .formatted(owner.base().resolve("/api/v1/write"), first.text()))
                    .expect(200);
            long time = System.currentTimeMillis() - 2_000;
            send(owner, "private", GAUGE, time);
            send(shop, "sold", GAUGE, time);
            send(shop, "wait", HISTOGRAM, time);
            shop.put("/v1/alert-rules/shop", RULES).expect(200);

            await(owner, "private");
            await(shop, "histogram_quantile(0.5, wait_bucket) == 6 and wait_sum == 24");
            await(shop, "ALERTS{alertname='Sold'}");
            assertTrue(MetricsIT.ask(shop, ComparedQueries.FIRST_SAMPLE_IS_NO_CHANGE)
                    .isEmpty());
            assertTrue(MetricsIT.ask(owner, "sold[300001ms]").isEmpty());
            assertEquals(
                    1, MetricsIT.ask(shop, "sold[300001ms]").at("/0/values").size());
            for (String path : List.of("query?query=private", "series?match[]=private", "label/__name__/values?")) {
                String asked = "/api/v1/" + path.replace("[]", "%5B%5D");
                assertTrue(owner.get(asked).expect(200).body().contains("private"), path);
                assertFalse(shop.get(asked).expect(200).body().contains("private"), path);
            }
            shop.get("/api/v1/query?query=sum(").expect(422);
            shop.get("/api/v1/label/a%3Fb/values").expect(400);
            shop.get("/v1/cardinality").expect(400);
            assertTrue(shop.get("/federate?match%5B%5D=sold").expect(200).body().startsWith("sold{"));
            assertEquals(
                    "", shop.get("/federate?match%5B%5D=private").expect(200).body());
            assertFalse(owner.get("/v1/prometheus-config").expect(200).body().contains("hush"));
            assertTrue(owner.get("/metrics").body().contains("\nwindlass_samples_series 0"));
            node.awaitError("the node forwards to itself");
            aChainOfRulesFiresInItsFirstEvaluation(shop);
            theLabelOfATenantChangesNoAnswer(shop);
            selectorsMatchAsInPrometheus(shop);
            notANumberIsASampleAndAStaleMarkerIsNone(shop);
            theStoreAnswersWhatOnlyItCan(owner);
        }
    }

    private static void theLabelOfATenantChangesNoAnswer(Client node) {
        for (String query : List.of(
                "wait_bucket and max by (vmrange) (wait_bucket) # a comment",
                "max by (vmrange) (wait_bucket)/(wait_bucket)+ignoring(job)wait_bucket",
                "absent(wait_bucket unless max by (vmrange) (wait_bucket))",
                "count without (a) (sold or on (a) label_replace(vector(1), 'a', 'b', '', '')) == 2")) {
            assertEquals(1, MetricsIT.ask(node, query).size(), query);
        }
        for (String path : List.of("query?query=sold", "query?query=-sold", "series?match%5B%5D=sold", "labels")) {
            String answer = node.get("/api/v1/" + path).expect(200).json().toString();
            assertFalse(answer.contains("windlass_tenant"), answer);
        }
    }

    private void selectorsMatchAsInPrometheus(Client node) {
        List<String> names = List.of("'k8s.io/app-name'", "'größe'", "'1st'", "'a\\\\b'");
        String labels = "\"k8s.io/app-name\":\"x\",\"größe\":\"x\",\"1st\":\"x\",\"a\\\\b\":\"x\",\"le\":\"1.0\"";
        new Client(URI.create("http://" + store.address))
                .post("/api/v1/import", """
                        {"metric":{"__name__":"odd","windlass_tenant":"7",%s},"values":[1],"timestamps":[%d]}
                        """.formatted(labels, System.currentTimeMillis() - 2_000))
                .expect(204);
        await(node, "odd");
        assertAll(
                () -> names.forEach(name -> assertEquals(
                        1, MetricsIT.ask(node, "odd{le='1'," + name + "='x'}").size(), name)),
                () -> assertEquals(0, MetricsIT.ask(node, "odd{job!~'.*'}").size(), "no value is left"),
                () -> assertEquals(
                        1, MetricsIT.ask(node, "count_over_time(odd[100y])").size(), "before 1970"),
                () -> assertEquals(
                        1, MetricsIT.ask(node, "{__graphite__='od*'}").size(), "Graphite"));
    }

    private void notANumberIsASampleAndAStaleMarkerIsNone(Client node) {
        long time = System.currentTimeMillis() - 10_000;
        String point = "\"gauge\":{\"dataPoints\":[{\"timeUnixNano\":\"%%d000000\",\"asDouble\":%s}]}";
        List<String> values = List.of("1", "\"NaN\"", "\"NaN\"", "0,\"flags\":1", "2");
        for (int i = 0; i < values.size(); i++) {
            send(node, "share", point.formatted(values.get(i)), time + 1_000L * i);
        }
        await(node, "share == 2 and min_over_time(share[1h]) == 1");

        List<String> found = new ArrayList<>();
        MetricsIT.ask(node, "share[1h]")
                .at("/0/values")
                .forEach(one -> found.add(one.get(1).asText()));
        assertEquals(List.of("1", "NaN", "NaN", "2"), found);
    }

    private void theStoreAnswersWhatOnlyItCan(Client node) {
        long now = System.currentTimeMillis();
        Client direct = new Client(URI.create("http://" + store.address));
        for (int part = 0; part < 100; part++) {
            direct.post(
                            "/api/v1/import",
                            "{\"metric\":{\"__name__\":\"large\",\"part\":\"%d\"},\"values\":%s,\"timestamps\":%s}"
                                    .formatted(
                                            part,
                                            Collections.nCopies(10_000, 1),
                                            LongStream.range(now - 20_000, now - 10_000)
                                                    .boxed()
                                                    .toList()))
                    .expect(204);
        }
        await(node, "sum(count_over_time(large[1h])) == 1e6");
        var answer = node.get("/api/v1/query?query=sum(large)");
        String warning = answer.has("/data/result/0/value/1", "100").at("/warnings/0");
        assertTrue(warning.contains("VictoriaMetrics has evaluated it"), warning);
        node.put("/v1/alert-rules/large", "{interval: 1s, rules: [{alert: L, expr: 'sum(large) < 0'}]}");
        Await.untilAsserted(
                () -> node.get("/api/v1/rules?rule_name%5B%5D=L").has("/data/groups/0/rules/0/lastError", warning));
        node.delete("/v1/alert-rules/large");
        assertEquals("2", MetricsIT.ask(node, "range_sum(2)").at("/0/value/1").asText());
    }

    private static void aChainOfRulesFiresInItsFirstEvaluation(Client node) {
        node.put("/v1/alert-rules/chain", """
                interval: 1h
                rules:
                  - {record: first, expr: sold * 2}
                  - {record: second, expr: first + sold}
                  - {record: third, expr: 'max_over_time(second[5m])'}
                  - {alert: Chained, expr: third == 3}
                  - {alert: LongRange, expr: 'sold or max_over_time(third[30d])'}
                """).expect(200);
        Await.until(
                () -> node.get("/api/v2/alerts").json().findValuesAsText("alertname"),
                names -> names.containsAll(List.of("Chained", "LongRange")));
    }

    private static List<String> answer(Client node, String query) {
        List<String> all = new ArrayList<>();
        for (JsonNode series : MetricsIT.ask(node, query)) {
            Map<String, JsonNode> labels = new TreeMap<>();
            series.get("metric").properties().forEach(label -> labels.put(label.getKey(), label.getValue()));
            all.add(labels + " " + series.at("/value/1"));
        }
        Collections.sort(all);
        return all;
    }

    @Test
    @Tag("release")
    void queriesAndRulesGetTheAnswersOfANodesOwnStore() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget();
                RunningServer own = Launch.on(directory.resolve("own")).startReady();
                RunningServer outside = store.node(directory.resolve("node")).startReady()) {
            for (Client node : List.of(own.client(), outside.client())) {
                node.put(
                                "/v1/scrapes/shop",
                                "{targets: ['%s'], metrics_path: /bounds, interval_seconds: 1}"
                                        .formatted(target.address()))
                        .expect(200);
                node.put("/v1/alert-rules/slo", """
                        interval: 1s
                        rules: [{record: fast, expr: 'wait_bucket{le="1"}'}, {alert: Slow, expr: 'fast{le="1"} < 4'}]
                        """).expect(200);
            }
            await(own.client(), "ALERTS and on() count_over_time(pause[1m]) > 2");
            await(outside.client(), "ALERTS and on() count_over_time(pause[1m]) > 2");
            send(outside.client(), "native", HISTOGRAM, System.currentTimeMillis());
            await(outside.client(), "native_bucket");
            for (String query : ComparedQueries.QUERIES.lines().toList()) {
                List<String> expected = answer(own.client(), query);
                assertFalse(expected.isEmpty(), query);
                assertEquals(expected, answer(outside.client(), query), query);
                // Only the store evaluates its own buckets.
                String byStore = "(" + query + ") unless on(vmrange) native_bucket";
                assertEquals(expected, answer(outside.client(), byStore), byStore);
            }
            resetsAndGapsGiveTheSameAnswers(own.client(), outside.client());
            outside.client().get("/api/v1/series?match%5B%5D=fast%7Ble='1'%7D").has("/data/0/le", "1.0");
            ComparedQueries.typesAndNamesAreTheSame(own.client(), outside.client());
        }
    }

    /** Sends three counters that restart and pause, and compares them at each step of an hour. */
    private void resetsAndGapsGiveTheSameAnswers(Client own, Client outside) {
        long end = System.currentTimeMillis() / 1_000;
        Random random = new Random(1);
        int sent = 0;
        for (String name : List.of("a", "b", "c")) {
            StringJoiner points = new StringJoiner(",", "\"gauge\":{\"dataPoints\":[", "]}");
            int count = 0;
            for (long time = end - 3_600; time < end; time += random.nextInt(12) == 0 ? 400 : 15) {
                count = random.nextInt(10) == 0 ? random.nextInt(count + 1) : count + random.nextInt(50);
                points.add("{\"timeUnixNano\":\"%d000000000\",\"asDouble\":%d}".formatted(time, count));
                sent++;
            }
            send(own, name, points.toString(), 0);
            send(outside, name, points.toString(), 0);
        }
        // Old and recent samples reach the store in separate requests.
        await(outside, "count_over_time(a[2h]) + count_over_time(b[2h]) + count_over_time(c[2h]) == " + sent);
        for (String query : ComparedQueries.OVER_RESETS_AND_GAPS.lines().toList()) {
            String path = "/api/v1/query_range?start=%d&end=%d&step=20&query=%s"
                    .formatted(end - 3_600, end, URLEncoder.encode(query, StandardCharsets.UTF_8));
            JsonNode expected = own.get(path).expect(200).json();
            assertFalse(expected.at("/data/result").isEmpty(), query);
            assertEquals(expected, outside.get(path).json(), query);
        }
    }

    private static int share(Client node) {
        return (int) Double.parseDouble(
                node.get("/metrics").body().replaceFirst("(?s).*\nwindlass_scrape_targets (\\S+).*", "$1"));
    }

    private static List<Integer> awaitShares(Cluster cluster, List<Integer> nodes) {
        return Await.until(
                () -> nodes.stream().map(node -> share(cluster.client(node))).toList(),
                shares -> !shares.contains(0)
                        && shares.stream().mapToInt(one -> one).sum() == TARGETS);
    }

    private static String file(ScrapedTarget target, int hosts) {
        return """
                scrape_configs:
                  - job_name: shop
                    scrape_interval: 10s
                    static_configs: [{targets: %s}]
                    relabel_configs:
                      - {source_labels: [__address__], target_label: instance}
                      - {target_label: __address__, replacement: '%s'}
                """.formatted(IntStream.range(0, hosts).mapToObj(i -> "host" + i).toList(), target.address());
    }

    @Test
    @Tag("release")
    void nodesDivideTheTargetsAndLoseNothingInAnOutageWithAKill() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget();
                Cluster cluster = new Cluster(directory.resolve("nodes"))) {
            start(cluster);
            Client last = cluster.client(3);
            last.put("/v1/prometheus-config", file(target, TARGETS)).expect(200);
            List<Integer> shares = awaitShares(cluster, cluster.nodes());
            System.out.println("targets of each node: " + shares);
            assertTrue(Collections.max(shares) <= 0.4 * TARGETS, shares.toString());
            assertEquals(
                    TARGETS,
                    last.get("/api/v1/targets?scrapePool=shop")
                            .json()
                            .at("/data/activeTargets")
                            .size());

            // when the store is away, and a node dies with acknowledged samples
            stopStore();
            last.plain().get("/api/v1/query?query=up").expect(503);
            long time = System.currentTimeMillis();
            for (int i = 0; i < 60; i++) {
                send(cluster.client(3 - i % 3), "sold", GAUGE, time + 10L * i);
            }
            cluster.run("kill", "1");

            // then the others take its targets, and all samples arrive in the end
            awaitShares(cluster, List.of(2, 3));
            startStore();
            cluster.run("restart", "1");
            await(last, "count_over_time(sold[1h]) == 60");
            assertEquals(shares, awaitShares(cluster, cluster.nodes()));

            // and a node without a majority scrapes all
            cluster.run("kill", "1");
            cluster.run("kill", "2");
            await(
                    last,
                    "count(timestamp(visits_total) > %d) == %d".formatted(System.currentTimeMillis() / 1_000, TARGETS));
        }
    }

    private void start(Cluster cluster) throws IOException {
        store.settings.forEach((name, value) ->
                cluster.set("WINDLASS_" + name.replace(".", "_").toUpperCase(Locale.ROOT), value));
        cluster.run("start");
    }

    @Test
    @Tag("release")
    void eachOfAJobsFirstScrapesIsStoredWhileTheNodesDivideItsTargets() throws IOException {
        stopStore();
        store.deduplication = "0s";
        startStore();
        try (ScrapedTarget target = new ScrapedTarget();
                Cluster cluster = new Cluster(directory.resolve("nodes"))) {
            start(cluster);
            cluster.client(1).put("/v1/prometheus-config", file(target, 600)).expect(200);

            await(cluster.client(1), "sum(count_le_over_time(visits_total[1h], 600)) == 600");
        }
    }
}
