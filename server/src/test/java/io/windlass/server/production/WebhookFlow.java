package io.windlass.server.production;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The wallet's main flow up to its far end, a receiver of webhooks on the loopback address. */
final class WebhookFlow {
    private WebhookFlow() {}

    /** Fails unless each kind of event of the flow arrives. */
    static void run(Client http) throws IOException {
        Set<String> received = ConcurrentHashMap.newKeySet();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(new ObjectMapper()
                    .readTree(exchange.getRequestBody())
                    .path("type")
                    .asText());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            String webhook = "{\"url\":\"http://127.0.0.1:%d/\",\"events\":[\"*\"]}"
                    .formatted(receiver.getAddress().getPort());
            http.put("/v1/webhooks/books", webhook).expect(201);
            MainFlow.WALLET_ACROSS_PARTITIONS.runToEnd(http, "hooked");
            Await.until(
                    () -> received,
                    types -> types.containsAll(Set.of("account.opened", "transfer.succeeded", "hold.placed")));
            http.delete("/v1/webhooks/books").expect(200);
        } finally {
            receiver.stop(0);
        }
    }
}
