package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.RequestRouter;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.partition.Reply;
import java.util.Optional;
import java.util.function.Function;

/**
 * The pages of every node that need a key: tokens, and operator actions. Used on event loops.
 *
 * @param status executes the queries and actions
 * @param callers the known keys
 */
record GuardedPages(NodeStatus status, Callers callers) {

    private static final Problem NOT_OWNER =
            Gate.forbidden("only a key of tenant 0 with the scope operate runs the cluster");

    /** Each plans on a worker, also after its client has left. */
    private static final int REBALANCES_MAX = 16;

    private static final Answer BUSY =
            new Unavailable(Unavailable.Reason.OVERLOADED, "too many rebalances are being planned: try again later");

    void addTo(RequestRouter router) {
        HttpGate gate = new HttpGate(callers);
        TokenPage tokens = new TokenPage(callers);
        router.add(
                "POST",
                "/v1/tokens",
                new KeyedPage(new GuardedHandler(gate, Optional.empty(), tokens::issue), Optional.of(tokens::isValid)));
        router.add("POST", "/v1/tokens/renew", new GuardedHandler(gate, Optional.empty(), tokens::renew));
        router.add("GET", "/v1/whoami", new GuardedHandler(gate, Optional.empty(), new WhoAmIPage(callers)::show));
        router.add(
                "GET",
                "/v1/audit/digest",
                new GuardedHandler(
                        gate,
                        Optional.of(Permission.of(Grant.CLUSTER, Endpoint.Scope.READ)),
                        (request, caller) -> digest(request)));
        // Each node must execute these two itself, so the answer of another must not be repeated.
        router.add(
                "POST",
                "/v1/cluster/handover",
                forOperators(request ->
                        ClusterPages.plain(request, () -> status.handOver().map(Answer::done))));
        router.add(
                "POST",
                "/v1/cluster/clock",
                forOperators(request ->
                        ClusterPages.plain(request, () -> Future.succeededFuture(Answer.done(status.confirmClock())))));
        router.add(
                "GET",
                "/v1/cluster",
                new GuardedHandler(
                        gate,
                        Optional.of(Permission.of(Grant.CLUSTER, Endpoint.Scope.READ)),
                        (request, caller) -> NodePages.json(
                                request.response(), status.cluster().state())));
        operate(router, "remove", request -> ClusterPages.remove(status.cluster(), request));
        TaskLimit rebalances = new TaskLimit(REBALANCES_MAX);
        operate(
                router,
                "rebalance",
                request -> rebalances
                        .tryStart(() -> ClusterPages.rebalance(status.cluster(), request))
                        .orElse(Future.succeededFuture(BUSY)));
        operate(router, "partitions", request -> ClusterPages.split(status.cluster(), request));
        operate(router, "format", request -> ClusterPages.plain(request, status::raiseFormat));
    }

    private void operate(RequestRouter router, String verb, Function<HttpServerRequest, Future<Answer>> action) {
        router.add("POST", "/v1/cluster/" + verb, new KeyedPage(forOperators(action), Optional.empty()));
    }

    private GuardedHandler forOperators(Function<HttpServerRequest, Future<Answer>> action) {
        return new GuardedHandler(
                new HttpGate(callers),
                Optional.of(Permission.of(Grant.CLUSTER, Endpoint.Scope.OPERATE)),
                (request, caller) -> answer(request, caller, action));
    }

    private void answer(HttpServerRequest request, Caller caller, Function<HttpServerRequest, Future<Answer>> action) {
        HttpServerResponse response = request.response();
        if (!callers.mayRunCluster(caller.principal())) {
            Responder.send(response, NOT_OWNER);
            return;
        }
        action.apply(request)
                .onSuccess(answer -> caller.record(
                        HttpGate.action(request),
                        Problem.statusOf(answer),
                        () -> Responder.send(response, Reply.of(answer))))
                .onFailure(bug -> Responder.fail(response, bug));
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
}
