package io.windlass.edge.http.push;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.listener.LargeReply;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves a watch endpoint over a WebSocket (RFC 6455) if the client requests one, else as
 * server-sent events (HTML Living Standard, section 9.2).
 *
 * @param reader reads requests to the endpoint
 * @param unread counts the large updates of one client
 */
public record WatchHandler<S>(
        Feature<S> feature,
        Verb.Watch<S> verb,
        Service service,
        StreamReader reader,
        Connections connections,
        Rendering rendering,
        Supplier<LargeReply> unread)
        implements HttpHandler {
    private static final int QUEUE_BYTES = 64 * 1_024;

    /** The client has nothing to say but a new token. */
    private static final int RENEWAL_BYTES_MAX = 16 * 1_024;

    /** Creates the handler for a watch endpoint. */
    public static <S> WatchHandler<S> of(
            Feature<S> feature,
            Endpoint<S> endpoint,
            Verb.Watch<S> verb,
            Service service,
            SharedHttp shared,
            Connections connections) {
        StreamReader reader = StreamReader.of(feature, endpoint, service, shared);
        return new WatchHandler<>(
                feature,
                verb,
                service,
                reader,
                connections,
                new Rendering(),
                () -> new LargeReply(shared.replies(feature), true));
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        reader.read(request, path, connections).ifPresent(read -> open(request, read));
    }

    private void open(HttpServerRequest request, Request parsed) {
        // A connection can only become a WebSocket while its request has not ended.
        request.pause();
        service.call(feature, verb, parsed, reply -> {
            request.resume();
            Responder.attempt(request.response(), () -> begin(request, reply, parsed));
        });
    }

    private void begin(HttpServerRequest request, Reply reply, Request parsed) {
        if (!reply.isAccepted()) {
            Responder.send(request.response(), reply);
            return;
        }
        if (request.response().closed()) {
            // The client has already disconnected, so a close handler would never run.
            return;
        }
        // Only now, because a node that starts lacks the tables that this needs.
        Read<Verb.Watching<S>> read = verb.reader().read(parsed);
        if (read instanceof Read.Bad<Verb.Watching<S>> bad) {
            Responder.send(request.response(), Problem.of(bad.why()));
            return;
        }
        Verb.Watching<S> watching = ((Read.Good<Verb.Watching<S>>) read).value();
        Consumer<PushConnection> feed = line -> new NewsFeed(line, rendering, unread.get())
                .begin(onNews -> service.watch(feature, watching, parsed, onNews));
        if (request.canUpgradeToWebSocket()) {
            connections.upgrade(request, QUEUE_BYTES, socket -> {
                feed.accept(socket);
                socket.read(RENEWAL_BYTES_MAX, ignored -> {});
            });
        } else {
            EventStream events = new EventStream(request);
            if (request.method().equals(HttpMethod.HEAD)) {
                request.response().end();
            } else {
                feed.accept(events);
            }
        }
    }
}
