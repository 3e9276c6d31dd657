package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.endpoint.Principal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Sends mail over few connections to each relay, since relays refuse more. On one event loop. */
final class SmtpExchanges {
    /** For each relay of the owner, and for each other tenant, so that none takes all workers. */
    private static final int CONNECTIONS_MAX = 3;

    private static final int WORKERS = 16;
    private static final long TIMEOUT_SECONDS = 25;

    private final Vertx vertx;
    private final Egress egress;
    private final WorkerExecutor ownerWorkers;
    private final WorkerExecutor tenantWorkers;

    /** The unfinished mails of a tenant to a relay that no other one waits for. */
    private final Map<List<Object>, Deque<Future<CallResult>>> last = new HashMap<>();

    SmtpExchanges(Vertx vertx, Egress egress) {
        this.vertx = vertx;
        this.egress = egress;
        this.ownerWorkers = vertx.createSharedWorkerExecutor("mail", WORKERS);
        this.tenantWorkers = vertx.createSharedWorkerExecutor("mail-of-tenants", WORKERS);
    }

    Future<CallResult> send(MailCall call) {
        boolean isOwner = call.tenant() == Principal.OWNER;
        List<Object> relay = isOwner ? List.of(call.relay().host(), call.relay().port()) : List.of(call.tenant());
        Deque<Future<CallResult>> mails = last.computeIfAbsent(relay, first -> new ArrayDeque<>());
        Future<?> turn = mails.size() < CONNECTIONS_MAX ? Future.succeededFuture() : mails.remove();
        Future<CallResult> result = turn.transform(over -> send(call, isOwner ? ownerWorkers : tenantWorkers));
        mails.add(result);
        return result.andThen(end -> {
            if (mails.remove(result) && mails.isEmpty()) {
                last.remove(relay, mails);
            }
        });
    }

    private Future<CallResult> send(MailCall call, WorkerExecutor workers) {
        MailCall.Relay relay = call.relay();
        HttpOptions.Login secrets =
                new HttpOptions.Basic(relay.login().secret(), relay.login().password());
        HttpOptions named =
                new HttpOptions(Optional.of(secrets), List.of(), relay.tls(), /* followsRedirects= */ false);
        Promise<CallResult> end = Promise.promise();
        return SecretFiles.read(vertx, egress.files(), call.tenant(), named)
                .map(files -> new SmtpExchange(call, files, end.future()))
                .compose(exchange -> egress.reachable(call.tenant(), relay.host())
                        .compose(addresses -> workers.executeBlocking(
                                () -> exchange.run(vertx, egress, addresses), /* ordered= */ false)))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onComplete(end);
    }
}
