package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Selectors;
import io.windlass.metrics.promql.Series;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrapeTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Labels TARGET = Labels.of("job", "shop", "instance", "a:1");

    @TempDir Path directory;

    private final Scrape scrape =
            new Scrape(
                    new Target(0, "http://a:1/metrics", TARGET, 1_000),
                    new MetricMetadata(SampleRoom.unlimited().metadata()));
    private SampleStore store;

    @BeforeEach
    void open() throws IOException {
        store = SampleStore.open(directory, 100, () -> NOW);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private void page(int second, String text) throws IOException {
        scrape.succeeded(
                store, new Scrape.Page(text, ""), NOW + second * 1_000L, 5, Arrival.uncounted());
    }

    /** The values of a series; {@code stale} where it has ended. */
    private List<String> values(String selector) {
        List<String> values = new ArrayList<>();
        SampleBudget budget = new SampleBudget(1_000);
        for (Series series : store.select(Selectors.parse(selector), 0, Long.MAX_VALUE, budget)) {
            for (int i = 0; i < series.size(); i++) {
                double value = series.value(i);
                values.add(Series.isStale(value) ? "stale" : Double.toString(value));
            }
        }
        return values;
    }

    @Test
    void aSeriesThatIsMissingHasEnded() throws IOException {
        page(0, "a 1\nb 1\n");
        page(1, "a 2\n");
        page(2, "a 3\nb 3\n");

        assertEquals(List.of("1.0", "2.0", "3.0"), values("a"));
        assertEquals(List.of("1.0", "stale", "3.0"), values("b{job=\"shop\"}"));
        assertEquals(List.of("2.0", "1.0", "2.0"), values("scrape_samples_scraped"));
        assertEquals(List.of("2.0", "0.0", "1.0"), values("scrape_series_added"));
    }

    @Test
    void aTargetThatDoesNotAnswerIsDownAndItsSeriesHaveEnded() throws IOException {
        page(0, "a 1\n");
        assertThrows(WireException.class, () -> page(1, "a 2\n<html>\n"));
        scrape.failed(store, NOW + 1_000, 5);
        page(2, "a 3\n");
        scrape.ended(store, NOW + 3_000);
        // The answer to a request that was on its way.
        page(4, "a 5\n");
        scrape.failed(store, NOW + 5_000, 5);

        assertEquals(List.of("1.0", "stale", "3.0", "stale"), values("a"));
        assertEquals(List.of("1.0", "0.0", "1.0", "stale"), values("up"));
    }

    @Test
    void theLabelsOfTheTargetWin() throws IOException {
        page(0, "a{job=\"other\",code=\"x\"} 1\n");

        assertEquals(
                List.of("1.0"),
                values("a{job=\"shop\",exported_job=\"other\",code=\"x\",instance=\"a:1\"}"));
    }

    @Test
    void aWrongJobIsRefusedWithAReason() {
        for (String body :
                List.of(
                        "",
                        "[]",
                        "{}",
                        "{\"targets\":\"a:1\"}",
                        "{\"targets\":[\"http://a/metrics\"]}",
                        "{\"targets\":[\"a:1\"],\"interval_seconds\":0}",
                        "{\"targets\":[\"a:1\"],\"labels\":{\"a b\":\"c\"}}",
                        "{\"targets\":[\"a:1\"],\"labels\":{\"a\":1}}",
                        "{\"targets\":[\"a:1\"],\"target\":1}",
                        "{\"file\":7}")) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            assertThrows(QueryException.class, () -> ScrapeJob.read(0, "shop", bytes), body);
        }
    }

    @Test
    void discoveryFilesMayBeYamlAndShapeTheUrl() {
        String file =
                """
                - targets: [a:1]
                  labels: {__metrics_path__: /probe, __param_target: b c, __meta_rack: r1}
                """;
        ScrapeJob job =
                ScrapeJob.read(0, "shop", "{\"file\":\"f\"}".getBytes(StandardCharsets.UTF_8));

        assertEquals(
                List.of(new Target(0, "http://a:1/probe?target=b+c", TARGET, 15_000)),
                job.targets(ScrapeJob.groups(file.getBytes(StandardCharsets.UTF_8)).get(0)));
    }

    @Test
    void quotedNamesAndEmptyBracesAreRead() throws IOException {
        page(0, "\uFEFFa{ } 1\n{\"http.requests\", \"status.code\" = \"200\"} 2\n");

        assertEquals(List.of("1.0"), values("a"));
        assertEquals(List.of("2.0"), values("{\"http.requests\",\"status.code\"=\"200\"}"));
    }
}
