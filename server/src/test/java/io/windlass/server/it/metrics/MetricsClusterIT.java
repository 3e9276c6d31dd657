package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes scrape a target once and send a mail once, whichever of them is killed. */
@Tag("release")
@Tag("recovery")
class MetricsClusterIT {
    private static final int PATIENCE_SECONDS = 60;

    private static final int METRICS = 3_001;
    private static final String RULES = """
            {"name": "shop", "interval": "1s", "rules": [
              {"alert": "Visited", "expr": "visits_total > 0"}]}
            """;

    /** The page counts its visits: as many as there are samples if each is scraped once. */
    private static final String MISSED = "max_over_time(visits_total[1h]) - min_over_time(visits_total[1h]) + 1"
            + " - count_over_time(visits_total[1h])";

    @TempDir
    private Path directory;

    private final Set<String> seen = new HashSet<>();

    /** A replica on a new disk cannot answer alone until it has fetched the samples of the others. */
    private static void start(Cluster cluster) throws IOException {
        cluster.run("start");
        for (int node : cluster.nodes()) {
            Await.untilAsserted(() -> cluster.client(node).get("/-/ready").expect(200));
            Await.until(() -> !Files.exists(cluster.data(node).resolve("metrics/partial")));
        }
    }

    /** The subject of the next mail; a repetition, which its id tells, is no other one. */
    private String next(SmallMailServer mail) throws InterruptedException {
        String letter;
        do {
            letter = mail.letters().poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertNotNull(letter, "no mail came");
        } while (!seen.add(header(letter, "X-Message-Id")));
        return header(letter, "Subject");
    }

    private static String header(String letter, String name) {
        return letter.lines()
                .filter(line -> line.startsWith(name + ": "))
                .findFirst()
                .orElse("");
    }

    /** All samples up to a time, as a node has them. */
    private static JsonNode past(Cluster cluster, int node, String seconds) {
        String query = URLEncoder.encode("visits_total[1h]", StandardCharsets.UTF_8);
        return cluster.client(node)
                .get("/api/v1/query?query=" + query + "&time=" + seconds)
                .expect(200)
                .json();
    }

    /** Samples that a killed node sent to one node alone reach the others when it is back. */
    private static void awaitSamePast(Cluster cluster, String seconds) {
        Await.until(
                () -> cluster.nodes().stream()
                        .map(node -> past(cluster, node, seconds))
                        .toList(),
                pasts -> pasts.stream().distinct().count() == 1);
    }

    /** A node that has just taken over the lead has not scraped yet. */
    private static void awaitHealthyTarget(Client node) {
        Await.untilAsserted(() -> node.get("/api/v1/targets").has("/data/activeTargets/1/health", "up"));
    }

