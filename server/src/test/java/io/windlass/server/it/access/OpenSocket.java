package io.windlass.server.it.access;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A WebSocket that records its messages and its end. */
final class OpenSocket implements WebSocket.Listener {
    final CompletableFuture<String> closed = new CompletableFuture<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final WebSocket socket;

    OpenSocket(Client client, String target) {
        URI address = URI.create(client.base().resolve(target).toString().replaceFirst("http", "ws"));
        socket = client.http()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + client.key())
                .buildAsync(address, this)
                .join();
    }

    /** Sends a message, and waits for one that contains {@code expected}. */
    void ask(String message, String expected) {
        messages.clear();
        socket.sendText(message, true).join();
        await(expected);
    }

    void await(String expected) {
        Await.until(messages::toString, all -> all.contains(expected));
    }

    void renew(Client with, String expected) {
        ask("{\"op\":\"renew\",\"access_token\":\"" + with.key() + "\"}", expected);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
        messages.add(data.toString());
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closed.complete(code + " " + reason);
        return null;
    }
}
