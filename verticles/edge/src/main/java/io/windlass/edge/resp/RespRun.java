package io.windlass.edge.resp;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Consecutive requests of one kind, reads or writes, that are served as a batch. Slow reads are
 * served in several parts. Used on the connection's event loop.
 */
final class RespRun<S> {
    private final RespDesk<S> desk;
    private final Scope scope;
    private final Consumer<List<Reply>> onReplies;
    private List<Read<Verb.Demand<S>>> requests;

    /**
     * Creates a run without starting it.
     *
     * @param scope {@link Scope#READ} for reads
     * @param onReplies receives the replies to each part, in request order
     */
    RespRun(RespDesk<S> desk, Scope scope, List<Read<Verb.Demand<S>>> requests, Consumer<List<Reply>> onReplies) {
        this.desk = desk;
        this.scope = scope;
        this.requests = requests;
        this.onReplies = onReplies;
    }

    Scope scope() {
        return scope;
    }

    /** Whether all requests have their replies. */
    boolean isDone() {
        return requests.isEmpty();
    }

    /** Serves the next part. */
    void serve(Freshness freshness) {
        int count = together();
        List<Read<Verb.Demand<S>>> part = requests.subList(0, count);
        OneAnswer<List<Reply>> answer = new OneAnswer<>(
                InternalErrors.RESP, () -> Collections.nCopies(count, Reply.of(Unavailable.FAILED)), this::answered);
        answer.attempt(() -> serve(part, freshness, answer));
    }

    private void serve(List<Read<Verb.Demand<S>>> part, Freshness freshness, OneAnswer<List<Reply>> answer) {
        if (part.get(0) instanceof Read.Good<Verb.Demand<S>> first
                && first.value() instanceof Verb.Planned<S> planned) {
            desk.run(planned.plan(), answer);
        } else if (scope == Scope.READ) {
            desk.ask(part, freshness, answer);
        } else {
            desk.submit(part, answer);
        }
    }

    /** The number of leading requests that can be served together. */
    private int together() {
        int count = 0;
        while (count < requests.size() && !isPlanned(requests.get(count))) {
            count++;
        }
        return Math.max(count, 1);
    }

    static <S> boolean isPlanned(Read<Verb.Demand<S>> read) {
        return read instanceof Read.Good<Verb.Demand<S>> good && good.value() instanceof Verb.Planned;
    }

    private void answered(List<Reply> replies) {
        int served = 0;
        while (served < replies.size()
                && (replies.get(served).isAccepted() || !replies.get(served).equals(RunService.LATER))) {
            served++;
        }
        requests = requests.subList(served, requests.size());
        onReplies.accept(replies.subList(0, served));
    }
}
