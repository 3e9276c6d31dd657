package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.TriedFact.Failure;
import io.windlass.server.simulation.wallet.TriedFact.Group;
import io.windlass.server.simulation.wallet.TriedFact.Leg;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The naive model of TC/C in one partition: groups of transfers, single transfers by TC/C, and
 * holds for accounts in other partitions.
 */
final class Tries {
    private final int partition;
    private final Balances balances;
    private final Groups groups;
    private final GroupParts parts;

    /** The start of each hold whose receiver's partition has not answered. */
    private final Map<TriedFact.Key, Long> asked = new HashMap<>();

    Tries(int partition, Balances balances, Groups groups) {
        this.partition = partition;
        this.balances = balances;
        this.groups = groups;
        this.parts = new GroupParts(partition, balances, groups);
    }

    /** Applies the next event; returns the outcome of an id, if the event decides one. */
    Optional<Balances.Transfer> apply(TriedFact fact, long sequence, long timeNanos) {
        if (fact instanceof TriedFact.Withdrawal withdrawal) {
            Balances.Transfer outcome =
                    apply(withdrawal.end(), sequence, timeNanos).orElseThrow();
            Violation.unless(!outcome.word().isEmpty(), "I7: a group that has moved money frees its id");
            if (withdrawal.end() instanceof TriedFact.Ended ended) {
                groups.withdrawn(ended.group());
            }
            return Optional.empty();
        }
        if (fact instanceof LegFact legs) {
            return parts.apply(legs, sequence, timeNanos);
        }
        if (fact instanceof TriedFact.Refused refused) {
            Group group = refused.group();
            expect(legs(group).attempt(!isLocal(group)), Optional.of(refused.no()));
            return Optional.of(told(group, refused.no().code()));
        }
        if (fact instanceof TriedFact.Moved moved) {
            Violation.unless(isLocal(moved.group()), "I19: a group moves at once");
            attempt(legs(moved.group()), false, Optional.empty(), moved.accounts(), sequence);
            return Optional.of(told(moved.group(), 0));
        }
        if (fact instanceof TriedFact.Ended ended) {
            return Optional.of(end(ended, sequence));
        }
        if (fact instanceof TriedFact.HoldTried hold) {
            return hold(hold, sequence, timeNanos);
        }
        if (fact instanceof TriedFact.HoldAnswered hold) {
            return Optional.of(hold(hold, sequence));
        }
        step(fact, sequence);
        return Optional.empty();
    }

    private void step(TriedFact fact, long sequence) {
        if (fact instanceof TriedFact.Begun begun) {
            groups.begin(begun.group(), partition, sequence);
            attempt(legs(begun.group()), true, Optional.empty(), begun.accounts(), sequence);
        } else if (fact instanceof TriedFact.Tried tried) {
            groups.tried(tried.key(), partition, tried.no().isEmpty());
            attempt(legs(tried.key()), true, tried.no(), tried.accounts(), sequence);
        } else if (fact instanceof TriedFact.Heard heard) {
            if (heard.isDecision()) {
                groups.decided(heard.key());
                legs(heard.key()).end(true).post(heard.accounts(), sequence);
            }
        } else if (fact instanceof TriedFact.BranchEnded ended) {
            legs(ended.key()).end(ended.isConfirmed()).post(ended.accounts(), sequence);
            groups.left(ended.key(), partition, ended.isConfirmed());
        } else if (fact instanceof TriedFact.Paid paid) {
            Fact.Wanted wanted = groups.arrived(paid.key(), paid.paid(), paid.released());
            long gone = paid.paid() + paid.released();
            balances.post(wanted.to(), paid.to(), paid.paid(), 0, -gone, sequence);
            balances.owe(wanted.currency(), -paid.paid());
        }
    }

    private static void attempt(
            Legs legs, boolean isReserved, Optional<Failure> told, List<HoldFact.Posted> accounts, long sequence) {
        expect(legs.attempt(isReserved), told);
        if (told.isEmpty()) {
            legs.post(accounts, sequence);
        }
    }

    private static void expect(Optional<Failure> expected, Optional<Failure> told) {
        Violation.unless(expected.equals(told), () -> "I10: " + told + " was logged, and not " + expected);
    }

    private Balances.Transfer end(TriedFact.Ended fact, long sequence) {
        Group group = fact.group();
        if (fact.no().isPresent()) {
            legs(group).end(false).post(fact.accounts(), sequence);
        }
        groups.ended(group, fact.no().isEmpty());
        Fact.Wanted first = group.first();
        return fact.no().isEmpty() && group.isSingle()
                ? Balances.transfer(
                        first,
                        "",
                        Balances.text(first.from(), BigInteger.valueOf(fact.fromBalance())),
                        Balances.text(first.to(), BigInteger.valueOf(fact.toBalance())))
                : told(group, fact.no().map(Failure::code).orElse(0));
    }

    private Optional<Balances.Transfer> hold(TriedFact.HoldTried fact, long sequence, long timeNanos) {
        Fact.Wanted wanted = fact.wanted();
        Group alone = new Group(List.of(new Leg(wanted, 0, fact.partition())), false);
        Optional<Failure> no = fact.code() == 0 ? Optional.empty() : Optional.of(new Failure(0, fact.code()));
        attempt(legs(alone), true, no, fact.accounts(), sequence);
        if (no.isPresent()) {
            return Optional.of(told(alone, fact.code()));
        }
        groups.begin(alone, partition, sequence);
        asked.put(Groups.key(wanted), timeNanos);
        return Optional.empty();
    }

    private Balances.Transfer hold(TriedFact.HoldAnswered fact, long sequence) {
        Fact.Wanted wanted = fact.wanted();
        Legs legs = legs(Groups.key(wanted));
        groups.answered(wanted, fact.code() == 0);
        long begunNanos = asked.remove(Groups.key(wanted));
        if (fact.code() == 0) {
            balances.pledges().open(wanted, fact.seconds(), begunNanos, true);
        } else {
            legs.end(false).post(fact.accounts(), sequence);
        }
        return Balances.transfer(wanted, Refusals.word(fact.code()), "", "");
    }

    private Legs legs(Group group) {
        return new Legs(balances, group.legs(), partition, partition);
    }

    private Legs legs(TriedFact.Key key) {
        return new Legs(balances, groups.legs(key), partition, groups.coordinator(key));
    }

    private static boolean isLocal(Group group) {
        return group.legs().stream().allMatch(leg -> leg.from() == 0 && leg.to() == 0);
    }

    private static Balances.Transfer told(Group group, int code) {
        return Balances.transfer(group.first(), Refusals.word(code), "", "");
    }
}
