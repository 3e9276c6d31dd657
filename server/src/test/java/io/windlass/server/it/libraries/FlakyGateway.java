package io.windlass.server.it.libraries;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import java.util.HashMap;
import java.util.Map;

/** A proxy that answers each attempt of a request as its script says. */
final class FlakyGateway implements AutoCloseable {
    private static final String PROBLEM = "{\"code\":\"%s\",\"outcome\":\"not-executed\",\"retry\":\"%s\"}";

    private final Vertx vertx = Vertx.vertx();
    private final Map<String, Integer> attempts = new HashMap<>();
    private final Client node;
    private final Script script;
    private final int port = Launch.freePort();

    enum Act {
        PENDING,
        OVERLOADED,
        FORBIDDEN,
        /** Executes the request, and closes the connection. */
        LOSE,
        PASS
    }

    interface Script {
        /** Attempts count from 0. */
        Act act(String request, int attempt);
    }

    FlakyGateway(Client node, Script script) {
        this.node = node;
        this.script = script;
        vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> answer(request, body.toString())))
                .listen(port, "127.0.0.1")
                .await();
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    private void answer(HttpServerRequest request, String body) {
        String method = request.method().name();
        String whole = method + " " + request.uri() + " " + body;
        Act act = script.act(whole, attempts.merge(whole, 1, Integer::sum) - 1);
        switch (act) {
            case PENDING -> end(request, 202, "{\"status\":\"PENDING\"}");
            case OVERLOADED -> end(request, 503, PROBLEM.formatted("overloaded", "same-id"));
            case FORBIDDEN -> end(request, 403, PROBLEM.formatted("forbidden", "never"));
            default ->
                vertx.executeBlocking(() -> body.isEmpty()
                                ? node.get(request.uri())
                                : node.send(method, request.uri(), "application/json", body))
                        .onSuccess(got -> {
                            if (act == Act.LOSE) {
                                request.connection().close();
                            } else {
                                end(request, got.status(), got.body());
                            }
                        });
        }
    }

    private static void end(HttpServerRequest request, int status, String body) {
        request.response()
                .setStatusCode(status)
                .putHeader("Content-Type", "application/json")
                .end(body);
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
