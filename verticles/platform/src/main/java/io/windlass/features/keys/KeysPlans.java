package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;

/** The plans that change keys. */
final class KeysPlans {
    private static final Answer STRONGER_KEY =
            new Malformed(Malformed.FORBIDDEN, "key_id", "ending a key needs all of its grants, or keys:operate");

    private KeysPlans() {}

    /** Submits {@code command} if the caller may end the key. The grants of a key never change. */
    static Plan<Keys> end(String keyId, Principal caller, KeysCommand command) {
        Question<Keys> allowed = (committed, now) -> new Finding.Found<>(
                committed.find(keyId, Keys.visibleTo(caller)).stream()
                                .allMatch(key -> key.mayBeEndedBy(caller, committed.systems))
                        ? KeysEvent.NOTHING
                        : STRONGER_KEY);
        return partitions -> Plan.ask(Route.lowest(Principal.OWNER), allowed)
                .then(() -> change(command).begin(partitions));
    }

    /** Submits a command, and answers once this node's own ports know its result. */
    static Plan<Keys> change(KeysCommand command) {
        Route route = Route.lowest(Principal.OWNER);
        return partitions -> Plan.submit(route, command)
                .then(answer -> Plan.find(route, new Lookup.NoRows<Keys>()).transform(any -> Plan.done(answer)));
    }
}
