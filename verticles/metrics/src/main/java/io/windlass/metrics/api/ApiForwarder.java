package io.windlass.metrics.api;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.remote.SampleHolding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Forwards API requests to the leader, to a node that has the samples, or to all nodes.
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
    private static final int TOO_LARGE = 422;
    private static final int HEAD_BYTES = 1_024;
    private static final int ANSWER_BYTES_MAX = 12 << 20;
    private static final int WAITING_BYTES_MAX = 16 << 20;
    private static final int PATIENCE_SECONDS = 5;
    private static final int PAUSE_MILLIS = 50;
    private static final int CATCH_UP_PAUSES = 200;

    /** Longer than any query may run. */
    private static final int QUERY_SECONDS = 150;

    /** The answer of a node that does not have all samples. */
    private static final ApiAnswer NOT_HERE = ApiAnswer.text(0, "");

    private final ClusterPeers nodes;
    private final SampleHolding holding;
    private final Map<String, Workers> pools = new ConcurrentHashMap<>();
    private final ReplicaLink link;
    private final Workers workers;
    private final Map<String, ApiHandler.Call> calls = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<ApiAnswer>> open = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();

    public ApiForwarder(Vertx vertx, SampleHolding holding) {
        this.holding = holding;
        this.nodes = holding.nodes();
        this.link = nodes.others().isEmpty() ? ReplicaLink.NONE : nodes.links().apply(PeerLink.METRICS_API.number());
        this.workers = new Workers(vertx, "samples-colleagues");
        link.open(this::received);
    }

    /** Like {@link #byLeader(String, ApiHandler.Call)}; {@code pool} runs it for other nodes. */
    ApiHandler.Call byLeader(String name, Workers pool, ApiHandler.Call own) {
        pools.put(name, pool);
        return byLeader(name, own);
    }

    /** Wraps a call so that the leader answers it, or this node if the leader is unreachable. */
    ApiHandler.Call byLeader(String name, ApiHandler.Call own) {
        calls.put(name, own);
        return asked -> {
            Optional<ApiAnswer> answer = nodes.leader()
                    .get()
                    .filter(leader -> !leader.equals(nodes.node()))
                    .flatMap(leader -> ask(leader, name, asked))
                    .filter(led -> led.status() != TOO_LARGE);
            return answer.isPresent() ? answer.get() : own.answer(asked);
        };
    }

    /**
     * Wraps a call so that a node with all samples answers it: this one if it can.
     *
     * @param pool runs the call for other nodes
     */
    ApiHandler.Call byHolder(String name, Workers pool, ApiHandler.Call own) {
        pools.put(name, pool);
        calls.put(name, asked -> holding.hasAll() ? own.answer(asked) : NOT_HERE);
        return asked -> {
            // After a start of all nodes, none has all samples for a moment.
            for (int left = CATCH_UP_PAUSES; left > 0 && !holding.hasAll(); left--) {
                Optional<ApiAnswer> answer = askAny(holding.complete(), name, asked);
                if (answer.isPresent()) {
                    return answer.get();
                }
                if (holding.isReady()) {
                    break;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
            if (!holding.isReady()) {
                throw noHolder();
            }
            return own.answer(asked);
        };
    }

    /**
     * Like {@link #byHolder}, for new samples, which a holder takes while it still fetches old
     * ones.
     */
    ApiHandler.Call toHolder(String name, Workers pool, ApiHandler.Call own) {
        pools.put(name, pool);
        calls.put(name, asked -> holding.isHolder() ? own.answer(asked) : NOT_HERE);
        return asked -> holding.isHolder()
                ? own.answer(asked)
                : askAny(nodes.placed().get(), name, asked).orElseThrow(ApiForwarder::noHolder);
    }

    private Optional<ApiAnswer> askAny(List<String> holders, String name, ApiRequest asked) {
        for (String node : holders) {
            Optional<ApiAnswer> answer =
                    node.equals(nodes.node()) ? Optional.empty() : ask(node, name, asked, QUERY_SECONDS);
            if (answer.filter(one -> one.status() != NOT_HERE.status()).isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    private static QueryException noHolder() {
        return QueryException.timeout("no node with all samples has answered: try again");
    }

    /** Whether this node answers queries from its own samples, or keeps none and can forward. */
    boolean isReady() {
        return holding.isHolder() ? holding.isReady() : !holding.complete().isEmpty();
    }

    /** Whether this node is one of a cluster, and reaches all others. */
    public boolean reachesAll() {
        return !nodes.others().isEmpty() && nodes.others().stream().allMatch(link::isReachable);
    }

    /** Lets the other nodes that answer carry out a call, whatever comes of it. */
    Consumer<ApiRequest> toOthers(String name, ApiHandler.Call own) {
        calls.put(name, own);
        return asked -> nodes.others().forEach(node -> ask(node, name, asked));
    }

    /** A call that each node carries out. */
    ApiHandler.Call byAll(String name, ApiHandler.Call own) {
        calls.put(name, own);
        return asked -> {
            ApiAnswer answer = own.answer(asked);
            List<String> silent = nodes.others().stream()
                    .filter(node -> nodes.holds(node) || link.isReachable(node))
                    .filter(node -> ask(node, name, asked)
                            .filter(one -> one.status() == answer.status())
                            .isEmpty())
                    .toList();
            if (!silent.isEmpty()) {
                throw QueryException.timeout("this node has done it, but not "
                        + String.join(", ", silent)
                        + ": send it again when all nodes are there");
            }
            return answer;
        };
    }

    private Optional<ApiAnswer> ask(String node, String name, ApiRequest asked) {
        return ask(node, name, asked, PATIENCE_SECONDS);
    }

    private Optional<ApiAnswer> ask(String node, String name, ApiRequest asked, int seconds) {
        if (!link.isReachable(node)) {
            return Optional.empty();
        }
        long number = last.incrementAndGet();
        CompletableFuture<ApiAnswer> answer = new CompletableFuture<>();
        open.put(number, answer);
        try {
            link.send(node, List.of(question(number, name, asked)));
            for (int left = seconds; left > 0 && !answer.isDone() && link.isReachable(node); left--) {
                answer.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
            }
            return Optional.ofNullable(answer.getNow(null));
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
                waiting.complete(new ApiAnswer(status, type, Buffer.buffer(in.raw(in.remaining()))));
            }
            return;
        }
        String name = in.text();
        ApiHandler.Call call = calls.get(name);
        if (call != null) {
            pools.getOrDefault(name, workers)
                    .run(() -> call.answer(asked(in)), message.length, WAITING_BYTES_MAX)
                    .onSuccess(answer -> send(node, number, answer));
        }
    }

    private void send(String node, long number, ApiAnswer whole) {
        ApiAnswer answer = whole.length() <= ANSWER_BYTES_MAX
                ? whole
                : ApiAnswer.text(
                        TOO_LARGE, "the answer has more than 12 MB: ask for less, or ask the node " + nodes.node());
        Sink head = new Sink(HEAD_BYTES).u8(ANSWER).u64(number).u16(answer.status());
        link.send(
                node,
                List.of(
                        head.text(answer.type().toString()).toBytes(),
                        answer.body().getBytes()));
        whole.onSent().run();
    }
}
