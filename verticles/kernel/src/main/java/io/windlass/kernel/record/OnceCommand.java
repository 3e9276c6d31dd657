package io.windlass.kernel.record;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * A command record that takes effect at most once per id and tenant. A retry gets the original
 * answer. Its event must record the id with {@link DecidedIds#add}.
 *
 * @param <S> the state of the feature
 */
public interface OnceCommand<S> extends RecordCommand<S>, IdempotentCommand<S> {
    /** The tenant of its sender. */
    int tenant();

    /** The id. */
    CommandId id();

    /** The ids that have taken effect. */
    DecidedIds decidedIds(S state);

    /** Decides as {@link #decide} does, for an id that has not taken effect. */
    Outcome<S> decideFirst(S state, Moment moment);

    /** The refusal for a different command that reuses an id. */
    Rejection idTaken();

    @Override
    default long touch(S state) {
        return decidedIds(state).need(tenant(), id());
    }

    @Override
    default Outcome<S> decide(S state, Moment moment) {
        return recalled(state).orElseGet(() -> decideFirst(state, moment));
    }

    /** The outcome if the id has taken effect. */
    default Optional<Outcome<S>> recalled(S state) {
        return decidedIds(state).find(tenant(), id()).map(first -> new Outcome.Recalled<>(first.sequence()));
    }

    @Override
    default Optional<Answer> mismatch(S state, Event<S> first, Moment moment) {
        Command<S> cause = first.cause(state);
        if (equals(cause)) {
            return Optional.empty();
        }
        Differences differences = new Differences();
        if (getClass() == cause.getClass()) {
            Properties.of(getClass()).compare(this, cause, differences);
        }
        return Optional.of(Answer.rejected(idTaken(), out -> {
            differences.write(out);
            out.text("position", moment.position());
        }));
    }
}
