package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Targets that are scraped, and what queries find of them after a kill. */
public class MetricsIT {

    @TempDir
    private Path data;

    static JsonNode ask(Client http, String query) {
        String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
        return http.get("/api/v1/query?query=" + encoded).expect(200).json().at("/data/result");
    }

    public static double await(Client http, String query) {
        JsonNode found = Await.until(() -> ask(http, query), series -> !series.isEmpty());
        return Double.parseDouble(found.at("/0/value/1").asText());
    }

    @Test
    @Tag("full")
    void samplesAndJobsOutliveAKill() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget()) {
            outliveAKill(target);
        }
    }

    @Test
    void queriesAndRulesFindScrapedBoundsInEitherSpelling() throws IOException {
        try (ScrapedTarget target = new ScrapedTarget();
                RunningServer server = Launch.on(data).startReady()) {
            Client http = server.client();
            String job = "{\"targets\":[\"%s\"],\"metrics_path\":\"/bounds\",\"interval_seconds\":1}";
            http.put("/v1/scrapes/shop", job.formatted(target.address())).expect(200);
            assertEquals(8, await(http, "sum(wait_bucket{le='1.0'}) + sum(pause{quantile='1.0'})"));

            assertEquals("3", ask(http, "wait_bucket{le='1'}").at("/0/value/1").asText());
            assertEquals("5", ask(http, "pause{quantile='1'}").at("/0/value/1").asText());
            String rules = "groups: [{name: g, interval: 1s, rules: [{record: fast, expr: 'wait_bucket{le=\"1\"}'}]}]";
            http.send("PUT", "/v1/alert-rules/shop", "application/yaml", rules).expect(200);
            assertEquals(3, await(http, "fast"));
        }
    }

    /** The requests of Grafana's Prometheus data source, which sends forms by POST. */
    private static void answersGrafana(Client http) {
        long now = System.currentTimeMillis() / 1_000 + 1;
        String range = "start=" + (now - 60) + "&end=" + now;
        String match = range + "&limit=40000&match%5B%5D=visits_total";
        form(http, "query", "query=1%2B1&time=4").has("/data/result/1", "2");
        form(http, "query_range", range + "&step=1&query=visits_total").has("/data/result/0/metric/pool", "a");
        form(http, "query_range", range + "&step=0.01&query=vector(1)").has("/data/result/0/values/6000/1", "1");
        form(http, "series", match).has("/data/0/job", "shop");
        form(http, "labels", match).has("/data/4", "pool");
        form(http, "label/job/values", match).has("/data/0", "shop");
        form(http, "query_exemplars", range + "&query=up").has("/status", "success");
        form(http, "format_query", "query=a%2Fb").has("/data", "a / b");
        http.get("/api/v1/label/__name__/values?" + match).has("/data/0", "visits_total");
        http.get("/api/v1/status/buildinfo").has("/data/version", "3.0.0");
        http.get("/api/v1/rules?type=alert&group_limit=40").has("/status", "success");
        http.get("/api/v1/rules?type=none").expect(400).has("/errorType", "bad_data");
        await(http, "windlass_samples_damaged_blocks == 0");
        http.get("/api/v1/metadata?metric=windlass_ready&limit=1").has("/data/windlass_ready/0/type", "gauge");
    }

    private static Got form(Client http, String path, String form) {
        return http.send("POST", "/api/v1/" + path, "application/x-www-form-urlencoded", form)
                .expect(200);
    }

    private void outliveAKill(ScrapedTarget target) throws IOException {
        String job = "{\"http\":\"http://%s/found\",\"interval_seconds\":1,\"labels\":{\"pool\":\"a\"}}"
                .formatted(target.address());
        double before;
        try (RunningServer server = Launch.on(data).asProcess().startReady()) {
            Client http = server.client();
            http.put("/v1/scrapes/shop", "{}").problem(400, "invalid-field", "not-executed", "never");
            http.put("/v1/scrapes/shop", job).expect(200).has("/name", "shop");
            await(http, "visits_total{job=\"shop\",pool=\"a\"} > 1");
            answersGrafana(http);
            // Samples are written every second, so those of two seconds ago are there.
            await(http, "visits_total offset 2s");
            before = ask(http, "visits_total offset 2s").at("/0/value/1").asDouble();
            http.send("PUT", "/metrics/job/dump", "text/plain", "rows 7\n").expect(200);
            server.kill();
        }
        long killed = System.currentTimeMillis();
        target.hide();
        try (RunningServer server = Launch.on(data).startReady()) {
            Client http = server.client();
            assertTrue(await(http, "max_over_time(visits_total[5m])") >= before);
            assertEquals(0, await(http, "up{job=\"shop\"} == 0"));
            assertEquals(7, await(http, "rows and timestamp(rows) * 1000 > " + killed));
            http.get("/v1/scrapes/shop").expect(200).has("/labels/pool", "a");
            http.delete("/v1/scrapes/shop").expect(204);
            http.get("/v1/scrapes/shop").expect(404);
        }
    }
}
