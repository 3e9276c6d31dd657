package io.windlass.features.friends;

import io.windlass.features.friends.state.Erasure;
import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Removes the tombstone of a history that has expired on all nodes, unless a later erasure has replaced it. */
@Message(value = 0x0419, format = 5)
record ForgetErasure(Erasure erasure) implements FriendsCommand, FreesSpace {

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        return state.has(erasure) ? Outcome.logged(new ErasureForgotten(this)) : Outcome.answered(FriendsEvent.NOTHING);
    }

    /** The tombstone of an erased history was removed. */
    @Message(value = 0x0499, format = 5)
    record ErasureForgotten(ForgetErasure cause) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.forget(cause.erasure());
        }
    }
}
