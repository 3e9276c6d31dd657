package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.base.client.Await;
import io.windlass.edge.dns.Resolver;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs against an exporter and a name server on the loopback address. */
class ScrapesTest {
    private static final int PROBES = 100;

    /** Sends every discovered target to the exporter of the test. */
    private static final String PROBING = """
            relabel_configs:
              - {source_labels: [__address__], target_label: instance}
              - {regex: '__meta_(.*)', action: labelmap}
              - {target_label: __address__, replacement: 'EXPORTER'}
            """;

    private final Vertx vertx = Vertx.vertx();
    private final List<HttpServerRequest> held = new ArrayList<>();
    private final BlockingQueue<HttpServerRequest> slow = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    private SampleStores stores;
    private Scrapes scrapes;
    private String exporter;
    private int closing;
    private volatile long aheadMillis;

    @BeforeEach
    void start() throws IOException {
        stores = new SampleStores(directory.resolve("samples"), 10_000, System::currentTimeMillis);
        var server = vertx.createHttpServer().requestHandler(this::serve);
        exporter = "127.0.0.1:" + server.listen(0, "127.0.0.1").await().actualPort();
        Context context = vertx.getOrCreateContext();
        AddressPolicy policy = new AddressPolicy(List.of(), false);
        var names = new SingletonDnsServerAddressStreamProvider(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), NameServer.start(vertx)));
        Path search = Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.1\nsearch lan test\n");
        scrapes = new Scrapes(
                new Scraper.Surroundings(
                        vertx,
                        context,
                        vertx.createSharedWorkerExecutor("scrapes", 2),
                        stores,
                        new MetricMetadata(stores.room().memory()),
                        () -> System.currentTimeMillis() + aheadMillis),
                new ScrapeClient(vertx, context, EgressSettings.of(policy), false),
                new DnsDiscovery(
                        vertx, policy, new Resolver(names, directory.resolve("hosts"), search, System::nanoTime)),
                10_000);
    }

    @AfterEach
    void stop() throws IOException {
        // As in a node: closing Vert.x interrupts its workers, which closes a file that one of them is writing.
        stores.close();
        vertx.close().await();
    }

    private void serve(HttpServerRequest request) {
        if (request.path().equals("/metrics")) {
            request.response().end("a 1\n");
        } else if (request.path().equals("/many")) {
            request.response()
                    .end(IntStream.rangeClosed(0, 10_000)
                            .mapToObj("a%d 1\n"::formatted)
                            .collect(Collectors.joining()));
        } else if (request.path().equals("/slow")) {
            slow.add(request);
        } else if (request.path().equals("/closing")) {
            if (closing++ % 2 == 0) {
                request.connection().close();
            } else {
                request.response().end("a 1\n");
            }
        } else if (request.path().equals("/probe")) {
            // No probe is answered until all of them are under way.
            held.add(request);
            request.connection().closeHandler(closed -> held.remove(request));
            if (held.size() >= PROBES && "10".equals(request.getHeader("X-Prometheus-Scrape-Timeout-Seconds"))) {
                held.forEach(one -> one.response().end("probe_success 1\n"));
                held.clear();
            }
        }
    }

    private void follow(int tenant, String job) {
        scrapes.follow(tenant, Map.of("shop", job.replace("EXPORTER", exporter)));
    }

    private ScrapePool.Status pool(int tenant) {
        scrapes.discover();
        return scrapes.pools(tenant).get(0);
    }

    private void await(int tenant, Function<Scraper, String> shown, List<String> expected) {
        Await.untilAsserted(() -> assertEquals(
                expected, pool(tenant).active().stream().map(shown).sorted().toList()));
    }

    private static Function<Scraper, String> label(String name) {
        return scraper -> scraper.target().labels().get(name);
    }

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

    @Test
    void filesComeAndGoAndABrokenOneKeepsItsTargets() throws IOException {
        Path first = Files.writeString(directory.resolve("a.yml"), "- targets: [a]");
        Files.writeString(directory.resolve("other.json"), "[{\"targets\":[\"c\"]}]");
        String job = "file_sd_configs: [{files: ['%s/*.yml'], refresh_interval: 1ms}]\n";
        follow(0, job.formatted(directory) + PROBING);
        await(0, label("filepath"), List.of(first.toString()));

        // A file that is written in place is empty for a moment, which is a valid list of no targets.
        Path broken = Files.writeString(directory.resolve("a.new"), "- targets: [hush");
        Files.move(broken, first, StandardCopyOption.ATOMIC_MOVE);
        Files.writeString(directory.resolve("b.yml"), "- targets: [b]");
        await(0, label("instance"), List.of("a", "b"));
        String error =
                Await.until(() -> pool(0).errors(), all -> !all.isEmpty()).get(0);
        assertTrue(error.startsWith(first + ": ") && !error.contains("hush"), error);

        Files.delete(first);
        await(0, label("instance"), List.of("b"));
        follow(2, job.formatted(directory) + PROBING);
        assertTrue(Await.until(() -> pool(2).errors(), all -> !all.isEmpty())
                .get(0)
                .endsWith("only tenant 0 may name files of the host"));
        assertEquals(List.of(), pool(2).active());
    }

    @Test
    void namesGiveTargetsOfEachType() {
        String names = """
                dns_sd_configs:
                  - names: [service]
                  - {names: [host.test, absent.test], type: A, port: 1}
                  - {names: [host.test], type: AAAA, port: 2}
                  - {names: [host.test], type: MX, port: 3}
                  - {names: [host.test], type: NS, port: 4}
                """;
        follow(0, names + PROBING);

        await(0, label("instance"), List.of("127.0.0.1:1", "[::1]:2", "a.test:3", "a.test:4", "a.test:9100"));
        await(0, label("dns_srv_record_target"), List.of("", "", "", "", "a.test."));
        Await.until(() -> pool(0).errors().equals(List.of("absent.test: no records")));
    }

    @Test
    void anAnswerThatIsTooLongForUdpComesWhole() {
        follow(0, "dns_sd_configs: [{names: [many.test]}]\n" + PROBING);

        assertEquals(NameServer.MANY, Await.until(() -> pool(0).active().size(), size -> size > 0));
    }

    @Test
    void anotherTenantLearnsNoPrivateAddressFromAName() {
        follow(2, "dns_sd_configs: [{names: [host.test], type: A, port: 1}]\n" + PROBING);

        Await.until(() -> pool(2).errors().equals(List.of("host.test: no records")));
        assertEquals(Map.of(), scrapes.unscraped(2, Optional.empty()));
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
    void aBrokenFileLeavesTargetsUnscrapedAndAnEmptyDirectoryDoesNot() throws IOException {
        follow(0, "file_sd_configs: [{files: ['%s/*.json']}]".formatted(directory));
        Await.until(() -> !pool(0).errors().isEmpty());
        assertEquals(Map.of(), scrapes.unscraped(0, Optional.empty()));

        Path broken = Files.writeString(directory.resolve("a.json"), "[{");
        follow(0, "file_sd_configs: [{files: ['%s']}]".formatted(broken));
        Await.until(() -> scrapes.unscraped(0, Optional.empty()).containsKey("shop"));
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
    void targetsGoOnUntilTheirNewSourceHasAnswered() throws InterruptedException {
        follow(0, "targets: [a, b]\n" + PROBING);
        List<Scraper> before = pool(0).active();

        follow(0, "http_sd_configs: [{url: 'http://EXPORTER/slow'}]\n" + PROBING.replace("__meta_", "__none_"));
        HttpServerRequest request = slow.take();
        assertEquals(before, pool(0).active());
        request.response().end("[{\"targets\":[\"a\"]}]");

        Await.until(() -> pool(0).active().equals(before.subList(0, 1)));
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
