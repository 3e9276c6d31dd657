package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Deletes a user's location history on all nodes. */
@Message(value = 0x0407, format = 2)
record EraseLocations(UserId id) implements FriendsCommand, FreesSpace {
    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        return Outcome.logged(new LocationsErased(this));
    }
}
