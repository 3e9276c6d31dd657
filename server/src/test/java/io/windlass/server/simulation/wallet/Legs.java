package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.TriedFact.Failure;
import io.windlass.server.simulation.wallet.TriedFact.Leg;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the legs of a group to the accounts of one partition, in order. In format 3 a later leg
 * can spend what an earlier one brings, and only the rest is held.
 */
final class Legs {
    private final Balances balances;
    private final List<Leg> legs;
    private final int partition;
    private final int coordinator;
    private final Map<String, long[]> changes = new LinkedHashMap<>();
    private final Map<Integer, Long> owed = new HashMap<>();

    /** The legs of a group as one partition sees them, as coordinator or as participant. */
    Legs(Balances balances, List<Leg> legs, int partition, int coordinator) {
        this.balances = balances;
        this.legs = legs;
        this.partition = partition;
        this.coordinator = coordinator;
    }

    /** Moves or reserves the money; returns the first leg that fails. */
    Optional<Failure> attempt(boolean isReserved) {
        for (int index = 0; index < legs.size(); index++) {
            Leg leg = legs.get(index);
            Fact.Wanted wanted = leg.wanted();
            int source = isHere(leg.from()) ? toGive(wanted) : 0;
            int destination = isHere(leg.to()) ? toTake(wanted) : 0;
            int code = source == 0 || destination == 0 ? source + destination : Math.min(source, destination);
            if (code != 0) {
                return Optional.of(new Failure(index, code));
            }
            long amount = wanted.amount();
            move(leg, isReserved ? 0 : amount, isReserved ? amount : 0);
        }
        return Optional.empty();
    }

    /** Settles or releases the reserved money. */
    Legs end(boolean isConfirmed) {
        for (Leg leg : legs) {
            long amount = leg.wanted().amount();
            move(leg, isConfirmed ? amount : 0, -amount);
        }
        return this;
    }

    private void move(Leg leg, long posted, long reserved) {
        Fact.Wanted wanted = leg.wanted();
        boolean isWhole = isHere(leg.from()) == isHere(leg.to());
        if (isHere(leg.from())) {
            add(wanted.from(), -posted, reserved, 0);
            owed.merge(wanted.currency(), isWhole ? 0 : posted, Long::sum);
        }
        if (isHere(leg.to())) {
            add(wanted.to(), posted, 0, reserved);
            owed.merge(wanted.currency(), isWhole ? 0 : -posted, Long::sum);
        }
    }

    private boolean isHere(int place) {
        return (place == 0 ? coordinator : place) == partition;
    }

    private int toGive(Fact.Wanted wanted) {
        return Refusals.code(account(wanted.from())
                .map(a -> Refusals.refusalToGive(a, wanted.currency(), wanted.amount()))
                .orElse("source-not-found"));
    }

    private int toTake(Fact.Wanted wanted) {
        return Refusals.code(account(wanted.to())
                .map(account -> Refusals.refusalToTake(account, wanted.currency()))
                .orElse("destination-not-found"));
    }

    private Optional<Account> account(String id) {
        long[] sums = changes.getOrDefault(id, new long[3]);
        return balances.find(id).map(account -> account.plus(sums[0], sums[1] - (isNet() ? sums[2] : 0), sums[2], 0));
    }

    private boolean isNet() {
        return legs.get(0).wanted().hasDetails();
    }

    private long held(long[] sums) {
        return !isNet()
                ? sums[1]
                : sums[1] > 0 ? Math.max(0, sums[1] - sums[2]) : Math.min(0, sums[1] - Math.min(0, sums[2]));
    }

    private void add(String id, long posted, long held, long incoming) {
        long[] sums = changes.computeIfAbsent(id, first -> new long[3]);
        sums[0] += posted;
        sums[1] += held;
        sums[2] += incoming;
    }

    /** Adopts the accounts of an event, which must be exactly those that changed. */
    void post(List<HoldFact.Posted> accounts, long sequence) {
        Violation.unless(accounts.size() == changes.size(), "I19: other accounts have changed");
        Iterator<HoldFact.Posted> told = accounts.iterator();
        changes.forEach((id, sums) -> balances.post(id, told.next(), sums[0], held(sums), sums[2], sequence));
        owed.forEach(balances::owe);
    }
}
