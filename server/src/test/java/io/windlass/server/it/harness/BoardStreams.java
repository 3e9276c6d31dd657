package io.windlass.server.it.harness;

import java.net.URI;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Opens the streams of leaderboards. */
public final class BoardStreams {
    private BoardStreams() {}

    /** The list grows with each text that arrives. */
    public static List<String> watch(Client node, String id) {
        List<String> heard = new CopyOnWriteArrayList<>();
        URI address = URI.create(node.base()
                .resolve("/v1/leaderboards/" + id + "/live")
                .toString()
                .replaceFirst("http", "ws"));
        node.http()
                .newWebSocketBuilder()
                .buildAsync(address, new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
                        heard.add(data.toString());
                        from.request(1);
                        return null;
                    }
                })
                .join();
        return heard;
    }
}
