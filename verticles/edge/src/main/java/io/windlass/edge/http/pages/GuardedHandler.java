package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.ForeignPages;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A built-in page that requires a scope.
 *
 * @param gate admits or refuses callers
 * @param scope the required scope
 * @param page answers the request
 */
record GuardedHandler(Gate gate, Endpoint.Scope scope, Consumer<HttpServerRequest> page)
        implements HttpHandler {
    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        Optional<Problem> refusal =
                gate.admit(Responder.authorization(request), scope)
                        .refusal()
                        .or(() -> ForeignPages.readRefusal(request));
        if (refusal.isPresent()) {
            Responder.send(request.response(), refusal.get());
        } else {
            page.accept(request);
        }
    }
}
