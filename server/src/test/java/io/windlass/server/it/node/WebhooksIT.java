package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A receiver on the loopback address gets the events that it subscribed to, across restarts of the
 * node.
 */
@Tag("platform")
class WebhooksIT {
    private static final int PATIENCE_SECONDS = 30;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final AtomicInteger status = new AtomicInteger(200);

    @TempDir
    private Path directory;

    private HttpServer program;

    @BeforeEach
    void listen() throws IOException {
        program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        program.createContext("/hooks", this::serve);
        program.start();
    }

    @AfterEach
    void close() {
        program.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        heard.add(exchange.getRequestHeaders().getFirst("webhook-id") + " " + body);
        exchange.sendResponseHeaders(status.get(), -1);
        exchange.close();
    }

    private String next() throws InterruptedException {
        String message = heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        return message == null ? "nothing" : message;
    }

    @Test
    void aMessageThatHasNotArrivedOutlivesTheNode() throws Exception {
        Launch launch = Launch.on(directory).with("groups.money.partitions=2");
        String url = "http://127.0.0.1:" + program.getAddress().getPort() + "/hooks";
        status.set(503);
        try (RunningServer server = launch.asProcess().startReady()) {
            server.client()
                    .put("/v1/webhooks/w1", "{\"url\":\"" + url + "\",\"events\":[\"shop.*\"]}")
                    .expect(201);
            server.client()
                    .post(
                            "/v1/webhooks/announcements",
                            "{\"message_id\":\"m1\",\"event\":\"shop.open\",\"data\":{\"n\":1}}")
                    .expect(200);
            assertTrue(next().contains("\"data\":{\"n\":1}"));
            server.kill();
        }
        status.set(200);
        try (RunningServer server = launch.startReady()) {
            String message = next();
            assertTrue(message.startsWith("msg_"), message);
            // A message on its way is not sent a second time beside the first.
            awaitEnd(server);
            server.client().post("/v1/webhooks/w1/deliveries/1/resend", "{}").expect(200);
            assertEquals(message, next());
            assertEquals(0, heard.size());
        }
    }

    private static void awaitEnd(RunningServer server) {
        String path = "/v1/webhooks/w1/deliveries";
        Await.until(
                () -> server.client().get(path).body(), deliveries -> !deliveries.contains("\"status\":\"pending\""));
    }
}
