package io.windlass.edge.http.socket;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Callers;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Upgrades requests for {@code /v1/stream} to WebSockets (RFC 6455).
 *
 * @param inFlight counts the requests of all its sockets
 */
public record StreamHandler(
        PathTrie<HttpHandler> handlers,
        Callers callers,
        StreamLimits limits,
        Connections connections,
        AtomicInteger inFlight)
        implements HttpHandler {

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        if (!request.canUpgradeToWebSocket()) {
            request.response()
                    .putHeader(HttpHeaders.UPGRADE, "websocket")
                    .putHeader(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE);
            Responder.send(request.response(), Problem.of(ProblemKind.UPGRADE_REQUIRED, "open a WebSocket here"));
            return;
        }
        HttpGate.Entry entry = new HttpGate(callers).identify(request);
        Optional<Problem> refusal = entry.refusal().or(() -> connections.admitStream(request));
        if (refusal.isPresent()) {
            Responder.send(request.response(), refusal.get());
            return;
        }
        StreamService service = new StreamService(handlers, entry.caller());
        connections.upgrade(
                request, limits.queueBytes(), socket -> new StreamSocket(socket, service, limits, inFlight).begin());
    }
}
