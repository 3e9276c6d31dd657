package io.windlass.edge.resp;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackableCommand;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The writes of one pipeline as a packed run, with their replies. All are of one tenant. */
final class PackedWrites<S> implements PackedItems<S> {
    private final Feature<S> feature;
    private final List<Verb.Intent<S>> intents;
    private final Reply[] replies;

    private PackedWrites(Feature<S> feature, List<Verb.Intent<S>> intents) {
        this.feature = feature;
        this.intents = intents;
        this.replies = new Reply[intents.size()];
    }

    /**
     * Packs all writes or none, since a second call would have to wait for the commit of the first. A lone write is not
     * packed: its rows are prefetched together with those of other connections.
     */
    static <S> Optional<PackedWrites<S>> of(Feature<S> feature, List<Read<Verb.Demand<S>>> writes) {
        List<Verb.Intent<S>> intents = new ArrayList<>(writes.size());
        for (Read<Verb.Demand<S>> write : writes) {
            if (!(write instanceof Read.Good<Verb.Demand<S>> good
                    && good.value() instanceof Verb.Intent<S> intent
                    && isPackable(intent))) {
                return Optional.empty();
            }
            intents.add(intent);
        }
        return intents.size() > 1 ? Optional.of(new PackedWrites<>(feature, intents)) : Optional.empty();
    }

    private static <S> boolean isPackable(Verb.Intent<S> intent) {
        return intent.command() instanceof PackableCommand<S> command
                && command.isPackable()
                && intent.route().ids().size() == 1
                && intent.spread().isEmpty();
    }

    /** The replies in the order of the writes, once the run has ended. */
    List<Reply> replies() {
        return Arrays.asList(replies);
    }

    @Override
    public int count() {
        return replies.length;
    }

    @Override
    public int commandBytes() {
        return command(0).bytes();
    }

    @Override
    public boolean areIndependent() {
        return true;
    }

    @Override
    public Growth growth(S state, int index) {
        return command(index).growth(state);
    }

    @Override
    public Optional<Holder> holder(S state, int index) {
        return command(index).holder(state);
    }

    @Override
    public int partition(int index, int partitions) {
        return partitions == 1
                ? 0
                : intents.get(index).route().partition(partitions).orElseThrow();
    }

    @Override
    public Command<S> command(int index) {
        return intents.get(index).command();
    }

    @Override
    public Optional<Event<S>> usual(S state, int index, Moment moment) {
        return feature.decide(command(index), state, moment) instanceof Outcome.Logged<S> logged
                        && logged.events().size() == 1
                ? Optional.of(logged.events().get(0))
                : Optional.empty();
    }

    @Override
    public void logged(int index, Event<S> event, Moment moment) {
        replies[index] = Reply.at(((PackableCommand<S>) command(index)).answer(event), moment);
    }

    @Override
    public void answered(int index, Answer answer, boolean replayed) {
        replies[index] = new Reply(answer, List.of(), replayed);
    }

    @Override
    public void stands(int index, int partition, long sequence) {
        Reply reply = replies[index];
        replies[index] = new Reply(reply.answer(), List.of(new Position(partition, sequence)), reply.replayed());
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return replies[index].answer() instanceof Unavailable unavailable
                ? Optional.of(unavailable.reason())
                : Optional.empty();
    }
}
