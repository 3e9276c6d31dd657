package io.windlass.edge.resp;

import io.netty.buffer.ByteBuf;
import io.windlass.edge.access.Caller;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The protocol state of one connection: queues requests and replies in order.
 *
 * <p>Consecutive requests of one kind, reads or writes, are served as one run. The next run starts
 * only when the previous one is fully answered, so a read sees all earlier writes. A request that
 * throws gets an error reply. Used on the connection's event loop.
 */
final class RespSession implements RespParser.Receiver {
    private static final int RUN_MAX = 1_024;

    /** The objects of a request of a few words. */
    private static final int REQUEST_BYTES = 200;

    private static final String OVER_RATE = "TRYAGAIN the rate of the key is exceeded";

    private final Map<String, RespDesk<?>> desks;
    private final ConnectionCommands ownCommands;
    private final RespMeters meters;
    private final RespReplies replies;
    private final Line line;
    private final ArrayDeque<RespRequest> waiting = new ArrayDeque<>();
    private final Transaction transaction = new Transaction();

    private final Map<Integer, Position> seen = new TreeMap<>();

    /** The run that is being served. */
    private Optional<RespRun<?>> run = Optional.empty();

    /** Whether a call to the service is in flight. */
    private boolean isBusy;

    private boolean hasEnded;
    private long askedNanos;
    private long waitingBytes;

    /** The output side of the connection. */
    interface Line {
        /** Sends replies and takes ownership of the buffer. */
        void send(ByteBuf replies);

        /** Whether serving must pause because the client has too many unread replies. */
        boolean isFull();

        /** Called when fewer requests may be waiting. */
        void served();

        /** Closes the connection. */
        void quit();
    }

    /**
     * Creates the session of a new connection.
     *
     * @param desks the dispatchers by command name
     */
    RespSession(Map<String, RespDesk<?>> desks, ConnectionCommands ownCommands, RespMeters meters, Line line) {
        this.line = line;
        this.desks = desks;
        this.ownCommands = ownCommands;
        this.meters = meters;
        this.replies = new RespReplies(ownCommands, line::send);
    }

    @Override
    public void request(List<String> words, int bytes) {
        waiting.add(new RespRequest(words, bytes));
        waitingBytes += bytes;
    }

    private RespRequest take() {
        RespRequest first = waiting.remove();
        waitingBytes -= first.bytes();
        return first;
    }

    /** The number of waiting requests. */
    int waiting() {
        return waiting.size();
    }

    /** The number of bytes of the requests that wait for {@code EXEC}. */
    int transactionBytes() {
        return transaction.bytes();
    }

    /** The approximate memory of the waiting requests. */
    long waitingMemory() {
        return waitingBytes + (long) waiting.size() * REQUEST_BYTES;
    }

    /** The wire size of the waiting requests. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** Whether the connection must close. */
    boolean hasQuit() {
        return ownCommands.hasQuit();
    }

    /** Whether all requests have been answered. */
    boolean isIdle() {
        return !isBusy && run.isEmpty() && waiting.isEmpty();
    }

    /** Serves as many waiting requests as possible and flushes the replies. */
    void serve() {
        while (canServe()) {
            if (run.isPresent()) {
                isBusy = true;
                askedNanos = System.nanoTime();
                run.get().serve(freshness());
            } else {
                serveNext();
            }
        }
        replies.send();
        if (ownCommands.hasQuit()) {
            waiting.clear();
            waitingBytes = 0;
            line.quit();
        }
        line.served();
    }

    private void serveNext() {
        RespRequest next = waiting.element();
        RespDesk<?> desk = desks.get(next.name());
        boolean hasKey = !ownCommands.caller().lacksKey();
        if (hasKey && transaction.takes(next)) {
            take();
            Optional<String> problem = problem(next, desk);
            if (replies.write(writer -> transaction.take(next, problem, writer))) {
                transact(next);
            }
        } else if (desk == null) {
            take();
            Principal before = ownCommands.caller().principal();
            replies.addOwn(next.name(), next.words());
            // Watched keys belong to the tenant that has watched them.
            if (next.name().equals("RESET")
                    || before.tenant() != ownCommands.caller().tenant()) {
                transaction.end();
            }
        } else {
            begin(desk);
        }
    }

    private void transact(RespRequest request) {
        RespDesk<?> desk = desks.get(RespCommand.WATCH);
        if (request.name().equals(RespCommand.WATCH)) {
            ownCommands.caller().quota().owe(1);
            batches(desk, 1).watch(request, transaction);
            return;
        }
        List<RespBatch.WatchedKey> watches = transaction.watched();
        List<RespRequest> requests = transaction.close();
        if (isWithinRate(requests.size())) {
            batches(desk, requests.size()).serve(requests, watches, true);
        } else {
            replies.addError(OVER_RATE);
        }
    }

    private boolean isWithinRate(int requests) {
        if (ownCommands.caller().quota().take() > 0) {
            return false;
        }
        ownCommands.caller().quota().owe(Math.max(0, requests - 1));
        return true;
    }