    @Test
    void aKilledNodeIsMissedByNobody() throws Exception {
        try (ScrapedTarget target = new ScrapedTarget();
                SmallMailServer mail = new SmallMailServer();
                Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_SMTP_HOST", "127.0.0.1");
            cluster.set("WINDLASS_SMTP_PORT", "" + mail.port());
            start(cluster);
            // given a target and a rule, each put at another node
            watch(cluster, target);
            assertEquals("Subject: [FIRING:1] Visited", next(mail));
            for (int node : cluster.nodes()) {
                MetricsIT.await(cluster.client(node), "visits_total > 2");
            }
            readsWhatAnyNodeWrote(cluster);
            // when the node that scrapes is killed
            int first = cluster.leader(1, METRICS);
            push(cluster.client(1 + first % 3));
            cluster.run("kill", "" + first);
            double killed = System.currentTimeMillis() / 1e3;
            List<Integer> left =
                    cluster.nodes().stream().filter(node -> node != first).toList();
            Client one = cluster.client(left.get(0));
            double before = MetricsIT.await(one, "max_over_time(visits_total[1h])");
            // then another one goes on
            MetricsIT.await(one, "visits_total > 3 + " + before);
            assertTrue(MetricsIT.await(one, MISSED) <= 2, "a target is scraped twice");
            awaitHealthyTarget(one);
            MetricsIT.await(one, String.format(Locale.ROOT, "count(timestamp(rows) > %f) == 12000", killed));
            changeWithoutANode(one);

            // and the node that comes back has what it missed
            cluster.run("restart", "" + first);
            Await.untilAsserted(() -> cluster.client(first).get("/-/ready").expect(200));
            for (int node : cluster.nodes()) {
                assertEquals(
                        "{\"raw_days\":365,\"minute_days\":365,\"hour_days\":900}",
                        cluster.client(node)
                                .get("/v1/retention")
                                .expect(200)
                                .body()
                                .strip());
            }
            MetricsIT.await(cluster.client(first), "visits_total > 3 + " + before);
            String time = MetricsIT.ask(one, "timestamp(visits_total) - 2")
                    .at("/0/value/1")
                    .asText();
            awaitSamePast(cluster, time);
            for (int node : cluster.nodes()) {
                var rows = MetricsIT.ask(cluster.client(node), "count(count_over_time(rows[1h]))");
                assertEquals(0, rows.size());
            }
            // and the mail about the end is the only other one
            cluster.client(first).delete("/v1/alert-rules/shop").expect(200);
            assertEquals("Subject: [RESOLVED] Visited", next(mail));
        }
    }

