package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * The model of striped accounts: all stripes reach the same state, and close only if their sum is
 * zero.
 */
final class Stripes {
    private final Map<String, Map<Balances, Account>> byId = new HashMap<>();

    /** The stripe in the books of one partition has changed. */
    void changed(Balances partition, Account stripe) {
        Map<Balances, Account> all = byId.computeIfAbsent(stripe.id(), id -> new HashMap<>());
        all.put(partition, stripe);
        if (all.values().stream().noneMatch(one -> one.state() == Balances.CLOSED)) {
            return;
        }
        BigInteger sum = all.values().stream().map(Account::posted).reduce(BigInteger.ZERO, BigInteger::add);
        boolean hasReserved = all.values().stream()
                .anyMatch(one -> one.held().add(one.incoming()).signum() != 0);
        Violation.unless(sum.signum() == 0 && !hasReserved, () -> "I10: " + stripe.id() + " is closed and not empty");
    }

    /** A child of a split has a stripe. */
    void inherited(Balances child, Account stripe) {
        byId.get(stripe.id()).put(child, stripe);
    }

    /** A split has ended a partition. */
    void ended(Balances parent) {
        byId.values().forEach(all -> all.remove(parent));
    }

    boolean areAlike() {
        return byId.values().stream()
                .allMatch(all ->
                        all.values().stream().map(Account::state).distinct().count() == 1);
    }
}
