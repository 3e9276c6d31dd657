package io.windlass.metrics.api;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.remote.SampleHolding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Forwards API requests to the leader, to a node that has the samples, or to all nodes.
 *
 * <pre>
 *   question   call | tenant u32 | path | form | body
 *   answer     status u16 | type | body
 *   path       count u8 | texts
 *   form       length u32 | text
 * </pre>
 */
public final class ApiForwarder {

    /** The header with the time of a call to all nodes; empty on a single node. */
    static final String BEGUN_AT = "Begun-At";

    /** The header that names a forwarded query, and the call that ends it. */
    private static final String CANCEL = "cancel";

    private static final int TOO_LARGE = 422;
    private static final int HEAD_BYTES = 1_024;
    private static final int ANSWER_BYTES_MAX = 12 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int PAUSE_MILLIS = 50;
    private static final int CATCH_UP_PAUSES = 200;

    /** Longer than any query may run. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(150);

    /** The answer of a node that does not have all samples. */
    private static final ApiAnswer NOT_HERE = ApiAnswer.text(0, "");

    private final Vertx vertx;
    final ClusterPeers nodes;
    private final SampleHolding holding;
    private final PeerCalls peers;
    private final Workers workers;
    private final Map<String, PeerCalls.Server> calls = new ConcurrentHashMap<>();

    /** The queries of other nodes whose clients have left. */
    private final Set<String> cancelled = ConcurrentHashMap.newKeySet();

    public ApiForwarder(Vertx vertx, SampleHolding holding) {
        this.vertx = vertx;
        this.holding = holding;
        this.nodes = holding.nodes();
        this.peers = nodes.api();
        this.workers = new Workers(vertx, "samples-colleagues");
        serve(CANCEL, workers, this::cancel);
        peers.serve(this::dispatch);
    }

    /** Wraps a call so that the leader answers it, or this node if the leader is unreachable. */
    ApiHandler.Call byLeader(String name, ApiHandler.Call own) {
        return byLeader(name, workers, own);
    }

    /** Like {@link #byLeader(String, ApiHandler.Call)}; {@code pool} runs it for other nodes. */
    ApiHandler.Call byLeader(String name, Workers pool, ApiHandler.Call own) {
        serve(name, pool, own);
        return asked -> {
            Optional<ApiAnswer> answer = nodes.leader()
                    .get()
                    .filter(leader -> !leader.equals(nodes.node()))
                    .flatMap(leader -> ask(leader, name, asked, TIMEOUT))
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
        serve(name, pool, asked -> holding.hasAll() ? own.answer(asked) : NOT_HERE);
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
        serve(name, pool, asked -> holding.isHolder() ? own.answer(asked) : NOT_HERE);
        return asked -> holding.isHolder()
                ? own.answer(asked)
                : askAny(nodes.placed().get(), name, asked).orElseThrow(ApiForwarder::noHolder);
    }

    private Optional<ApiAnswer> askAny(List<String> holders, String name, ApiRequest asked) {
        for (String node : holders) {
            Optional<ApiAnswer> answer = askWhileAwaited(node, name, asked);
            if (answer.filter(one -> one.status() != NOT_HERE.status()).isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    private Optional<ApiAnswer> askWhileAwaited(String node, String name, ApiRequest asked) {
        asked.parameters().withHeader(CANCEL, UUID.randomUUID().toString());
        long watch = vertx.setPeriodic(PAUSE_MILLIS, timer -> {
            if (asked.isAbandoned().getAsBoolean() && vertx.cancelTimer(timer)) {
                ApiRequest bare = new ApiRequest(asked.tenant(), List.of(), asked.parameters(), new byte[0]);
                peers.call(node, List.of(question(CANCEL, bare)), none -> {});
            }
        });
        try {
            return ask(node, name, asked, QUERY_TIMEOUT);
        } finally {
            vertx.cancelTimer(watch);
        }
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
        return !nodes.others().isEmpty() && nodes.others().stream().allMatch(peers::isReachable);
    }

    /** Lets the other nodes that answer carry out a call, and returns their answers. */
    Function<ApiRequest, List<ApiAnswer>> toOthers(String name, ApiHandler.Call own) {
        serve(name, workers, own);
        return asked -> nodes.others().stream()
                .flatMap(node -> ask(node, name, asked, TIMEOUT).stream())
                .toList();
    }

    /** A call that each node carries out. */
    ApiHandler.Call byAll(String name, ApiHandler.Call own) {
        serve(name, workers, own);
        return asked -> {
            boolean isTimed = !nodes.others().isEmpty();
            asked.parameters().withHeader(BEGUN_AT, isTimed ? Long.toString(System.currentTimeMillis()) : "");
            ApiAnswer answer = own.answer(asked);
            List<String> silent = nodes.others().stream()
                    .filter(node -> nodes.holds(node) || peers.isReachable(node))
                    .filter(node -> ask(node, name, asked, TIMEOUT)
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

    private Optional<ApiAnswer> ask(String node, String name, ApiRequest asked, Duration timeout) {
        return peers.await(node, question(name, asked), timeout)
                .map(Source::new)
                .map(in -> new ApiAnswer(in.u16(), in.text(), Buffer.buffer(in.raw(in.remaining()))));
    }

    private static byte[] question(String name, ApiRequest asked) {
        Sink out = new Sink(HEAD_BYTES).text(name).u32(asked.tenant());
        out.u8(asked.path().size());
        asked.path().forEach(out::text);
        return out.longText(asked.parameters().encoded()).raw(asked.body()).toBytes();
    }

    private ApiAnswer cancel(ApiRequest asked) {
        String query = asked.parameters().header(CANCEL);
        cancelled.add(query);
        vertx.setTimer(QUERY_TIMEOUT.toMillis(), timer -> cancelled.remove(query));
        return ApiAnswer.DONE;
    }

    private ApiRequest asked(byte[] question) {
        Source in = new Source(question);
        in.text();
        int tenant = in.u32();
        List<String> path = in.list(in.u8(), Source::text);
        Parameters parameters = new Parameters(in.longText(), "");
        String query = parameters.header(CANCEL);
        return new ApiRequest(
                tenant, path, parameters, in.raw(in.remaining()), Optional.empty(), () -> cancelled.contains(query));
    }

    /** Answers the questions of other nodes that begin with {@code name}. */
    public void serve(String name, PeerCalls.Server server) {
        calls.put(name, server);
    }

    private void serve(String name, Workers pool, ApiHandler.Call call) {
        serve(
                name,
                (node, question, onAnswer) -> pool.run(node, question.length, () -> call.answer(asked(question)))
                        .onSuccess(answer -> send(answer, onAnswer)));
    }

    private void dispatch(String node, byte[] question, Consumer<byte[]> onAnswer) {
        PeerCalls.Server server = calls.get(new Source(question).text());
        if (server != null) {
            server.serve(node, question, onAnswer);
        }
    }

    private void send(ApiAnswer whole, Consumer<byte[]> onAnswer) {
        ApiAnswer answer = whole.length() <= ANSWER_BYTES_MAX
                ? whole
                : ApiAnswer.text(
                        TOO_LARGE, "the answer has more than 12 MB: ask for less, or ask the node " + nodes.node());
        Sink out = new Sink(HEAD_BYTES + answer.length())
                .u16(answer.status())
                .text(answer.type().toString());
        answer.pieces().forEach(piece -> out.raw(piece.getBytes()));
        onAnswer.accept(out.toBytes());
        whole.onSent().run();
    }
}