    /** Pauses the session until {@code count} requests are served. */
    private <S> RespBatches<S> batches(RespDesk<S> desk, int count) {
        isBusy = true;
        askedNanos = System.nanoTime();
        return new RespBatches<>(desk, ownCommands.caller(), replies, positions -> {
            isBusy = false;
            meters.answered(count, askedNanos);
            see(positions);
            replies.send();
            serve();
        });
    }

    /** Returns the error for an unknown command, a missing scope or a wrong argument count. */
    private Optional<String> problem(RespRequest request, RespDesk<?> desk) {
        Caller caller = ownCommands.caller();
        if (desk == null) {
            return ConnectionCommands.NAMES.contains(request.name())
                    ? Optional.empty()
                    : Optional.of(RespErrors.unknown(request.words().get(0)));
        }
        RespCommand<?> command = desk.find(request.name()).orElseThrow();
        Optional<String> refusal = desk.refusal(caller, request);
        if (refusal.isPresent()) {
            return refusal;
        }
        return command.hasCount(request.words().size())
                ? Optional.empty()
                : Optional.of(RespErrors.wrongCount(command.name().toLowerCase(Locale.ROOT)));
    }

    private boolean canServe() {
        return !isBusy && !isIdle() && !ownCommands.hasQuit() && !line.isFull();
    }

    /** The client has left. Its writes still run, since it may never have wanted their replies; its reads do not. */
    void end() {
        hasEnded = true;
        run = run.filter(one -> one.scope() != Scope.READ);
        serve();
    }

    private <S> void begin(RespDesk<S> desk) {
        Caller caller = ownCommands.caller();
        Scope scope = desk.find(waiting.element().name()).orElseThrow().access();
        Optional<String> refusal = desk.refusal(caller, waiting.element());
        if (refusal.isPresent()) {
            take();
            replies.addError(refusal.get());
            return;
        }
        List<RespRequest> requests = take(desk, scope);
        if (hasEnded && scope == Scope.READ) {
            return;
        }
        if (!isWithinRate(requests.size())) {
            requests.forEach(one -> replies.addError(OVER_RATE));
            return;
        }
        List<Read<Verb.Demand<S>>> demands = new ArrayList<>(requests.size());
        Optional<RespBatch.Planner<S>> planner = desk.feature().respPlanner();
        for (RespRequest request : requests) {
            RespCommand<S> command = desk.commands().get(request.name());
            if (command.parts(request.arguments()).size() > 1) {
                break;
            }
            Read<Verb.Demand<S>> demand = read(desk, planner, command, request.arguments());
            if (scope != Scope.READ && RespRun.isPlanned(demand)) {
                break;
            }
            demands.add(demand);
        }
        if (demands.size() == requests.size()) {
            run = Optional.of(new RespRun<>(desk, scope, demands, this::answered));
        } else {
            batches(desk, requests.size()).serve(requests, List.of(), false);
        }
    }

    /** Dequeues the consecutive requests that need {@code scope}. */
    private List<RespRequest> take(RespDesk<?> desk, Scope scope) {
        List<RespRequest> requests = new ArrayList<>();
        while (!waiting.isEmpty() && requests.size() < RUN_MAX) {
            RespCommand<?> next = desk.commands().get(waiting.element().name());
            if (next == null
                    || next.access() != scope
                    || desk.refusal(ownCommands.caller(), waiting.element()).isPresent()) {
                break;
            }
            // A read of several keys goes alone: the replies of a batch cannot wait for a slow client.
            boolean isAlone = scope == Scope.READ
                    && next.parts(waiting.element().arguments()).size() > 1;
            if (!isAlone || requests.isEmpty()) {
                requests.add(take());
            }
            if (isAlone) {
                break;
            }
        }
        return requests;
    }

    private <S> Read<Verb.Demand<S>> read(
            RespDesk<S> desk, Optional<RespBatch.Planner<S>> planner, RespCommand<S> command, List<String> arguments) {
        int tenant = ownCommands.caller().tenant();
        try {
            return planner.isPresent()
                    ? planner.get().read(desk.service(), command, tenant, arguments)
                    : command.read(tenant, arguments);
        } catch (RuntimeException | Error exception) {
            InternalErrors.RESP.add(exception);
            return Read.bad("internal-error", "", Unavailable.FAILED.detail());
        }
    }

    private void answered(List<Reply> all) {
        isBusy = false;
        run = run.filter(one -> !one.isDone());
        meters.answered(all.size(), askedNanos);
        for (Reply reply : all) {
            see(reply.positions());
            replies.add(reply.answer());
        }
        replies.send();
        serve();
    }

    private void see(List<Position> positions) {
        for (int i = 0; i < positions.size(); i++) {
            Position position = positions.get(i);
            seen.merge(position.partition(), position, (old, now) -> now.sequence() > old.sequence() ? now : old);
        }
    }

    /** A read sees all acknowledged writes, since clients use pools of connections; after {@code READONLY} its own. */
    private Freshness freshness() {
        return ownCommands.acceptsStaleReads()
                ? new Freshness(Freshness.Consistency.SESSION, List.copyOf(seen.values()))
                : Freshness.NEWEST;
    }
}
