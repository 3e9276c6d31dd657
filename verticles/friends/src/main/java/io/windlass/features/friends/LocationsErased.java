package io.windlass.features.friends;

import io.windlass.features.friends.state.Erasure;
import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A user's location history was erased up to the time of this event. */
@Message(value = 0x0487, format = FriendsEvent.FORMAT)
record LocationsErased(EraseLocations cause) implements FriendsEvent {
    @Override
    public void evolve(Friends state, Moment moment) {
        state.put(new Erasure(cause.id().key(), moment.timeNanos()));
    }

    @Override
    public Answer answer(Friends state, Moment moment) {
        return Answer.done(out -> out.text("user_id", cause.id().userId()));
    }
}
