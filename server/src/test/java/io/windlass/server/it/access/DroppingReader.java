package io.windlass.server.it.access;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A client that knows only the positions that its stream has told it, and connects again whenever it has to. */
final class DroppingReader {
    private static final Pattern POSITION = Pattern.compile("^id: (.+)$|\"cut\":\"([^\"]+)\"", Pattern.MULTILINE);
    private static final Pattern ITEM = Pattern.compile("\"(?:transaction_id|value)\":\"([^\"]+)\"");

    final List<String> items = new ArrayList<>();
    private final Kind kind;
    private final Client client;
    private final String target;
    private String position = "";
    private Iterator<String> messages = Collections.emptyIterator();
    private Runnable disconnect = () -> {};

    enum Kind {
        EVENTS,
        SOCKET,
        EXPORT
    }

    /** {@code target} begins now, or for an export at the start. */
    DroppingReader(Kind kind, Client client, String target) {
        this.kind = kind;
        this.client = client;
        this.target = target;
        while (kind != Kind.EXPORT && position.isEmpty()) {
            take();
        }
    }

    void readUntil(int count) {
        while (items.size() < count) {
            take();
        }
    }

    void drop() {
        disconnect.run();
        messages = Collections.emptyIterator();
    }

    private void take() {
        String message = Await.until(this::next, text -> !text.isEmpty());
        POSITION.matcher(message)
                .results()
                .findFirst()
                .ifPresent(found -> position = found.group(found.group(1) == null ? 2 : 1));
        Matcher item = ITEM.matcher(message);
        if (item.find()) {
            items.add(item.group(1));
        }
    }

    /** Empty if the connection has ended. */
    private String next() throws IOException, InterruptedException {
        StringBuilder message = new StringBuilder();
        try {
            if (!messages.hasNext()) {
                drop();
                messages = kind == Kind.SOCKET ? subscribe() : request();
            }
            while (messages.hasNext()) {
                String line = messages.next();
                message.append(line).append('\n');
                if (kind != Kind.EVENTS || line.isEmpty()) {
                    return message.toString();
                }
            }
        } catch (UncheckedIOException lost) {
            drop();
        }
        return "";
    }

    private Iterator<String> request() throws IOException, InterruptedException {
        String from = kind == Kind.EXPORT && !position.isEmpty() ? "&from=" + position : "";
        HttpRequest.Builder request = HttpRequest.newBuilder(client.base().resolve(target + from))
                .header("Accept", kind == Kind.EXPORT ? "application/x-ndjson" : "text/event-stream");
        if (kind == Kind.EVENTS && !position.isEmpty()) {
            request.header("Last-Event-ID", position);
        }
        Stream<String> lines = client.http()
                .send(request.build(), HttpResponse.BodyHandlers.ofLines())
                .body();
        disconnect = lines::close;
        return lines.iterator();
    }

    private Iterator<String> subscribe() {
        Texts texts = new Texts();
        URI address = URI.create("ws://" + client.base().getAuthority() + "/v1/stream");
        WebSocket socket =
                client.http().newWebSocketBuilder().buildAsync(address, texts).join();
        disconnect = socket::abort;
        String from = position.isEmpty() ? "now" : position;
        socket.sendText(
                        NoReplicaIT.json("{'op':'subscribe','id':'s','features':['wallet'],'progress':true,"
                                + "'types':'%s','from':'%s'}".formatted(target, from)),
                        true)
                .join();
        return Stream.generate(texts::take).takeWhile(text -> !text.isEmpty()).iterator();
    }

    /** The whole messages of a socket, and an empty one at its end. */
    private static final class Texts implements WebSocket.Listener {
        private final BlockingQueue<String> whole = new LinkedBlockingQueue<>();
        private final StringBuilder begun = new StringBuilder();

        String take() {
            try {
                return whole.take();
            } catch (InterruptedException stopped) {
                throw new AssertionError("no further message came", stopped);
            }
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            begun.append(data);
            if (isLast) {
                whole.add(begun.toString());
                begun.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            whole.add("");
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            whole.add("");
        }
    }
}
