package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Deletes a user's location history on all nodes. */
@Message(value = 0x0407, format = 2)
record EraseLocations(UserId id) implements FriendsCommand, FreesSpace {
    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        return Outcome.logged(new LocationsErased(this));
    }

    /**
     * The partitions that come from one ancestor share their history files, and each erases those of its own nodes. The
     * user's partition erases again at the end, so that its time is the one that counts.
     *
     * @param first the number of the group's lowest partition
     */
    Plan<Friends> inRelatives(int first) {
        int splits = Lineage.generation(first);
        return partitions -> {
            int ancestor = id.home(partitions >> splits, 0);
            List<Integer> relatives = IntStream.range(0, partitions)
                    .filter(index -> splits > 0 && index >> splits == ancestor)
                    .boxed()
                    .toList();
            return Plan.each(relatives, index -> Plan.<Friends>submit(Route.at(index), this))
                    .then(all -> Plan.submit(id.route(), this));
        };
    }

    Verb.Intent<Friends> intent() {
        return new Verb.Intent<>(id.route(), this, Optional.empty(), Optional.of(this::inRelatives));
    }
}
