package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The global model of open transfers between partitions. Each is credited or refused once, by the
 * right partition and for the right accounts, and ends with that outcome (I16, I18).
 */
public final class Crossings {
    private final Map<Ledger.Id, Way> ways = new HashMap<>();
    private final Set<Ledger.Id> executed = new HashSet<>();
    private final Map<Integer, BigInteger> spendable = new HashMap<>();
    private final Stripes stripes = new Stripes();
    private final Groups groups = new Groups();
    private final Refunds refunds = new Refunds();

    /** A transfer, and the receiver's verdict once it has one. */
    private record Way(Fact.Wanted wanted, long sequence, Optional<Integer> said) {}

    Stripes stripes() {
        return stripes;
    }

    Groups groups() {
        return groups;
    }

    Refunds refunds() {
        return refunds;
    }

    /**
     * Records the execution of an id. No client here uses an id of a striped account for two
     * receivers.
     */
    void executed(Ledger.Id id) {
        Violation.unless(executed.add(id), () -> "I7: " + id + " is executed in two partitions");
    }

    /** An account's posted balance, less what it holds, has changed. */
    void spendable(int currency, BigInteger change) {
        spendable.merge(currency, change, BigInteger::add);
    }

    /** Customers of all partitions can spend no more than has come from outside (I17, T36). */
    void checkSpendable() {
        for (BigInteger sum : spendable.values()) {
            Violation.unless(sum.signum() <= 0, "I17: money can be spent in two partitions");
        }
    }

    void reserved(Fact.Wanted wanted, long sequence) {
        Way other = ways.put(id(wanted), new Way(wanted, sequence, Optional.empty()));
        Violation.unless(other == null, "I7: " + wanted + " is reserved twice");
    }

    /** The other partition has decided; 0 if it has credited the account. */
    void said(Fact.Wanted wanted, int code) {
        Way way = way(wanted);
        Violation.unless(way.said().isEmpty(), "I16: " + wanted + " is credited twice");
        ways.put(id(wanted), new Way(wanted, way.sequence(), Optional.of(code)));
    }

    void ended(Fact.Wanted wanted, int code) {
        Optional<Integer> said = way(wanted).said();
        Violation.unless(
                said.equals(Optional.of(code)),
                "I18: " + wanted + " ends with " + code + ", the other partition said " + said);
        ways.remove(id(wanted));
    }

    /** The sequence at which an open transfer with this id began. */
    Optional<Long> begun(Ledger.Id id) {
        return Optional.ofNullable(ways.get(id)).map(Way::sequence).or(() -> groups.begun(id));
    }

    /** The command under the id of a transfer that has not ended. */
    Optional<Fact.Wanted> wanted(Ledger.Id id) {
        return Optional.ofNullable(ways.get(id)).map(Way::wanted).or(() -> groups.wanted(id));
    }

    /** Whether no transfer is open. */
    public boolean areOver() {
        return ways.isEmpty() && groups.areOver() && stripes.areAlike();
    }

    @Override
    public String toString() {
        return ways.values() + " " + groups;
    }

    private Way way(Fact.Wanted wanted) {
        Way way = ways.get(id(wanted));
        Violation.unless(way != null && way.wanted().equals(wanted), "I16: nobody has reserved " + wanted);
        return way;
    }

    private static Ledger.Id id(Fact.Wanted wanted) {
        return new Ledger.Id(wanted.from(), wanted.id());
    }
}
