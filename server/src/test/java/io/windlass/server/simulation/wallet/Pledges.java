package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The naive model of holds: the held amount equals their remainders (I2); no hold pays more than it
 * reserves, pays after its end or ends twice (I8); and every refusal is justified.
 */
final class Pledges {
    private static final long NANOS = 1_000_000_000;

    private final Balances balances;
    private final Groups groups;
    private final Map<Id, Pledge> open = new HashMap<>();

    /** The account whose money it is, and the id of the hold. */
    record Id(String from, String hold) {
        /** The scope of the transaction ids that refer to the hold. */
        String scope() {
            return from + "/" + hold;
        }
    }

    /** An open hold; {@code to} may be empty. */
    record Pledge(String to, int currency, long remaining, long end, boolean isAcross) {
        static Pledge of(Fact.Wanted wanted, long seconds, long timeNanos, boolean isAcross) {
            long end = seconds == 0 ? Long.MAX_VALUE : timeNanos + seconds * NANOS;
            return new Pledge(wanted.to(), wanted.currency(), wanted.amount(), end, isAcross);
        }

        Pledge with(long left) {
            return new Pledge(to, currency, left, end, isAcross);
        }
    }

    Pledges(Balances balances, Groups groups) {
        this.balances = balances;
        this.groups = groups;
    }

    /** Notes a hold that was opened. */
    void open(Fact.Wanted wanted, long seconds, long timeNanos, boolean isAcross) {
        open.put(new Id(wanted.from(), wanted.id()), Pledge.of(wanted, seconds, timeNanos, isAcross));
    }

    /** Takes the holds of the payers that a child {@code keeps}; their receivers may be in its sibling. */
    void inherit(Pledges parent, Predicate<String> keeps) {
        parent.open.forEach((id, old) -> {
            if (keeps.test(id.from())) {
                boolean parts = !old.isAcross() && !old.to().isEmpty() && !keeps.test(old.to());
                open.put(id, new Pledge(old.to(), old.currency(), old.remaining(), old.end(), old.isAcross() || parts));
                if (parts) {
                    groups.expect(
                            new Fact.Wanted(id.hold(), old.currency(), old.remaining(), id.from(), old.to(), "", 0));
                }
            }
        });
    }

    int count() {
        return open.size();
    }

    /** The hold, unless it has ended or a group has locked it until its decision. */
    Optional<Pledge> find(Id id) {
        return Optional.ofNullable(open.get(id));
    }

    /** The number of holds that pay accounts in other partitions. */
    long across() {
        return open.values().stream().filter(Pledge::isAcross).count();
    }

    /** Applies the next event; returns the outcome of its id, if it has one. */
    Optional<Balances.Transfer> apply(HoldFact fact, long sequence, long timeNanos) {
        if (fact instanceof HoldFact.Placed placed) {
            return Optional.of(place(placed, sequence, timeNanos));
        }
        if (fact instanceof HoldFact.Captured captured) {
            return Optional.of(capture(captured, sequence, timeNanos));
        }
        return free((HoldFact.Freed) fact, sequence, timeNanos);
    }

    private Balances.Transfer place(HoldFact.Placed fact, long sequence, long timeNanos) {
        Fact.Wanted wanted = fact.wanted();
        String word = Refusals.word(fact.code());
        String expected = expected(wanted);
        Violation.unless(word.equals(expected), word + " was logged, and not " + expected);
        if (fact.code() == 0) {
            long amount = wanted.amount();
            balances.post(wanted.from(), fact.from().orElseThrow(), 0, amount, 0, sequence);
            fact.to().ifPresent(to -> balances.post(wanted.to(), to, 0, 0, amount, sequence));
            Violation.unless(fact.to().isEmpty() == wanted.to().isEmpty(), "I2: nothing is to come in");
            open(wanted, fact.seconds(), timeNanos, false);
        }
        return told(wanted.id(), wanted.from(), wanted.to(), wanted.amount(), word);
    }

    private String expected(Fact.Wanted wanted) {
        if (balances.find(wanted.from()).isEmpty()) {
            return "source-not-found";
        }
        Account from = balances.find(wanted.from()).get();
        if (wanted.to().isEmpty()) {
            return Refusals.refusalToGive(from, wanted.currency(), wanted.amount());
        }
        return balances.find(wanted.to())
                .map(to -> Refusals.refusal(from, to, wanted.currency(), wanted.amount()))
                .orElse("destination-not-found");
    }

    private Balances.Transfer capture(HoldFact.Captured fact, long sequence, long timeNanos) {
        Pledge pledge = pledge(fact.hold());
        Violation.unless(timeNanos < pledge.end(), "I8: a hold pays behind its end");
        String word = Refusals.word(fact.code());
        String to = pledge.to().isEmpty() ? fact.to() : pledge.to();
        if (fact.code() == 0) {
            long amount = fact.amount();
            Violation.unless(amount > 0 && amount <= pledge.remaining(), "I8: more is paid than was held");
            long left = fact.isFinal() ? 0 : pledge.remaining() - amount;
            Violation.unless(left == fact.remaining(), "I8: something else is left of a hold");
            long freed = pledge.remaining() - left;
            long due = pledge.to().isEmpty() ? 0 : freed;
            balances.post(fact.hold().from(), fact.fromAfter().orElseThrow(), -amount, -freed, 0, sequence);
            if (pledge.isAcross()) {
                balances.owe(pledge.currency(), amount);
                groups.sent(fact.hold().from(), fact.hold().hold(), amount, freed - amount);
            } else {
                balances.post(to, fact.toAfter().orElseThrow(), amount, 0, -due, sequence);
            }
            balances.checkSum(pledge.currency());
            keep(fact.hold(), pledge, left);
        }
        return told(fact.id(), fact.hold().scope(), to, fact.amount(), word);
    }

    private Optional<Balances.Transfer> free(HoldFact.Freed fact, long sequence, long timeNanos) {
        Pledge pledge = pledge(fact.hold());
        boolean isExpiry = fact.id().isEmpty();
        Violation.unless(isExpiry == timeNanos >= pledge.end(), "I8: a hold ends at another time");
        long rest = pledge.remaining();
        balances.post(fact.hold().from(), fact.from(), 0, -rest, 0, sequence);
        fact.to().ifPresent(to -> balances.post(pledge.to(), to, 0, 0, -rest, sequence));
        if (pledge.isAcross()) {
            groups.sent(fact.hold().from(), fact.hold().hold(), 0, rest);
        }
        keep(fact.hold(), pledge, 0);
        return isExpiry
                ? Optional.empty()
                : Optional.of(told(fact.id(), fact.hold().scope(), pledge.to(), rest, ""));
    }

    /** Records the remainder of a hold; a remainder of 0 removes it. */
    void keep(Id id, Pledge pledge, long left) {
        if (left == 0) {
            open.remove(id);
        } else {
            open.put(id, pledge.with(left));
        }
    }

    private Pledge pledge(Id id) {
        Pledge pledge = open.get(id);
        Violation.unless(pledge != null, "I8: " + id + " has ended, or has never been");
        return pledge;
    }

    private static Balances.Transfer told(String id, String scope, String to, long amount, String word) {
        return new Balances.Transfer(id, scope, to, amount, word, "", "");
    }
}
