package io.windlass.kernel.channel;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * A channel message, as a command of the receiving partition. Its layout never changes; a new
 * layout needs a new command type.
 *
 * @param <S> the state of the receiving feature
 */
public interface ChannelCommand<S extends ChannelState> extends Command<S> {
    /** The place of the message in its channel. */
    Arrival arrival();

    /**
     * Decides a message that is next in its channel. The outcome is an event that calls {@link
     * Channels#receive}, or {@link #early}.
     */
    Outcome<S> decideNext(S state, Moment moment);

    /**
     * A message continues work that was admitted elsewhere, and its sender must keep it meanwhile.
     */
    @Override
    default boolean isFreeing() {
        return true;
    }

    /** Acknowledges a duplicate without effect, and refuses a message that arrives out of order. */
    @Override
    default Outcome<S> decide(S state, Moment moment) {
        long last = state.channels().received(arrival().from());
        if (arrival().number() <= last) {
            return Outcome.answered(Answer.done());
        }
        return arrival().number() == last + 1 ? decideNext(state, moment) : early("the message before this one");
    }

    /**
     * Refuses a message so that it is sent again. For example, a reply can reach a deposed leader
     * that does not yet know it was replaced and never saw the request.
     *
     * @param missing what has not arrived here
     */
    static <S> Outcome<S> early(String missing) {
        return Outcome.answered(new Unavailable(Unavailable.Reason.OVERLOADED, missing + " has not arrived"));
    }

    @Override
    default boolean isContinuation() {
        return true;
    }
}
