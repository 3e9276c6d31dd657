package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.ForeignPages;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Permission;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A built-in page that requires a key.
 *
 * @param gate admits or refuses callers
 * @param permission the required right; empty if any key or token will do
 * @param page answers the request
 */
record GuardedHandler(HttpGate gate, Optional<Permission> permission, BiConsumer<HttpServerRequest, Caller> page)
        implements HttpHandler {
    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        HttpGate.Entry entry =
                permission.map(needed -> gate.admit(request, needed)).orElseGet(() -> gate.identify(request));
        Optional<Problem> refusal = entry.refusal()
                .or(() -> permission.isEmpty() ? Gate.checkRate(entry.caller()) : Optional.empty())
                .or(() -> ForeignPages.readRefusal(request));
        if (refusal.isPresent()) {
            Responder.send(request.response(), refusal.get());
        } else {
            page.accept(request, entry.caller());
        }
    }
}
