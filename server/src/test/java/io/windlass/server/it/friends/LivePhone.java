package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.windlass.server.it.harness.Client;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A client of {@code /v1/friends/live}: reports its location and records the messages that it
 * receives.
 */
public final class LivePhone implements WebSocket.Listener {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PATIENCE_SECONDS = 30;

    private final BlockingQueue<JsonNode> told = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final StringBuilder open = new StringBuilder();
    private WebSocket socket;

    /** Connects the phone of a user. */
    public static LivePhone of(Client node, String user) {
        LivePhone phone = new LivePhone();
        URI address = node.base().resolve("/v1/friends/live?user=" + user);
        WebSocket.Builder socket = node.http().newWebSocketBuilder();
        if (!node.key().isEmpty()) {
            socket.header("Authorization", "Bearer " + node.key());
        }
        phone.socket = socket.buildAsync(URI.create(address.toString().replaceFirst("http", "ws")), phone)
                .join();
        return phone;
    }

    /** Reports a location. */
    public void moveTo(double latitude, double longitude) {
        send(String.format(
                Locale.ROOT, "{\"op\":\"location\",\"latitude\":%.7f,\"longitude\":%.7f}", latitude, longitude));
    }

    void send(String message) {
        socket.sendText(message, true).join();
    }

    /** The next message. */
    JsonNode next() throws InterruptedException {
        JsonNode message = told.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertNotNull(message, "no message has come");
        return message;
    }

    /** Fails unless the next message has this {@code op} and is about {@code user}. */
    JsonNode expect(String op, String user) throws InterruptedException {
        JsonNode message = next();
        assertEquals(
                op + " " + user,
                message.path("op").asText() + " " + message.path("user").asText());
        return message;
    }

    /** Skips messages until one has this {@code op} and is about {@code user}. */
    public JsonNode await(String op, String user) throws InterruptedException {
        JsonNode message = next();
        while (!message.path("op").asText().equals(op)
                || !message.path("user").asText().equals(user)) {
            message = next();
        }
        return message;
    }

    /** Waits until the node closes the connection; the code and the reason. */
    String closed() throws Exception {
        return closed.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Disconnects without a close frame. */
    public void hangUp() {
        socket.abort();
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
        open.append(data);
        if (isLast) {
            try {
                told.add(JSON.readTree(open.toString()));
            } catch (JsonProcessingException e) {
                throw new AssertionError("not JSON: " + open, e);
            }
            open.setLength(0);
        }
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closed.complete(code + " " + reason);
        return null;
    }
}
