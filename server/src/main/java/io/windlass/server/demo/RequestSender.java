package io.windlass.server.demo;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.windlass.base.retry.Backoff;
import io.windlass.server.nodeapi.NodeApi;
import java.util.function.Consumer;

/**
 * Sends requests to one node over many connections, retrying each until it has an answer. A
 * transfer carries its id, so sending it again is safe. Used on one event loop.
 */
final class RequestSender {
    private static final int TRIES = 10;
    private static final Backoff BACKOFF = new Backoff(50, 5_000);
    private static final int PROBLEM = 400;

    private final Vertx vertx;
    private final NodeApi node;

    /** A request to deliver. */
    record Parcel(HttpMethod method, String path, JsonObject body, Consumer<Verdict> onVerdict) {}

    RequestSender(Vertx vertx, NodeApi node) {
        this.vertx = vertx;
        this.node = node;
    }

    /** Sends a request; its verdict comes on the event loop. */
    void send(Parcel parcel) {
        send(parcel, 1);
    }

    private void send(Parcel parcel, int tries) {
        node.request(parcel.method.name(), parcel.path, NodeApi.JSON, parcel.body.toBuffer())
                .onSuccess(response -> answered(parcel, tries, response))
                .onFailure(trouble -> again(parcel, tries, "no-connection"));
    }

    private void answered(Parcel parcel, int tries, NodeApi.Response response) {
        int status = response.status();
        String code = code(response);
        if (Verdict.isPassing(status)) {
            again(parcel, tries, code);
        } else {
            boolean replay = "true".equals(response.headers().get("Idempotency-Replayed"));
            parcel.onVerdict.accept(Verdict.of(status, replay, code));
        }
    }

    private void again(Parcel parcel, int tries, String code) {
        if (tries == TRIES) {
            parcel.onVerdict.accept(new Verdict(Verdict.Kind.UNDELIVERED, code));
            return;
        }
        vertx.setTimer(BACKOFF.millis(tries), timer -> send(parcel, tries + 1));
    }

    private static String code(NodeApi.Response response) {
        if (response.status() < PROBLEM) {
            return "";
        }
        return response.json().getString("code", "status-" + response.status());
    }
}
