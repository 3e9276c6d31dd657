package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Receives the webhooks of transfers. */
final class TransferReceiver implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, String> transfersByMessage = new ConcurrentHashMap<>();
    private final HttpServer server;

    TransferReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String id = JSON.readTree(exchange.getRequestBody())
                    .at("/data/transaction_id")
                    .asText();
            transfersByMessage.put(exchange.getRequestHeaders().getFirst("webhook-id"), id);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    /** Points an existing webhook at this receiver. */
    void subscribe(Client http, String webhook) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        http.put("/v1/webhooks/" + webhook, "{\"url\":\"" + url + "\",\"events\":[\"transfer.*\"]}")
                .expect(200);
    }

    /** Waits until it has one message for each of the sorted {@code ids}, and no other. */
    void await(JsonNode ids) {
        Await.untilAsserted(() -> assertEquals(
                ids,
                JSON.valueToTree(transfersByMessage.values().stream().sorted().toList())));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
