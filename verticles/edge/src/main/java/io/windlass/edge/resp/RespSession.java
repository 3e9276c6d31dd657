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

    private final Map<String, RespDesk<?>> desks;
    private final ConnectionCommands ownCommands;
    private final RespMeters meters;
    private final RespReplies replies;
    private final Line line;
    private final ArrayDeque<RespRequest> waiting = new ArrayDeque<>();
    private final Transaction transaction = new Transaction();
    private final Watching watching;
    private final JoinedReplies joined = new JoinedReplies();
    private final Map<Integer, Position> seen = new TreeMap<>();

    /** The run that is being served. */
    private Optional<RespRun<?>> run = Optional.empty();

    /** Whether a call to the service is in flight. */
    private boolean isBusy;

    private long askedNanos;
    private long waitingBytes;

    /** The output side of the connection. */
    interface Line {
        /** Sends replies and takes ownership of the buffer. */
        void send(ByteBuf replies);

        /** Whether serving must pause because the client has too many unread replies. */
        boolean isFull();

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
        this.watching = new Watching(desks, transaction, replies);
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
            line.quit();
        }
    }

    private void serveNext() {
        RespRequest next = waiting.element();
        RespDesk<?> desk = desks.get(next.name());
        boolean hasKey = !ownCommands.caller().lacksKey();
        if (hasKey && transaction.takes(next)) {
            take();
            Optional<String> problem = problem(next, desk);
            boolean isWatch = next.name().equals(RespCommand.WATCH);
            if (watching.takes(next) && (problem.isEmpty() || !isWatch)) {
                isBusy = true;
                askedNanos = System.nanoTime();
                ownCommands.caller().quota().owe(1);
                watching.serve(next, ownCommands.caller().tenant(), this::watched);
            } else {
                prepend(replies.write(writer -> transaction.take(next, problem, writer)));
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

    private void watched(List<RespRequest> next, List<Position> positions) {
        isBusy = false;
        meters.answered(1, askedNanos);
        see(positions);
        prepend(next);
        replies.send();
        serve();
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

    /** Puts {@code requests} at the front of the queue. */
    private void prepend(List<RespRequest> requests) {
        for (int i = requests.size() - 1; i >= 0; i--) {
            waiting.addFirst(requests.get(i));
            waitingBytes += requests.get(i).bytes();
        }
    }

    private boolean canServe() {
        return !isBusy && !isIdle() && !ownCommands.hasQuit() && !line.isFull();
    }

    /** Discards all pending work. */
    void end() {
        waiting.clear();
        waitingBytes = 0;
        transaction.end();
        run = Optional.empty();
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
        if (caller.quota().take() > 0) {
            requests.forEach(one -> replies.addError("TRYAGAIN the rate of the key is exceeded"));
            return;
        }
        caller.quota().owe(requests.size() - 1);
        List<Read<Verb.Demand<S>>> parts = new ArrayList<>(requests.size());
        for (RespRequest request : requests) {
            int before = parts.size();
            addParts(desk.commands().get(request.name()), request, parts);
            joined.expect(parts.size() - before);
        }
        run = Optional.of(new RespRun<>(desk, scope, parts, this::answered));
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
            requests.add(take());
        }
        return requests;
    }

    /** Adds the parts of a request, or only the first invalid one, so that none is executed. */
    private <S> void addParts(RespCommand<S> command, RespRequest request, List<Read<Verb.Demand<S>>> parts) {
        int before = parts.size();
        List<List<String>> split = command.parts(request.arguments());
        for (int i = 0; i < split.size(); i++) {
            Read<Verb.Demand<S>> part = read(command, ownCommands.caller().tenant(), split.get(i));
            if (part instanceof Read.Bad) {
                parts.subList(before, parts.size()).clear();
                parts.add(part);
                return;
            }
            parts.add(part);
        }
    }

    private static <S> Read<Verb.Demand<S>> read(RespCommand<S> command, int tenant, List<String> arguments) {
        try {
            return command.read(tenant, arguments);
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
            joined.add(reply.answer()).ifPresent(replies::add);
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

    /** The freshness that gives this client read-your-writes consistency. */
    private Freshness freshness() {
        return new Freshness(Freshness.Consistency.SESSION, List.copyOf(seen.values()));
    }
}
