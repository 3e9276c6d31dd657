package io.windlass.server.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Receives the webhooks of transfers. */
final class TransferReceiver implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, String> transfersByMessage = new ConcurrentHashMap<>();
    private final Queue<Signed> requests = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    /** The text that Standard Webhooks signs, and the header with the signatures. */
    private record Signed(String content, String signatures) {}

    TransferReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Headers headers = exchange.getRequestHeaders();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String message = headers.getFirst("webhook-id");
            requests.add(new Signed(
                    String.join(".", message, headers.getFirst("webhook-timestamp"), body),
                    headers.getFirst("webhook-signature")));
            transfersByMessage.put(
                    message, JSON.readTree(body).at("/data/transaction_id").asText());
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

    /** Asserts that every request so far has a signature by {@code secret}. */
    void assertSignedWith(String secret) {
        byte[] key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
        for (Signed request : requests) {
            String signature = "v1," + Base64.getEncoder().encodeToString(hmac(key, request.content));
            assertTrue(request.signatures.contains(signature), request::toString);
        }
    }

    private static byte[] hmac(byte[] key, String content) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(content.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
