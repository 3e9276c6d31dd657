package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.Sealing;
import io.windlass.metrics.forward.ForwardSettings;
import io.windlass.metrics.forward.SampleForwarding;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries of a tenant whose samples lie in a server that answers like VictoriaMetrics. */
class OutsideQueryTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final String MATRIX =
            "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[%s]}}";
    private static final String SERIES =
            "{\"metric\":{\"__name__\":\"a\",\"host\":\"%d\",\"windlass_tenant\":\"7\"},\"values\":[%s]}";

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private HttpServer server;
    private SampleStores stores;
    private QueryApi api;
    private SampleForwarding forwarding;
    private volatile int status = 200;
    private volatile String body = MATRIX.formatted("");

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        stores = new SampleStores(directory, 9, () -> NOW);
        forwarding = new SampleForwarding(
                vertx,
                new ForwardSettings(url, "", url, "victoriametrics", 1 << 20),
                EgressSettings.of(new AddressPolicy(List.of(), false)),
                stores,
                () -> NOW,
                Sealing.NONE);
        api = new QueryApi(
                stores,
                new MetricMetadata(SampleRoom.unlimited().memory()),
                new QueryRoom(new MemoryPool("queries", 1_200_000), 1),
                () -> NOW,
                tenant -> 60_000);
    }

    @AfterEach
    void stop() throws IOException {
        server.stop(0);
        vertx.close().await();
        stores.close();
    }

    private JsonObject ask(QueryApi.Evaluation evaluation, String query) throws IOException {
        DescribedPath path =
                DescribedPath.of("metrics", "GET /api/v1/query", "Asks").needs("query");
        return api.evaluated(evaluation, forwarding.outside(), path)
                .answer(new ApiRequest(7, List.of(), new Parameters("query=" + query, ""), new byte[0]))
                .body()
                .toJsonObject();
    }

    private static ApiAnswer crowded() {
        throw QueryException.unavailable("other queries are running");
    }

    @Test
    void twoAdjacentStaleMarkersAreOneSampleThatIsNotANumber() throws IOException {
        String values = "[1699999990,'1'],[1699999990.999,'NaN'],[1699999991,'NaN'],[1699999992,'NaN']";
        body = MATRIX.formatted(SERIES.formatted(0, values.replace('\'', '"')));

        String answer = ask(api::instant, "a[1m]").encode();

        assertTrue(answer.contains("[[1699999990,\"1\"],[1699999991,\"NaN\"]]"), answer);
    }

    @Test
    void theStoreEvaluatesARequestForWhichOthersLeaveNoMemory() throws IOException {
        assertTrue(ask((asked, samples) -> crowded(), "a").containsKey("warnings"));
    }

    @Test
    void aRefusalDoesNotClaimThatTheStoreHasEvaluatedTheQuery() throws IOException {
        status = 422;
        body = "{\"status\":\"error\",\"error\":\"no\"}";
        assertEquals(new JsonObject(body), ask(api::instant, "a"));
    }

    @Test
    void theLabelOfATenantTakesNoMoreMemory() throws IOException {
        // Each time comes twice, as from a store that keeps duplicates.
        String values = IntStream.range(0, 100)
                .mapToObj(i -> "[%d.5,\"%d\"]".formatted(NOW / 1_000 - 60 + i / 2, i % 2))
                .collect(Collectors.joining(","));
        body = MATRIX.formatted(IntStream.range(0, 100)
                .mapToObj(host -> SERIES.formatted(host, values))
                .collect(Collectors.joining(",")));

        JsonObject answer = ask(api::instant, "sum without (host) (sum_over_time(a[5m]))");

        assertFalse(answer.containsKey("warnings"));
        assertEquals(
                "[{\"metric\":{},\"value\":[1700000000,\"5000\"]}]",
                answer.getJsonObject("data").getJsonArray("result").encode());
    }
}
