package io.windlass.metrics.api;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.remote.ClusterPeers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards API requests to the leader or to all nodes.
 *
 * <pre>
 *   question   0 u8 | number u64 | call | tenant u32 | path | form | body
 *   answer     1 u8 | number u64 | status u16 | type | body
 *   path       count u8 | texts
 *   form       length u32 | text
 * </pre>
 */
public final class ApiForwarder {
    private static final int QUESTION = 0;
    private static final int ANSWER = 1;
    private static final int HEAD_BYTES = 1_024;
    private static final int ANSWER_BYTES_MAX = 12 << 20;
    private static final int PATIENCE_SECONDS = 5;

    private final ClusterPeers nodes;
    private final ReplicaLink link;
    private final Workers workers;
    private final Map<String, ApiHandler.Call> calls = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<ApiAnswer>> open = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();

    public ApiForwarder(Vertx vertx, ClusterPeers nodes) {
        this.nodes = nodes;
        this.link =
                nodes.others().isEmpty()
                        ? ReplicaLink.NONE
                        : nodes.links().apply(PeerLink.METRICS_API.number());
        this.workers = new Workers(vertx, "samples-colleagues");
        link.open(this::received);
    }

    /** Wraps a call so that the leader answers it, or this node if the leader is unreachable. */
    ApiHandler.Call byLeader(String name, ApiHandler.Call own) {
        calls.put(name, own);
        return asked -> {
            Optional<ApiAnswer> answer =
                    nodes.leader()
                            .get()
                            .filter(leader -> !leader.equals(nodes.node()))
                            .flatMap(leader -> ask(leader, name, asked));
            return answer.isPresent() ? answer.get() : own.answer(asked);
        };
    }

    /** A call that each node carries out. */
    ApiHandler.Call byAll(String name, ApiHandler.Call own) {
        calls.put(name, own);
        return asked -> {
            ApiAnswer answer = own.answer(asked);
            List<String> silent =
                    nodes.others().stream()
                            .filter(
                                    node ->
                                            ask(node, name, asked)
                                                    .filter(one -> one.status() == answer.status())
                                                    .isEmpty())
                            .toList();
            if (!silent.isEmpty()) {
                throw QueryException.timeout(
                        "this node has done it, but not "
                                + String.join(", ", silent)
                                + ": send it again when all nodes are there");
            }
            return answer;
        };
    }

    private Optional<ApiAnswer> ask(String node, String name, ApiRequest asked) {
        if (!link.isReachable(node)) {
            return Optional.empty();
        }
        long number = last.incrementAndGet();
        CompletableFuture<ApiAnswer> answer = new CompletableFuture<>();
        open.put(number, answer);
        try {
            link.send(node, List.of(question(number, name, asked)));
            return Optional.ofNullable(
                    answer.completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS).join());
        } finally {
            open.remove(number);
        }
    }

    private static byte[] question(long number, String name, ApiRequest asked) {
        Sink out = new Sink(HEAD_BYTES).u8(QUESTION).u64(number).text(name).u32(asked.tenant());
        out.u8(asked.path().size());
        asked.path().forEach(out::text);
        byte[] form = asked.parameters().encoded().getBytes(StandardCharsets.UTF_8);
        return out.u32(form.length).raw(form).raw(asked.body()).toBytes();
    }

    private static ApiRequest asked(Source in) {
        int tenant = in.u32();
        List<String> path = new ArrayList<>();
        for (int left = in.u8(); left > 0; left--) {
            path.add(in.text());
        }
        String form = new String(in.raw(in.u32()), StandardCharsets.UTF_8);
        return new ApiRequest(tenant, path, new Parameters(form, ""), in.raw(in.remaining()));
    }

    private void received(String node, byte[] message) {
        Source in = new Source(message);
        int kind = in.u8();
        long number = in.u64();
        if (kind == ANSWER) {
            CompletableFuture<ApiAnswer> waiting = open.get(number);
            if (waiting != null) {
                int status = in.u16();
                String type = in.text();
                waiting.complete(
                        new ApiAnswer(status, type, Buffer.buffer(in.raw(in.remaining()))));
            }
            return;
        }
        ApiHandler.Call call = calls.get(in.text());
        if (call != null) {
            workers.run(() -> call.answer(asked(in)))
                    .onSuccess(answer -> send(node, number, answer));
        }
    }

    /** Sends an answer unless it is too long; the asking node then answers by itself. */
    private void send(String node, long number, ApiAnswer answer) {
        byte[] body = answer.body().getBytes();
        if (body.length <= ANSWER_BYTES_MAX) {
            Sink head = new Sink(HEAD_BYTES).u8(ANSWER).u64(number).u16(answer.status());
            link.send(node, List.of(head.text(answer.type().toString()).toBytes(), body));
        }
    }
}
