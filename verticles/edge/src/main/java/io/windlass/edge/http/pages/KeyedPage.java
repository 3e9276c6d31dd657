package io.windlass.edge.http.pages;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.KeyedRequest;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A page of the node whose {@code Idempotency-Key}s the group money keeps. */
record KeyedPage(GuardedHandler guarded, Optional<Predicate<Buffer>> answerCheck) implements HttpHandler {
    private static final int ROOM_BYTES = 4_096;

    @Override
    public IdempotencyFeature keyNotes() {
        return IdempotencyFeature.MONEY;
    }

    @Override
    public Optional<KeyUse> keyUse(HttpMethod method) {
        // A page that stores nothing must not wait for a leader.
        boolean isKept = answerCheck.isEmpty() || guarded.gate().callers().log().isWritable();
        return isKept ? Optional.of(KeyUse.plain(true)) : Optional.empty();
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        new GuardedHandler(guarded.gate(), guarded.permission(), this::serve).open(request, path, startNanos);
    }

    private void serve(HttpServerRequest request, Caller caller) {
        // These pages refuse a token, which must not leave a note either.
        if (request instanceof KeyedRequest keyed && caller.principal().kind() != Principal.Kind.TOKEN) {
            keyed.collect(
                    new MemoryPool("requests", ROOM_BYTES),
                    body -> guarded.page().accept(keyed, caller),
                    why -> Responder.send(keyed.response(), why));
        } else {
            guarded.page().accept(request, caller);
        }
    }
}
