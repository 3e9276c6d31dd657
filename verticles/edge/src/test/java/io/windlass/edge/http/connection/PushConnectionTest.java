package io.windlass.edge.http.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocketClient;
import io.windlass.base.client.Await;
import io.windlass.base.client.RawClient;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Quota;
import io.windlass.edge.access.UserStreams;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.listener.OpenConnections;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PushConnectionTest {
    private static final String HANDSHAKE = """
            GET / HTTP/1.1
            Host: x
            Upgrade: websocket
            Connection: Upgrade
            Sec-WebSocket-Version: 13
            Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==

            """.replace("\n", "\r\n");

    private final Vertx vertx = Vertx.vertx();

    /** Vert.x closes a client, with its sockets, once the garbage collector finds it unused. */
    private final WebSocketClient clients = vertx.createWebSocketClient();

    private final HttpSettings settings = HttpSettings.of("127.0.0.1", 0);
    private final Connections connections = new Connections(
            new OpenConnections(),
            new UserStreams(),
            settings.sizes(),
            settings.times(),
            new Callers(List.of(), () -> Quota.UNLIMITED));
    private final AtomicInteger drains = new AtomicInteger();
    private final AtomicInteger closes = new AtomicInteger();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 123, 124, 65_533, 65_534, 200_000})
    void aMessageArrivesWholeAtAClientThatTakesFramesOf64KiB(int length) {
        String head = "€".repeat(length / 3) + "x".repeat(length % 3);
        HttpServer server = sockets(socket -> socket.read(100, asked -> {
            socket.send(head.getBytes(UTF_8), asked);
            socket.flush();
        }));
        CompletableFuture<String> received = new CompletableFuture<>();
        ClientWebSocket client = clients.webSocket();
        client.textMessageHandler(received::complete).exceptionHandler(received::completeExceptionally);

        client.connect(server.actualPort(), "127.0.0.1", "/").await().writeTextMessage("ab");

        assertEquals(head + "ab", received.join());
    }

    @Test
    void aSocketIsFullUntilItsClientHasRead() throws IOException {
        CompletableFuture<Integer> sent = new CompletableFuture<>();
        HttpServer server = sockets(socket -> {
            int messages = 0;
            for (; !socket.isFull() && messages < 1_000_000; messages++) {
                socket.send(new byte[996]);
                socket.flush();
            }
            sent.complete(messages);
        });
        try (RawClient client = new RawClient(server.actualPort())) {
            client.send(HANDSHAKE).readHead();
            assertTrue(sent.join() < 1_000_000, "the socket never became full");
            assertEquals(0, drains.get());

            client.bytes(sent.join() * 1_000);

            Await.until(() -> drains.get() == 1);
        }
        Await.until(() -> closes.get() == 1);
    }

    @Test
    void anEventStreamEndsWithARetryDelayWhenTheServerStops() throws IOException {
        HttpServer server = listen(request -> {
            EventStream events = new EventStream(request);
            events.begin(drains::incrementAndGet, closes::incrementAndGet);
            events.send("{}".getBytes(UTF_8));
            events.flush();
        });
        try (RawClient client = new RawClient(server.actualPort())) {
            assertEquals("text/event-stream", client.get("/").readHead().header("content-type"));
            assertEquals("data: {}\n\n", client.readChunk());

            Future<Void> stopped = server.shutdown(1, TimeUnit.HOURS);

            assertEquals("retry: 2000\n\n", client.readChunk());
            stopped.await();
            assertEquals(1, closes.get());
        }
    }

    private HttpServer sockets(Consumer<TextSocket> onOpen) {
        return listen(request -> connections.upgrade(request, 10_000, socket -> {
            socket.begin(drains::incrementAndGet, closes::incrementAndGet);
            onOpen.accept(socket);
        }));
    }

    private HttpServer listen(Handler<HttpServerRequest> handler) {
        return vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await();
    }
}
