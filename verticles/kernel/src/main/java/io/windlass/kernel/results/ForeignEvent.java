package io.windlass.kernel.results;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An event of another feature of the partition, which an outcome logs behind its own. The log gets it as that feature
 * would write it, so only the leader meets this form.
 *
 * @param stateOf finds the other feature's state on the same tables
 */
public record ForeignEvent<S, T>(Event<T> event, Function<S, T> stateOf) implements Event<S> {
    @Override
    public int type() {
        return event.type();
    }

    @Override
    public void write(Sink sink) {
        event.write(sink);
    }

    @Override
    public void evolve(S state, Moment moment) {
        event.evolve(stateOf.apply(state), moment);
    }

    @Override
    public void countBusinessEvents(S state, Moment moment, Consumer<String> counter) {
        event.countBusinessEvents(stateOf.apply(state), moment, counter);
    }

    @Override
    public Optional<Event<?>> foreign() {
        return Optional.of(event);
    }

    @Override
    public Command<S> cause(S state) {
        throw new Invariant("the first event of an outcome has its cause");
    }
}
