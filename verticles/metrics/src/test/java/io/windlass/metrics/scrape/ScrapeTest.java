package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.scrape.job.Jobs;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrapeTest {
    private static final long NOW = 1_700_000_000_000L;

    @TempDir
    Path directory;

    private final Scrape scrape = new Scrape(
            Jobs.target("{targets: ['a:1']}"),
            new MetricMetadata(SampleRoom.unlimited().memory()));
    private SampleStore store;

    @BeforeEach
    void open() throws IOException {
        store = SampleStore.open(directory, 100, () -> NOW);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private String page(int second, String text) throws IOException {
        return scrape.succeeded(store, new Scrape.Page(text, ""), NOW + second * 1_000L, 5, Arrival.uncounted());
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
        scrape.ended(store, NOW + 2_500, NOW + 3_000);
        // The answer to a request that was on its way.
        page(4, "a 5\n");
        scrape.failed(store, NOW + 5_000, 5);

        assertEquals(List.of("1.0", "stale", "3.0", "stale"), values("a"));
        assertEquals(List.of("1.0", "0.0", "1.0", "stale"), values("up"));
    }

    @Test
    void aTargetThatHasComeBackBeforeItsMarkersDoesNotEnd() throws IOException {
        page(0, "a 1\nb 1\n");
        new Scrape(scrape.target(), new MetricMetadata(SampleRoom.unlimited().memory()))
                .succeeded(store, new Scrape.Page("a 2\n", ""), NOW + 1_000, 5, Arrival.uncounted());

        scrape.ended(store, NOW + 500, NOW + 1_500);

        assertEquals(List.of("1.0", "2.0"), values("a"));
        assertEquals(List.of("1.0", "1.0"), values("up"));
        assertEquals(List.of("1.0", "stale"), values("b"));
    }

    @Test
    void aNodeThatDoesNotLeadPublishesItsSuccessesButNotItsFailures() throws IOException {
        SampleRoom room = SampleRoom.unlimited();
        room.publishWhile(() -> false);
        store.close();
        store = new SampleStores(directory, 100, () -> NOW, room).of(0);
        page(0, "a 1\n");
        scrape.failed(store, NOW + 1_000, 5);
        assertEquals(List.of("1.0", "0.0"), values("up"));

        store.unconfirmed().publish(time -> true);

        assertEquals(List.of("1.0"), values("up"));
        assertEquals(List.of("1.0"), values("a"));
    }

    @Test
    void theLabelsOfTheTargetWin() throws IOException {
        page(0, "a{job=\"other\",code=\"x\"} 1\n");

        assertEquals(List.of("1.0"), values("a{job=\"shop\",exported_job=\"other\",code=\"x\",instance=\"a:1\"}"));
    }

    private void change(String members) {
        scrape.change(Jobs.target("targets: ['a:1']\n" + members));
    }

    @Test
    void boundsAndQuantilesAreWrittenAsOpenMetricsDoes() throws IOException {
        page(0, """
                other{le="1"} 1
                # TYPE h histogram
                h_bucket{le="0"} 1
                h_bucket{le="0.00001"} 1
                h_bucket{le="1.0E-4"} 1
                h_bucket{le="1"} 1
                h_bucket{le="2.50"} 1
                h_bucket{le="100000"} 1
                h_bucket{le="1048576"} 1
                h_bucket{le="inf"} 1
                # TYPE "s.t" summary
                {"s.t",quantile="1",le="1"} 1
                """);

        for (String bound : "0.0 1e-05 0.0001 1.0 2.5 100000.0 1.048576e+06 +Inf".split(" ", -1)) {
            assertEquals(List.of("1.0"), values("h_bucket{le=\"" + bound + "\"}"), bound);
        }
        assertEquals(List.of("1.0"), values("other{le=\"1\"}"));
        assertEquals(List.of("1.0"), values("{\"s.t\",quantile=\"1.0\",le=\"1\"}"));
    }

    @Test
    void changedRulesEndOnlyTheSeriesThatTheyChange() throws IOException {
        page(0, "a 1\nb 1\nc 1\n");
        change("""
                metric_relabel_configs:
                  - {source_labels: [__name__], regex: b, action: drop}
                  - {source_labels: [__name__], regex: c, target_label: __name__, replacement: d}
                """);
        page(1, "a 2\nb 2\nc 2\n");

        assertEquals(List.of("1.0", "2.0"), values("a"));
        assertEquals(List.of("1.0", "stale"), values("b"));
        assertEquals(List.of("1.0", "stale"), values("c"));
        assertEquals(List.of("2.0"), values("d"));
        assertEquals(List.of("3.0", "2.0"), values("scrape_samples_post_metric_relabeling"));
    }

    @Test
    void aSeriesGoesOnWhenAnotherLineMakesIt() throws IOException {
        change("metric_relabel_configs: [{regex: id, action: labeldrop}]");
        page(0, "a{id=\"1\"} 1\n");
        page(1, "a{id=\"2\"} 2\n");

        assertEquals(List.of("1.0", "2.0"), values("a"));
    }

    @Test
    void aSeriesWithItsOwnTimeEndsOnlyIfTheJobTracksIt() throws IOException {
        page(0, "a 1 " + (NOW - 5) + "\n");
        page(1, "");
        change("track_timestamps_staleness: true");
        page(2, "b 1 " + NOW + "\n");
        page(3, "");

        assertEquals(List.of("1.0"), values("a"));
        assertEquals(List.of("1.0", "stale"), values("b"));
    }

    @Test
    void aPageBeyondTheSampleLimitMakesNoSeries() throws IOException {
        change("sample_limit: 1");
        assertThrows(WireException.class, () -> page(0, "a 1\nb 1\n"));
        scrape.failed(store, NOW, 5);

        assertEquals(List.of(), values("{__name__=~\"a|b\"}"));
        assertEquals(List.of("2.0"), values("scrape_samples_scraped"));
    }

    @Test
    void aSeriesWithTooLongLabelsCostsItsNeighboursNothing() throws IOException {
        page(0, "a 1\nb{c=\"" + "d".repeat(70_000) + "\"} 1\ne 1\n");

        assertEquals(List.of("1.0", "1.0", "1.0"), values("{__name__=~\"a|b|e|up\"}"));
    }

    @Test
    void quotedNamesAndEmptyBracesAreRead() throws IOException {
        page(0, "\uFEFFa{ } 1\n{\"http.requests\", \"status.code\" = \"200\"} 2\n");

        assertEquals(List.of("1.0"), values("a"));
        assertEquals(List.of("2.0"), values("{\"http.requests\",\"status.code\"=\"200\"}"));
    }

    private static String users(int count) {
        return IntStream.range(0, count)
                .mapToObj(user -> "cart{user=\"" + user + "\"} 1\n")
                .collect(Collectors.joining());
    }

    @Test
    void aLeakyTargetStaysUpAndKeepsItsKnownSeries() throws IOException {
        PartMemory part = PartMemory.alone("series", 1_000_000);
        store.close();
        store = new SampleStores(directory, 100_000, () -> NOW, new SampleRoom(part, () -> true)).of(0);
        assertEquals("", page(0, "a 1\n"));
        page(1, users(5_000) + "a 2\n");
        String error = page(2, users(10_000) + "a 3\n");

        assertTrue(error.contains("job \"shop\" cannot grow"), error);
        assertEquals(List.of("1.0", "2.0", "3.0"), values("a"));
        assertEquals(List.of("1.0", "1.0", "1.0"), values("up"));
        assertEquals(List.of("1.0", "1.0"), values("cart{user='500'}"));
        assertTrue(part.free() > 80_000, part.free() + " bytes");

        // As after a restart: the store knows the series, and the scrape does not.
        long used = part.used();
        new Scrape(scrape.target(), new MetricMetadata(part.of("metrics")))
                .succeeded(store, new Scrape.Page(users(5_000) + "a 4\n", ""), NOW + 3_000, 5, Arrival.uncounted());
        assertEquals(List.of("1.0", "2.0", "3.0", "4.0"), values("a"));
        assertTrue(part.used() < used + 10_000);
    }

    @Test
    void aNewTargetHasItsUpBeyondTheLimitOfSeries() throws IOException {
        assertTrue(page(0, users(200)).contains("metrics.series"));

        assertEquals(List.of("1.0"), values("up"));
        assertEquals(100, values("cart").size());
    }

    @Test
    void samplesWithTimestampsInSecondsAreReported() throws IOException {
        assertTrue(page(0, "a 1 " + NOW / 1_000 + "\nb 1\n").startsWith("1 samples are older than the retention"));
        assertEquals(List.of("1.0", "1.0"), values("{__name__=~'a|b|up'}"));
    }

    @Test
    void aPageThatLackedMemoryDoesNotCountTowardsTheNext() throws IOException {
        scrape.change(Jobs.target("{targets: ['a:1'], sample_limit: 1}"));
        Arrival full = Arrival.uncounted();
        full.close();
        assertThrows(NoRoomException.class, () -> scrape.succeeded(store, new Scrape.Page("a 1\n", ""), NOW, 5, full));

        page(1, "a 2\n");

        assertEquals(List.of("1.0"), values("scrape_samples_scraped"));
    }
}
