package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Vertx;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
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

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Integer> answers = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private SampleStores here;
    private SampleStores there;
    private HttpServer server;
    private volatile int undoneStatus;
    private SampleForwarding forwarding;

    @BeforeEach
    void start() throws IOException {
        here = new SampleStores(directory.resolve("here"), 100, () -> NOW);
        there = new SampleStores(directory.resolve("there"), 100, () -> NOW);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/write", this::take);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/api/v1/write";
        forwarding = new SampleForwarding(
                vertx,
                new RemoteWriteTarget(url, "secret"),
                EgressSettings.of(new AddressPolicy(List.of(), false)),
                here.room().forwarding(),
                () -> NOW);
        forwarding.start(here);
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
        answers.add(503);
        answers.add(429);
        add(1);
        assertEquals("503 Bearer secret", next());
        add(2);
        assertEquals("429 Bearer secret", next());
        assertEquals("204 Bearer secret", next());
        assertEquals("204 Bearer secret", next());

        assertEquals(1, all(there).size());
        assertEquals(2, all(there).get(0).size());
        assertEquals(all(here).get(0).labels(), all(there).get(0).labels());
        assertEquals(0, forwarding.left());
    }

    @Test
    void samplesThatAreRefusedAreNotSentAgain() throws Exception {
        answers.add(400);
        add(1);
        assertEquals("400 Bearer secret", next());
        add(2);
        assertEquals("204 Bearer secret", next());

        assertEquals(2.0, all(there).get(0).value(0));
        assertEquals(1, forwarding.left());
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
        assertEquals(3, forwarding.left());
    }

    @Test
    void aStopSendsWhatWaits() throws Exception {
        add(1);
        forwarding.stop().toCompletionStage().toCompletableFuture().join();

        assertEquals(1, all(there).size());
    }
}
