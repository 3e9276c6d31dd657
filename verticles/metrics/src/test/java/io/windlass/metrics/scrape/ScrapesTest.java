package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.base.client.Await;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The scrapes of targets: their health, their times, and the end of their series. */
class ScrapesTest extends LoopbackScrapes {
    @Test
    void allProbesOfOneExporterRunSideBySide() {
        List<String> probes =
                IntStream.range(0, PROBES).mapToObj(i -> "switch" + i).toList();

        follow(0, "targets: " + probes + "\nmetrics_path: /probe\ninterval_seconds: 1\n" + PROBING);

        await(0, one -> one.state().health(), probes.stream().map(any -> "up").toList());
    }

    @Test
    void aTargetThatNeverAnswersIsDownAfterItsTimeOut() {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /never, scrape_interval: 100ms}");

        await(0, one -> one.state().error(), List.of("the time-out of 100ms has passed"));
    }

    @Test
    void aConnectionThatClosesBeforeItsAnswerCostsNoScrape() {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /closing, interval_seconds: 1}");

        Scraper scraper = pool(0).active().get(0);

        assertEquals(
                "",
                Await.until(scraper::state, state -> state.startMillis() > 0).error());
    }

    @Test
    void aChangedJobKeepsItsScrapersAndItsIntervalCountsAtOnce() {
        follow(0, "{targets: ['EXPORTER'], scrape_interval: 1y}");
        Scraper first = pool(0).active().get(0);

        follow(0, "{targets: ['EXPORTER'], interval_seconds: 1}");

        assertSame(first, pool(0).active().get(0));
        await(0, one -> one.state().health(), List.of("up"));
    }

    @Test
    void tooManyTargetsAreAllDown() {
        follow(0, "targets: [a, b]\ntarget_limit: 1\nscrape_interval: 100ms\n" + PROBING);

        String error = "target_limit exceeded (2 targets, limit 1)";
        await(0, one -> one.state().error(), List.of(error, error));
    }

    private List<Series> stored(String metric) throws IOException {
        return stores.of(0).select(Selectors.parse(metric), 0, Long.MAX_VALUE / 2, new SampleBudget(1_000));
    }

    @Test
    void aScrapeThatIsUnderWayCountsWhenAnotherNodeTakesItsTarget() throws InterruptedException {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /slow, interval_seconds: 1}");
        HttpServerRequest request = slow.take();

        scrapes.handOver();
        request.response().end("a 1\n");

        Await.until(() -> stored("a").size() == 1);
    }

    @Test
    void aFormerLeaderBeginsNoScrapeUntilItLeadsAgain() throws IOException {
        AtomicInteger slots = new AtomicInteger();
        scrapes.skipWhile(() -> slots.incrementAndGet() <= 2);
        follow(0, "{targets: ['EXPORTER'], interval_seconds: 1}");

        Await.until(() -> stored("up").size() == 1);

        int scraped = stored("up").get(0).size();
        assertTrue(scraped <= slots.get() - 2);
    }

    @Test
    void aNodeThatIsCutOffRecordsNoTargetAsDown() throws InterruptedException, IOException {
        scrapes.cutOff(true);
        follow(0, "{targets: ['EXPORTER'], metrics_path: /slow, interval_seconds: 1}");
        HttpServerRequest request = slow.take();

        scrapes.cutOff(false);
        request.response().setStatusCode(503).end();
        HttpServerRequest next = slow.take();
        assertEquals(List.of(), stored("up"));

        next.response().setStatusCode(503).end();
        Await.until(() -> stored("up").size() == 1);
    }

    @Test
    void aTargetWhoseScrapeWaitsForBusyWorkersCountsAsUnscraped() throws InterruptedException {
        CompletableFuture<Void> work = new CompletableFuture<>();
        for (int i = 0; i < 2; i++) {
            vertx.createSharedWorkerExecutor("scrapes").executeBlocking(work::get, false);
        }
        follow(0, "{targets: ['EXPORTER'], metrics_path: /slow, interval_seconds: 1}");
        slow.take().response().end("a 1\n");
        Map<String, String> inTime = scrapes.unscraped(0, Optional.empty());

        aheadMillis = 60_000;
        Map<String, String> late = scrapes.unscraped(0, Optional.empty());
        work.complete(null);

        assertEquals(Map.of(), inTime);
        assertEquals(Set.of("shop"), late.keySet());
        Await.until(() -> scrapes.unscraped(0, Optional.empty()).isEmpty());
    }

    @Test
    void aTargetWhoseNewSeriesLackRoomCountsAsUnscraped() {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /many, interval_seconds: 1}");

        Await.until(() -> scrapes.unscraped(0, Optional.empty()).toString(), why -> why.contains(Scrape.NO_ROOM));
    }

    @Test
    void aTargetWithANewAddressAndTheSameLabelsGoesOn() {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /never, scrape_interval: 1y}");
        Scraper first = pool(0).active().get(0);

        follow(0, "{targets: ['EXPORTER'], params: {token: [new]}, interval_seconds: 1}");

        assertEquals(List.of(first), pool(0).active());
        await(0, one -> one.state().health(), List.of("up"));
    }

    @Test
    void theSeriesOfARelabeledTargetEndAfterTheirSuccessorsHaveBegun() throws IOException {
        String job = "{static_configs: [{targets: ['EXPORTER'], labels: {team: %s}}], scrape_interval: %s}";
        follow(0, job.formatted("ops", "100ms"));
        Await.until(() -> stored("a").size() == 1);

        follow(0, job.formatted("platform", "1s"));
        Series old = Await.until(() -> stored("a{team='ops'}").get(0), ScrapesTest::hasEnded);

        assertTrue(stored("a{team='platform'}").get(0).time(0) <= old.time(old.size() - 1) + 500);
    }

    @Test
    void aScrapeThatBeginsWhileItsTargetIsRemovedIsFollowedByAStaleMarker() throws IOException {
        scrapes.skipWhile(() -> {
            // The event loop is about to scrape, and learns of the removal only afterwards.
            CompletableFuture.runAsync(() -> scrapes.follow(0, Map.of())).join();
            aheadMillis = 100;
            return false;
        });

        follow(0, "{targets: ['EXPORTER'], interval_seconds: 1}");

        Await.until(() -> stored("up").size() == 1);
        Await.until(() -> stored("up").getFirst(), ScrapesTest::hasEnded);
    }

    private static boolean hasEnded(Series series) {
        return Series.isStale(series.value(series.size() - 1));
    }

    @Test
    void aTimeOutAfterTheNodeHasStoodStillLeavesTheTargetAlone() throws InterruptedException, IOException {
        follow(0, "{targets: ['EXPORTER'], metrics_path: /slow, interval_seconds: 1}");
        slow.take();
        aheadMillis = 5_000;

        slow.take();

        assertEquals(List.of(), stored("up"));
        assertEquals(Map.of("shop", "the node stood still during the scrape"), scrapes.unscraped(0, Optional.empty()));
    }

    @Test
    void aTargetIsNotDownBecauseTheNodeLacksMemoryForItsPage() throws IOException {
        stores.room().arriving().acquire(stores.room().arriving().limit());
        follow(0, "{targets: ['EXPORTER'], interval_seconds: 1}");

        Scraper.State state =
                Await.until(pool(0).active().get(0)::state, last -> last.error().contains("at once"));

        assertEquals("unknown", state.health());
        assertEquals(Set.of("shop"), scrapes.unscraped(0, Optional.empty()).keySet());
        assertEquals(List.of(), stored("up"));
    }
}
