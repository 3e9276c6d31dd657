package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Principal;

/** {@code GET /v1/whoami}: the tenant and the grants of the caller. */
record WhoAmIPage(Callers callers) {
    void show(HttpServerRequest request, Caller caller) {
        Principal principal = caller.principal();
        NodePages.json(request.response(), out -> {
            out.number("tenant", Integer.toUnsignedLong(principal.tenant()));
            if (!principal.keyId().isEmpty()) {
                out.text("key_id", principal.keyId());
            }
            principal.user().ifPresent(user -> out.text("user", user));
            out.texts("grants", principal.grants().stream().map(Grant::text).toList());
            out.flag("runs_cluster", callers.mayRunCluster(principal));
        });
    }
}
