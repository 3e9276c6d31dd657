package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.access.Callers;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.field.FieldType;
import java.util.Optional;

/**
 * The pages of every node that need a key: tokens for web pages, and operator actions. Used on
 * event loops.
 *
 * @param status executes the queries and actions
 * @param callers the known keys
 */
record GuardedPages(NodeStatus status, Callers callers) {
    void addTo(PathTrie<HttpHandler> handlers) {
        Gate gate = new Gate(callers);
        handlers.add(
                "POST",
                "/v1/tokens",
                new GuardedHandler(gate, Endpoint.Scope.READ, new TokenPage(callers)));
        handlers.add(
                "GET",
                "/v1/audit/digest",
                new GuardedHandler(gate, Endpoint.Scope.READ, this::digest));
        handlers.add(
                "POST",
                "/v1/cluster/handover",
                new GuardedHandler(gate, Endpoint.Scope.OPERATE, this::handOver));
        handlers.add(
                "POST",
                "/v1/cluster/remove",
                new GuardedHandler(gate, Endpoint.Scope.OPERATE, this::remove));
        handlers.add(
                "POST",
                "/v1/cluster/format",
                new GuardedHandler(gate, Endpoint.Scope.OPERATE, this::raiseFormat));
    }

    private void digest(HttpServerRequest request) {
        String partition = request.getParam("partition", "");
        Optional<Document> digest = status.digest(partition);
        if (digest.isPresent()) {
            NodePages.json(request.response(), digest.get());
        } else {
            String detail = "partition must be the number of a partition of this node";
            Malformed unknown = new Malformed(FieldType.INVALID_FIELD, "partition", detail);
            Responder.send(request.response(), Problem.of(unknown));
        }
    }

    private void handOver(HttpServerRequest request) {
        answer(request, status.handOver());
    }

    private void remove(HttpServerRequest request) {
        answer(request, status.remove(request.getParam("node", "")));
    }

    private void raiseFormat(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        status.raiseFormat()
                .onSuccess(
                        answer -> {
                            if (answer instanceof Answer.Accepted raised) {
                                NodePages.json(response, raised.document());
                            } else {
                                Responder.send(response, Problem.of((Unavailable) answer));
                            }
                        })
                .onFailure(bug -> Responder.fail(response, bug));
    }

    private static void answer(HttpServerRequest request, Future<Document> result) {
        HttpServerResponse response = request.response();
        result.onSuccess(document -> NodePages.json(response, document))
                .onFailure(bug -> Responder.fail(response, bug));
    }
}
