package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node and Prometheus get the same {@code prometheus.yml} and scrape the same exporter. */
@Tag("full")
class ScrapeIT {
    private static final String CONFIG = "/v1/prometheus-config";

    /** Its first series tells what the request was. */
    private static final String PAGE = """
            request{uri="%s",login="%s",timeout="%s"} 1
            pushed{job="batch",instance="",exported_job="inner",tmp_id="7"} 2
            # TYPE latency histogram
            latency_bucket{le="0.5"} 3
            latency_bucket{le="+Inf"} 4
            latency_count 4
            latency_sum 1.5
            container_cpu{name="Straße",id="/docker/1",kind="Straße"} 5
            container_cpu{name="db",id="/system",kind="x"} 6
            stamped 7 %d
            """;

    @TempDir
    private Path directory;

    private static void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String page = path.equals("/found")
                ? "[{\"targets\":[\"127.0.0.1:%d\"],\"labels\":{\"__meta_rack\":\"r1\"}}]"
                        .formatted(exchange.getLocalAddress().getPort())
                : PAGE.formatted(
                        exchange.getRequestURI(),
                        exchange.getRequestHeaders().getFirst("Authorization"),
                        exchange.getRequestHeaders().getFirst("X-Prometheus-Scrape-Timeout-Seconds"),
                        System.currentTimeMillis() - 400_000);
        byte[] body = page.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", path.equals("/found") ? "application/json" : "text/plain");
        exchange.getResponseHeaders().add("Location", "/metrics/");
        exchange.sendResponseHeaders(path.equals("/mounted") ? 307 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Test
    void theSameFileGivesTheSameTargetsAndSeriesAsInPrometheus() throws IOException {
        HttpServer exporter = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        exporter.createContext("/", ScrapeIT::serve);
        exporter.start();
        String file = file("127.0.0.1:" + exporter.getAddress().getPort());
        int port = FreePort.next();
        Process prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=samples",
                        "--web.listen-address=127.0.0.1:" + port)
                .directory(directory.toFile())
                .redirectError(directory.resolve("prometheus.log").toFile())
                .start();
        try (RunningServer server = Launch.on(directory.resolve("node"))
                .with("outbound.directories=" + directory)
                .startReady()) {
            Client http = server.client();
            upload(http, "", file).expect(200).has("/jobs/0", "node");
            Client peer = new Client(URI.create("http://127.0.0.1:" + port));
            Await.until(
                    () -> Files.readString(directory.resolve("prometheus.log")).contains("ready to receive"));
            Await.untilAsserted(() -> assertAlike(15, targets(peer), targets(http)));
            Await.untilAsserted(() -> assertAlike(98, series(peer), series(http)));
            givesItsExternalLabelsToAlerts(http);
            changesAllOrNothing(http, file);
        } finally {
            prometheus.destroyForcibly().onExit().join();
            exporter.stop(0);
        }
    }

    private static void assertAlike(int count, Set<String> peer, Set<String> own) {
        assertEquals(
                peer.stream().filter(one -> !own.contains(one)).toList(),
                own.stream().filter(one -> !peer.contains(one)).toList());
        assertEquals(count, own.size());
    }

    private String file(String exporter) throws IOException {
        Files.writeString(directory.resolve("password"), "hush\n");
        Files.writeString(directory.resolve("a.targets.yml"), "- {targets: ['" + exporter + "'], labels: {a: 1}}");
        try (InputStream in = ScrapeIT.class.getResourceAsStream("/metrics/prometheus.yml")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("EXPORTER", exporter)
                    .replace("DIRECTORY", directory.toString());
            Files.writeString(directory.resolve("prometheus.yml"), text);
            return text;
        }
    }

    private static Got upload(Client http, String query, String file) {
        return http.send("PUT", CONFIG + query, "application/yaml", file);
    }

    private static Set<String> targets(Client http) {
        JsonNode data = http.get("/api/v1/targets").expect(200).json().path("data");
        Set<String> all = new TreeSet<>();
        for (JsonNode target : data.path("activeTargets")) {
            all.add(List.of("scrapePool", "health", "labels", "discoveredLabels", "scrapeUrl", "scrapeTimeout").stream()
                    .map(target::get)
                    .toList()
                    .toString());
        }
        data.path("droppedTargets")
                .forEach(one -> all.add(one.get("discoveredLabels").toString()));
        all.removeIf(target -> target.startsWith("[\"windlass\""));
        return all;
    }

    private static Set<String> series(Client http) {
        String query = "{job!~'windlass|',__name__!~'scrape_duration_seconds|scrape_series_added'}";
        Set<String> all = new TreeSet<>();
        MetricsIT.ask(http, query).forEach(one -> all.add(one.get("metric") + " " + one.at("/value/1")));
        return all;
    }

    private static void givesItsExternalLabelsToAlerts(Client http) {
        String rule = "{alert: A, expr: vector(1), annotations: {at: '{{ $externalLabels.site }}'}}";
        http.put("/v1/alert-rules/site", "{interval: 1s, rules: [" + rule + "]}")
                .expect(200);
        Await.untilAsserted(() -> http.get("/api/v1/alerts").has("/data/alerts/0/annotations/at", "test"));
        http.delete("/v1/alert-rules/site");
    }

    private static void changesAllOrNothing(Client http, String file) {
        for (String path : List.of(CONFIG, "/v1/scrapes", "/v1/alert-entries/0", "/api/v1/targets")) {
            assertFalse(http.get(path).expect(200).json().toString().contains("hush"), path);
        }
        String pods = "scrape_configs: [{job_name: pods, scrape_interval: 1s, kubernetes_sd_configs: [{role: pod}]}]";
        assertTrue(upload(http, "", pods)
                .expect(400)
                .at("/detail")
                .startsWith("scrape_configs[0].kubernetes_sd_configs: "));
        upload(http, "?skip_unsupported=true&dry_run=true", pods).expect(200).has("/removed_jobs/0", "node");
        http.put("/v1/scrapes/node", "{\"targets\":[]}").expect(400);
        http.delete("/v1/scrapes/node").expect(400);
        http.get("/v1/scrapes/node").expect(200).has("/source", "prometheus-config");

        upload(http, "?skip_unsupported=true", pods).expect(200).has("/jobs/0", "pods");
        Await.until(() -> MetricsIT.ask(http, "up{job!='windlass'}").isEmpty());
        http.put("/v1/scrapes/node", "{\"targets\":[],\"bearer_token\":\"hush\"}")
                .expect(200)
                .has("/bearer_token", "<secret>");
        upload(http, "", file).expect(400);
        http.put("/v1/scrapes/node", "{\"targets\":[]}").expect(200);
        http.get("/v1/scrapes/node").has("/bearer_token", "");
        http.delete(CONFIG).expect(204);
        http.get(CONFIG).expect(404);
        http.get("/api/v1/scrape_pools").has("/data/scrapePools/0", "node");
    }
}