    @Test
    void theLastNodeScrapesEvaluatesAndPagesAlone() throws Exception {
        try (ScrapedTarget target = new ScrapedTarget();
                SmallMailServer mail = new SmallMailServer();
                Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_SMTP_HOST", "127.0.0.1");
            cluster.set("WINDLASS_SMTP_PORT", "" + mail.port());
            start(cluster);
            watch(cluster, target);
            cluster.client(1)
                    .put(
                            "/v1/routes/all",
                            "{\"receiver\":\"ops\",\"group_wait_seconds\":0,\"match\":{\"alertname\":\"Down\"}}")
                    .expect(200);
            cluster.client(1)
                    .put("/v1/alert-rules/down", "{interval: 1s, rules: [{alert: Down, expr: up == 0}]}")
                    .expect(200);
            int leader = cluster.leader(1, METRICS);
            Client last = cluster.client(1 + leader % 3);
            MetricsIT.await(last, "visits_total > 2");

            cluster.run("kill", "" + (1 + (leader + 1) % 3));
            cluster.run("kill", "" + leader);
            target.hide();
            Await.until(() -> mail.letters().toString(), letters -> letters.contains("[FIRING:1] Down"));
            last.get("/api/v1/rules").has("/data/groups/0/rules/0/health", "ok");
            last.post("/api/v2/alerts", "[{\"labels\":{\"alertname\":\"Posted\"}}]")
                    .expect(200);

            cluster.run("restart", "" + leader);
            Await.untilAsserted(() -> cluster.client(leader)
                    .get("/api/v2/alerts?filter=alertname%3DPosted")
                    .has("/0/labels/alertname", "Posted"));
            last.delete("/v1/alert-rules/down").expect(200);
            Await.until(() -> mail.letters().toString(), letters -> letters.contains("[RESOLVED] Down"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3"})
    void aNodeThatStartsWithoutAMajorityPages(String placedReplicas) throws Exception {
        try (ScrapedTarget target = new ScrapedTarget();
                SmallMailServer mail = new SmallMailServer();
                Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_SMTP_HOST", "127.0.0.1");
            cluster.set("WINDLASS_SMTP_PORT", "" + mail.port());
            cluster.set("WINDLASS_PEERS_REPLICAS", placedReplicas);
            start(cluster);
            watch(cluster, target);
            cluster.client(1)
                    .put("/v1/alert-rules/down", "{interval: 1s, rules: [{alert: Down, expr: up == 0}]}")
                    .expect(200);
            assertEquals("Subject: [FIRING:1] Visited", next(mail));
            cluster.run("stop");
            target.hide();

            // The script waits until the node is ready, which takes a second node.
            FutureTask<String> first = new FutureTask<>(() -> cluster.run("restart", "1"));
            new Thread(first).start();
            Await.until(() -> mail.letters().toString(), letters -> letters.contains("[FIRING:1] Down"));

            cluster.run("restart", "2");
            first.get();
            Await.untilAsserted(
                    () -> cluster.client(2).delete("/v1/alert-rules/down").expect(200));
            Await.until(() -> mail.letters().toString(), letters -> letters.contains("[RESOLVED] Down"));
        }
    }

    private static void listsTheNewestValue(Cluster cluster) {
        String rule =
                "{interval: 1s, rules: [{alert: Clock, expr: vector(time()), annotations: {at: '{{ $value }}'}}]}";
        cluster.client(1).put("/v1/alert-rules/clock", rule).expect(200);
        Map<String, Set<String>> seen = new HashMap<>();
        Await.until(() -> {
            for (int node : cluster.nodes()) {
                for (String list : List.of("/api/v1/alerts", "/api/v2/alerts")) {
                    seen.computeIfAbsent(node + list, first -> new HashSet<>())
                            .addAll(cluster.client(node).get(list).json().findValuesAsText("at"));
                }
            }
            return seen.values().stream().allMatch(values -> values.size() > 3);
        });
    }

    private static void readsWhatAnyNodeWrote(Cluster cluster) {
        String path = "/v1/alert-rules/quiet";
        String rules = RULES.replace("shop", "quiet").replace("> 0", "< 0");
        for (int i = 0; i < 45; i++) {
            cluster.client(1 + i % 3).put(path, rules).expect(200);
            cluster.client(1 + (i + 1) % 3).delete(path).expect(200);
            cluster.client(1 + (i + 2) % 3).get(path).expect(404);
        }
    }

    /** A group near the size limit. */
    private static void push(Client follower) {
        String rows = IntStream.range(0, 12_000)
                .mapToObj(i -> "rows{table=\"" + i + "\"} 1\n")
                .collect(Collectors.joining());
        follower.send("PUT", "/metrics/job/dump", "text/plain", rows).expect(200);
    }

    private static void watch(Cluster cluster, ScrapedTarget target) throws IOException {
        cluster.client(1)
                .put("/v1/receivers/ops", "{\"email\":{\"to\":[\"ops@example.org\"]}}")
                .expect(200);
        cluster.client(1)
                .put("/v1/routes/all", "{\"receiver\":\"ops\",\"group_wait_seconds\":0}")
                .expect(200);
        cluster.client(2).put("/v1/alert-rules/shop", RULES).expect(200);
        cluster.client(3)
                .put("/v1/scrapes/shop", "{\"targets\":[\"%s\"],\"interval_seconds\":1}".formatted(target.address()))
                .expect(200);
    }

    @Test
    void aFollowerThatIsLeftAloneScrapes() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget();
                Cluster cluster = new Cluster(directory)) {
            start(cluster);
            listsTheNewestValue(cluster);
            cluster.client(1)
                    .put("/v1/scrapes/shop", "{targets: ['" + target.address() + "'], interval_seconds: 1}")
                    .expect(200);
            int leader = cluster.leader(1, METRICS);
            int last = 1 + leader % 3;
            MetricsIT.await(cluster.client(last), "visits_total > 1");

            cluster.run("kill", "" + (1 + last % 3));
            cluster.run("kill", "" + leader);

            MetricsIT.await(
                    cluster.client(last), "timestamp(visits_total) > 1 + " + System.currentTimeMillis() / 1_000);
        }
    }

    private static void changeWithoutANode(Client http) {
        http.put("/v1/retention", "{\"hour_days\":900}").expect(200);
        http.delete("/metrics/job/dump").expect(202);
        http.plain()
                .post("/api/v1/admin/tsdb/delete_series?match%5B%5D=rows", "")
                .expect(503);
    }
}
