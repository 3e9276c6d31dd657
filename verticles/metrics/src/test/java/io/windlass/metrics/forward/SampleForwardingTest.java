package io.windlass.metrics.forward;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Vertx;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.metrics.SampleCopy;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends samples to a server that keeps them in a store of its own, or refuses to. */
class SampleForwardingTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int PATIENCE_SECONDS = 60;
    private static final int QUEUE_BYTES = 2 << 20;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Integer> answers = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private SampleStores here;
    private SampleStores there;
    private HttpServer server;
    private String url;
    private volatile int undoneStatus;
    private SampleForwarding forwarding;

    @BeforeEach
    void start() throws IOException {

        there = new SampleStores(directory.resolve("there"), 1_000, () -> NOW);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/write", this::take);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/api/v1/write";
        open(url, "");
    }

    /** Begins a run of the node, without an orderly end of the forwarding before it. */
    private void open(String to, String queryUrl) throws IOException {
        if (here != null) {
            here.close();
        }
        here = new SampleStores(directory.resolve("metrics"), 1_000, () -> NOW);
        forwarding = new SampleForwarding(
                vertx,
                new ForwardSettings(to, "secret", queryUrl, "", QUEUE_BYTES),
                EgressSettings.of(new AddressPolicy(List.of(), false)),
                here,
                () -> NOW,
                Sealing.NONE);
    }

    private void flush() {
        forwarding.start().await();
        forwarding.stop().await();
    }

    private void add(int tenant, String metric, long from, int count) throws IOException {
        SampleBatch batch = here.of(tenant).batch();
        batch.series(Labels.of(Labels.METRIC, metric));
        for (int i = 0; i < count; i++) {
            batch.add(from + i, Math.sin((double) from + i));
        }
        here.of(tenant).add(batch);
    }

    @AfterEach
    void stop() throws IOException {
        server.stop(0);
        vertx.close().toCompletionStage().toCompletableFuture().join();
        here.close();
        there.close();
    }

    private void take(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        Integer asked = answers.poll();
        int status = asked == null ? 204 : asked;
        if (status == 204) {
            int tenant = Integer.parseInt(exchange.getRequestHeaders().getFirst("X-Scope-OrgID"));
            SampleBatch batch = there.of(tenant).batch();
            WriteRequest.read(Snappy.decompress(body, Arrival.uncounted()), batch, metadata -> {});
            if (IntStream.range(0, batch.size()).anyMatch(i -> batch.time(i) < NOW)) {
                byte[] words = "out of order sample".getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(undoneStatus, words.length);
                exchange.getResponseBody().write(words);
                exchange.close();
                return;
            }
            there.of(tenant).add(batch);
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
        heard.add(status + " " + exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private void add(double value) throws IOException {
        SampleBatch batch = here.of(7).batch();
        batch.series(Labels.of(Labels.METRIC, "load", "host", "a"));
        batch.add(NOW + (long) value, value);
        here.of(7).add(batch);
    }

    private String next() throws InterruptedException {
        return heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static List<Series> all(SampleStores stores) throws IOException {
        SampleBudget budget = new SampleBudget(1_000);
        return stores.of(7).select(Selectors.parse("load"), 0, Long.MAX_VALUE, budget);
    }

    @Test
    void samplesWaitForAStoreThatIsAwayForAMoment() throws Exception {
        forwarding.start().await();
        answers.add(401);
        answers.add(429);
        add(1);
        assertEquals("401 Bearer secret", next());
        add(2);
        assertEquals("429 Bearer secret", next());
        assertEquals("204 Bearer secret", next());
        assertEquals("204 Bearer secret", next());

        assertEquals(1, all(there).size());
        assertEquals(2, all(there).get(0).size());
        assertEquals(all(here).get(0).labels(), all(there).get(0).labels());
        assertEquals(0, forwarding.lost());
    }

    @Test
    void samplesThatAreRefusedAreNotSentAgain() throws Exception {
        forwarding.start().await();
        answers.add(400);
        add(1);
        assertEquals("400 Bearer secret", next());
        add(2);
        assertEquals("204 Bearer secret", next());

        assertEquals(2.0, all(there).get(0).value(0));
        assertEquals(1, forwarding.lost());
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    void aSampleThatIsLateOnlyForTheOtherStoreCostsNoOther(int status) throws Exception {
        undoneStatus = status;
        SampleBatch batch = here.of(7).batch();
        for (int host = 0; host < 50; host++) {
            batch.series(Labels.of(Labels.METRIC, "load", "host", "h" + host));
            batch.add(host % 20 == 3 ? NOW - 1 : NOW, 1);
        }
        here.of(7).add(batch);
        forwarding.stop().toCompletionStage().toCompletableFuture().join();

        assertEquals(47, all(there).size());
        assertEquals(47, forwarding.sent());
        assertEquals(3, forwarding.lost());
    }

    @Test
    void aStopSendsWhatWaits() throws Exception {
        add(1);
        forwarding.stop().toCompletionStage().toCompletableFuture().join();

        assertEquals(1, all(there).size());
    }

    @Test
    void aCrashLosesNoSampleThatOnlyTheQueueHas() throws IOException {
        open(url, url);
        add(7, "load", NOW, 100);
        assertEquals(0, here.of(7).cardinality().series());

        open(url, url);
        flush();

        assertEquals(100, all(there).get(0).size());
        assertEquals(0, forwarding.queuedBytes());
    }

    @Test
    void aDamagedRecordCostsNoOther() throws IOException {
        add(1);
        add(2);
        Path file = directory.resolve("metrics/forward/7/settings/0");
        byte[] bytes = Files.readAllBytes(file);
        bytes[12]++;
        Files.write(file, bytes);
        assertTrue(FileKind.damage(SampleCopy.KINDS, new FileView(directory), "metrics/forward/7/settings/0")
                .isPresent());

        open(url, "");
        flush();

        assertArrayEquals(new double[] {2}, all(there).get(0).values());
    }

    @Test
    void aFullQueueOfCopiesDropsTheOldestAndCountsThem() throws IOException {
        add(7, "load", NOW, 400_000);
        assertTrue(forwarding.queuedBytes() < 1.1 * QUEUE_BYTES);

        flush();

        assertTrue(forwarding.lost() > 0);
        assertEquals(400_000, forwarding.sent() + forwarding.lost());
    }

    @Test
    void aFullQueueOfTheOutsideStoreRefusesNewSamplesOfItsTenant() throws IOException {
        open(url, url);
        add(7, "load", NOW, 400_000);

        assertThrows(NoRoomException.class, () -> add(1));
        add(8, "load", NOW, 1);
        flush();

        assertEquals(400_001, forwarding.sent());
    }

    @Test
    void lateSamplesTravelApart() throws IOException {
        undoneStatus = 400;
        add(7, "load", NOW - 7_200_000, 1);
        add(7, "load", NOW, 2);
        add(7, "load", NOW - 1_000, 3);

        flush();

        assertEquals(List.of(2L, 4L), List.of(forwarding.sent(), forwarding.lost()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nativeHistogramsArriveWhole(boolean isOutside) throws IOException {
        open(url, isOutside ? url : "");
        BucketCounts buckets = BucketCounts.of(new TreeMap<>(Map.of(0, 1.0, 1, 2.0, 3, 4.0)));
        List<Histogram> sent = List.of(
                new Histogram(
                        new Histogram.Shape(-2, 0.001, List.of()),
                        13,
                        -2.5,
                        1,
                        buckets,
                        BucketCounts.of(new TreeMap<>(Map.of(-2, 5.0))),
                        true),
                new Histogram(
                        new Histogram.Shape(Histogram.Shape.CUSTOM, 0, List.of(1.0, 2.0, 5.0)),
                        7,
                        9,
                        0,
                        buckets,
                        BucketCounts.NONE,
                        false));
        SampleBatch batch = here.of(7).batch();
        batch.series(Labels.of(Labels.METRIC, "load"));
        batch.add(NOW, sent.get(0));
        batch.add(NOW + 1, sent.get(1));
        here.of(7).add(batch);

        flush();

        Series got = all(there).get(0);
        assertEquals(
                sent, List.of(got.histogram(0).orElseThrow(), got.histogram(1).orElseThrow()));
        assertEquals(2, forwarding.sent());
    }

    @Test
    void theRemoteWriteOfAFileOutlastsARestartAndEndsWithTheFile() throws Exception {
        open("", "");
        forwarding.follow(0, """
                global: {external_labels: {site: berlin}}
                remote_write:
                  - url: %s
                    bearer_token: own
                    headers: {X-Scope-OrgID: '7'}
                    write_relabel_configs: [{source_labels: [__name__], regex: noise, action: drop}]
                """.formatted(url));
        open("", "");
        add(0, "load", NOW, 1);
        add(0, "noise", NOW, 1);
        add(1, "load", NOW, 1);
        flush();

        assertEquals("204 Bearer own", next());
        assertEquals("berlin", all(there).get(0).labels().get("site"));
        add(0, "load", NOW + 1, 2);
        forwarding.follow(0, "{}");
        assertEquals(List.of(1L, 2L), List.of(forwarding.sent(), forwarding.lost()));
        assertEquals(List.of(), ForwardQueue.names(directory.resolve("metrics/forward/0"), ".*"));
    }

    @Test
    void aRuleGetsTheHistogramsOfItsTenantUnlessSamplesAreStillQueued() {
        server.createContext("/7/api/v1/query", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("""
                    {"data":{"resultType":"vector","result":[
                      {"metric":{},"histogram":[1,{"count":"6","sum":"9","buckets":
                        [[1,"-2","-1","1"],[3,"-0.1","0.1","2"],[0,"4","8","3"]]}]},
                      {"metric":{},"histogram":[1,{"count":"3","sum":"9","buckets":
                        [[0,"1","3","1"],[0,"5","+Inf","2"]]}]}]}}
                    """.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        OutsideStore store = new OutsideStore(
                new ForwardSettings(url, "", url.replace("api/v1/write", "{tenant}"), "mimir", 1),
                forwarding.shared.http());
        SampleBudget budget = new SampleBudget(100_000);

        assertEquals(
                List.of("-2.0 -1.0 1.0", "-0.1 0.1 2.0", "4.0 8.0 3.0", "1.0 3.0 1.0", "5.0 Infinity 2.0"),
                new Engine(store.of(7))
                        .instant("wait", NOW, budget).series().stream()
                                .flatMap(one -> one.histogram(0).orElseThrow().buckets().stream())
                                .map(one -> one.lower() + " " + one.upper() + " " + one.count())
                                .toList());
        assertThrows(QueryException.class, () -> store.of(8).instant("wait", NOW, budget));
        store.noteBacklog(7);
        assertThrows(QueryException.class, () -> store.of(7).instant("wait", NOW, budget));
    }
}
