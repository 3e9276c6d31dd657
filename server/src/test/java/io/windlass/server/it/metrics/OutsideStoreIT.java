package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that keep their samples in VictoriaMetrics. */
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

    private final String address = "127.0.0.1:" + Launch.freePort();
    private final Map<String, String> settings = Map.of(
            "metrics.forward.kind", "victoriametrics",
            "metrics.forward.url", "http://" + address + "/api/v1/write",
            "metrics.forward.query", "http://" + address);
    private Process store;

    @BeforeEach
    void startStore() throws IOException {
        Path log = directory.resolve("store.log");
        store = new ProcessBuilder(
                        "victoria-metrics",
                        "-httpListenAddr=" + address,
                        "-storageDataPath=" + directory.resolve("store"),
                        "-search.latencyOffset=1s",
                        "-search.disableCache",
                        "-dedup.minScrapeInterval=1ms",
                        "-memory.allowedBytes=200MB")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.until(() -> Files.readString(log), text -> text.contains("starting http server"));
    }

    @AfterEach
    void stopStore() {
        store.destroy();
        store.onExit().join();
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
        Client direct = new Client(URI.create("http://" + address));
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
        Launch launch = Launch.on(directory.resolve("node"))
                .with("http.keys="
                        + first.key("0", "read+write+operate", Systems.IN_GRANTS)
                                .orElseThrow()
                                .line() + ","
                        + second.key("7", "read+write+operate", Systems.IN_GRANTS)
                                .orElseThrow()
                                .line());
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            launch = launch.with(setting.getKey() + "=" + setting.getValue());
        }
        try (RunningServer node = launch.startReady()) {
            Client owner = new Client(node.client().base(), node.client().http(), first.text());
            Client shop = new Client(owner.base(), owner.http(), second.text());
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
            assertFalse(owner.get("/v1/prometheus-config").expect(200).body().contains("hush"));
            assertTrue(owner.get("/metrics").body().contains("\nwindlass_samples_series 0"));
            node.awaitError("the node forwards to itself");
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

    private static String file(ScrapedTarget target) {
        return """
                scrape_configs:
                  - job_name: shop
                    scrape_interval: 10s
                    static_configs: [{targets: %s}]
                    relabel_configs:
                      - {source_labels: [__address__], target_label: instance}
                      - {target_label: __address__, replacement: '%s'}
                """.formatted(
                        IntStream.range(0, TARGETS).mapToObj(i -> "host" + i).toList(), target.address());
    }

    @Test
    @Tag("release")
    void nodesDivideTheTargetsAndLoseNothingInAnOutageWithAKill() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget();
                Cluster cluster = new Cluster(directory.resolve("nodes"))) {
            settings.forEach((name, value) ->
                    cluster.set("WINDLASS_" + name.replace(".", "_").toUpperCase(Locale.ROOT), value));
            cluster.run("start");
            Client last = cluster.client(3);
            last.put("/v1/prometheus-config", file(target)).expect(200);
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
            last.get("/api/v1/query?query=up").expect(503);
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
}
