package io.windlass.server.it.node;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import java.util.HashMap;
import java.util.Map;

/** A proxy that answers each POST with 202, then with 503, then executes it and loses the answer, and then works. */
final class FlakyGateway implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final Map<String, Integer> attempts = new HashMap<>();
    private final Client node;
    private final int port = Launch.freePort();

    FlakyGateway(Client node) {
        this.node = node;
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
        int attempt = method.equals("POST") ? attempts.merge(body, 1, Integer::sum) : 0;
        if (attempt == 1) {
            request.response().setStatusCode(202).end("{\"status\":\"PENDING\"}");
        } else if (attempt == 2) {
            request.response().setStatusCode(503).end("{\"code\":\"overloaded\",\"retry\":\"same-id\"}");
        } else {
            vertx.executeBlocking(() -> body.isEmpty()
                            ? node.get(request.uri())
                            : node.send(method, request.uri(), "application/json", body))
                    .onSuccess(got -> {
                        if (attempt == 3) {
                            request.connection().close();
                        } else {
                            request.response().setStatusCode(got.status()).end(got.body());
                        }
                    });
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
