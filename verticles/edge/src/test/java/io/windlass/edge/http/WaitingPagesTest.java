package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.windlass.base.client.Await;
import io.windlass.base.client.RawClient;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Quota;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.http.pages.PageHandler;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.query.Finding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients that leave cannot pile up work behind the pages. */
class WaitingPagesTest {
    private static final int FILE_THREADS = 2;
    private static final int REBALANCES_MAX = 16;
    private static final int PART_BYTES = 256 << 10;

    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void openGate() {
        gate.complete(null);
    }

    @Test
    void aFileIsNotMadeForAClientThatHasLeftAndDelaysNoScrape() throws IOException {
        try (ServerFixture server = new ServerFixture();
                RawClient first = server.connect();
                RawClient second = server.connect();
                RawClient scraper = server.connect()) {
            server.status.gate = gate;
            first.get("/");
            second.get("/");
            Await.until(() -> server.status.arrivals.get() == FILE_THREADS);

            for (String path : List.of("/", "/docs/", "/openapi.json")) {
                long shed = Shed.QUERIES.sum();
                server.connect().get(path).close();
                Await.until(() -> Shed.QUERIES.sum() > shed);
            }
            assertEquals(200, scraper.get("/metrics").read().status());

            gate.complete(null);
            assertEquals(200, first.read().status());
            assertEquals(200, second.read().status());
            assertEquals(FILE_THREADS, server.status.arrivals.get());
        }
    }

    @Test
    void rebalancesCountUntilTheyEnd() throws IOException {
        String path = "/v1/cluster/rebalance?dry_run=true";
        try (ServerFixture server = new ServerFixture();
                RawClient late = server.connect()) {
            server.status.gate = gate;
            for (int count = 1; count <= REBALANCES_MAX; count++) {
                try (RawClient leaving = server.connect()) {
                    leaving.post(path, "");
                    Await.until(server.status.arrivals::get, Integer.valueOf(count)::equals);
                }
            }

            assertEquals(503, late.post(path, "").read().status());

            gate.complete(null);
            Await.until(() -> late.post(path, "").read().status() == 200);
        }
    }

    @Test
    void aPartStaysChargedAfterItsClientHasLeft() throws IOException {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        MemoryPool bodies = new MemoryPool("requests", 64 << 20);
        CompletableFuture<Long> chargedAtClose = new CompletableFuture<>();
        HttpHandler upload = upload(new CounterFeature(), bodies);
        try {
            int port = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                    .requestHandler(request -> {
                        request.connection()
                                .closeHandler(
                                        gone -> vertx.runOnContext(now -> chargedAtClose.complete(bodies.used())));
                        upload.open(request, List.of(), 0);
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            try (RawClient client = new RawClient(port)) {
                client.send("POST /file HTTP/1.1\r\nHost: x\r\nContent-Length: " + 2 * PART_BYTES + "\r\n\r\n");
                client.send(new byte[PART_BYTES]);
                Await.until(() -> bodies.used() > 0);
            }

            assertTrue(chargedAtClose.join() >= PART_BYTES);

            gate.complete(null);
            Await.until(() -> bodies.used() == 0);
        } finally {
            vertx.close().await();
        }
    }

    private <S> HttpHandler upload(Feature<S> feature, MemoryPool bodies) {
        Verb.Inquiry<S> nothing = new Verb.Inquiry<>(Route.at(0), (rows, now) -> new Finding.Found<>(Answer.done()));
        Page.PartsReader<S> reader = new Page.PartsReader<>() {
            @Override
            public Route route(PageRequest request) {
                return Route.at(0);
            }

            @Override
            public Page.Parts<S> open(PageRequest request) {
                return (bytes, isLast) -> {
                    gate.join();
                    return new Page.Reading<>(
                            new Verb.Ask<>(CounterFeature.COUNTER, any -> Read.good(nothing)), any -> Optional.empty());
                };
            }
        };
        SharedHttp shared = SharedHttp.of(
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                new Callers(List.of(), () -> Quota.UNLIMITED),
                bodies,
                new OpenConnections());
        Page<S> page = new Page<>(Endpoint.Method.POST, "/file", Page.About.of("", ""), Optional.empty(), reader);
        return PageHandler.of(feature, page, new CounterService(feature), shared);
    }
}
