package io.windlass.edge.http.push;

import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.connection.TextSocket;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.signals.LiveMeters;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.signal.Conversation;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.OpenDesk;
import io.windlass.kernel.signal.SharedMessage;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Joins the connection of a client with its conversation at a signal desk. Used on its event loop.
 */
final class LiveConnection implements LiveClient {
    private static final int MISTAKES_MAX = 100;

    private final PushConnection connection;
    private final Verb.Converse<?> verb;
    private Request request;
    private OpenDesk desk;
    private Conversation conversation;
    private int mistakes;

    LiveConnection(PushConnection connection, Verb.Converse<?> verb, Request request) {
        this.connection = connection;
        this.verb = verb;
        this.request = request;
    }

    /** Tells the conversation when the client has caught up, and when it has gone. */
    void begin(Runnable onClose) {
        connection.begin(() -> tell(Conversation::ready), () -> {
            request = null;
            onClose.run();
            tell(Conversation::close);
        });
    }

    /** Whether the client is connected, and has no desk yet. */
    boolean isWaiting() {
        return request != null;
    }

    /** Opens the conversation, if the client waits for that. */
    void join(OpenDesk found) {
        if (isWaiting()) {
            desk = found;
            conversation = verb.opening().open(desk.desk(), request, this);
            request = null;
            desk.wake();
        }
    }

    private void tell(Consumer<Conversation> news) {
        if (conversation != null) {
            news.accept(conversation);
            desk.wake();
        }
    }

    @Override
    public boolean isReady() {
        return !connection.isFull();
    }

    @Override
    public void send(Document message) {
        LiveMeters.MESSAGES.increment();
        connection.send(LiveText.of(message));
    }

    @Override
    public void send(SharedMessage message, String name, long tenths) {
        LiveMeters.MESSAGES.increment();
        connection.send(LiveText.head(message, name), LiveText.tail(tenths));
    }

    @Override
    public void flush() {
        LiveMeters.WRITES.increment();
        connection.flush();
    }

    /** Passes a message of the client to the conversation. */
    void hear(TextSocket socket, byte[] text) {
        try {
            Read<Map<String, Object>> read = JsonReader.read(text);
            Optional<Malformed> mistake = read instanceof Read.Good<Map<String, Object>> good
                    ? conversation.hear(good.value(), desk.nowNanos())
                    : Optional.of(((Read.Bad<Map<String, Object>>) read).why());
            mistake.ifPresent(why -> refuse(socket, why));
            desk.wake();
        } catch (RuntimeException | Error exception) {
            InternalErrors.HTTP.add(exception);
            socket.fail();
        }
    }

    private void refuse(TextSocket socket, Malformed mistake) {
        mistakes++;
        if (mistakes > MISTAKES_MAX) {
            socket.close(TextSocket.CloseCode.POLICY, mistake.code());
            return;
        }
        Document error = out -> {
            out.text("op", "error");
            out.text("code", mistake.code());
            out.text("field", mistake.field());
            out.text("detail", mistake.detail());
        };
        socket.send(LiveText.of(error));
        socket.flush();
    }
}
