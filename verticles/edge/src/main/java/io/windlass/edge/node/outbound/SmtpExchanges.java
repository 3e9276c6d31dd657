package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.MailCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends mail over few connections to each relay, since relays refuse more. On one event loop. */
final class SmtpExchanges {
    /** For each tenant and relay. */
    private static final int CONNECTIONS_MAX = 3;

    private static final int CONNECT_MILLIS = 5_000;

    private final Vertx vertx;
    private final Egress egress;
    private final NetClient client;

    /** The unfinished mails of a tenant to a relay that no other one waits for. */
    private final Map<List<Object>, Deque<Future<CallResult>>> last = new HashMap<>();

    SmtpExchanges(Vertx vertx, Egress egress) {
        this.vertx = vertx;
        this.egress = egress;
        this.client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_MILLIS));
    }

    Future<CallResult> send(MailCall call) {
        List<Object> relay =
                List.of(call.tenant(), call.relay().host(), call.relay().port());
        Deque<Future<CallResult>> mails = last.computeIfAbsent(relay, first -> new ArrayDeque<>());
        Future<?> turn = mails.size() < CONNECTIONS_MAX ? Future.succeededFuture() : mails.remove();
        Future<CallResult> result = new SmtpExchange(client, egress, call).run(vertx, turn);
        mails.add(result);
        return result.andThen(end -> {
            if (mails.remove(result) && mails.isEmpty()) {
                last.remove(relay, mails);
            }
        });
    }
}
