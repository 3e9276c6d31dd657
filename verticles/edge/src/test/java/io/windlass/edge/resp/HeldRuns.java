package io.windlass.edge.resp;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.partition.events.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds each run until the test releases it, and then answers with its words. Used on one event
 * loop.
 */
final class HeldRuns implements RunService {
    private final List<String> runs = new ArrayList<>();
    private final Deque<Held> held = new ArrayDeque<>();

    private record Held(List<Reply> replies, Consumer<List<Reply>> onReplies) {}

    /** The runs that have come: the kind, the words, and what questions are to see. */
    List<String> runs() {
        return runs;
    }

    /** Answers the oldest run. */
    void release() {
        Held oldest = held.remove();
        oldest.onReplies.accept(oldest.replies);
    }

    /** Answers the first requests of the oldest run; the others have to come again. */
    void release(int first) {
        Held oldest = held.remove();
        List<Reply> replies = new ArrayList<>(oldest.replies.subList(0, first));
        replies.addAll(Collections.nCopies(oldest.replies.size() - first, LATER));
        oldest.onReplies.accept(replies);
    }

    @Override
    public <S> void submitAll(Feature<S> feature, List<Read<Verb.Intent<S>>> intents, Consumer<List<Reply>> onReplies) {
        take("change", intents, onReplies);
    }

    @Override
    public <S> void askAll(
            Feature<S> feature,
            List<Read<Verb.Inquiry<S>>> inquiries,
            Freshness freshness,
            Consumer<List<Reply>> onReplies) {
        take("ask " + freshness.sequence(1), inquiries, onReplies);
    }

    @Override
    public <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, Runnable onDone) {
        throw new AssertionError("no command here is packable");
    }

    @Override
    public <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply) {
        throw new AssertionError("no command here has a plan");
    }

    private <T extends Verb.Routed<?>> void take(String kind, List<Read<T>> demands, Consumer<List<Reply>> onReplies) {
        List<Reply> replies = demands.stream().map(this::reply).toList();
        runs.add(kind + " " + demands.size());
        held.add(new Held(replies, onReplies));
    }

    private <T extends Verb.Routed<?>> Reply reply(Read<T> read) {
        if (read instanceof Read.Bad<T> bad) {
            return Reply.of(bad.why());
        }
        String word = ((Read.Good<T>) read).value().route().ids().get(0);
        Answer answer = Answer.done(out -> out.text("word", word));
        return new Reply(answer, List.of(new Position(1, runs.size() + 1L)), false);
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        throw new IllegalStateException("there is no shared table");
    }
}
