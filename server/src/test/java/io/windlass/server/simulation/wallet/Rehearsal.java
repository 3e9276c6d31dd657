package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.LegFact.Step;
import io.windlass.server.simulation.wallet.Pledges.Pledge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The naive model of a group's legs in one partition: their effects on accounts and holds, in
 * order. The effects are computed at the try and kept until the decision.
 */
final class Rehearsal {
    /** Stands for every reason why a hold cannot be captured or voided. */
    private static final String MISSING = "no such hold";

    private final Balances balances;
    private final long timeNanos;
    private final Map<String, Sums> changes = new LinkedHashMap<>();
    private final Map<Pledges.Id, Pledge> before = new LinkedHashMap<>();
    private final Map<Pledges.Id, Pledge> after = new LinkedHashMap<>();
    private final Map<Pledges.Id, Fact.Wanted> placed = new LinkedHashMap<>();
    private final Map<Pledges.Id, Long> paid = new HashMap<>();
    private final Map<Integer, Long> owed = new HashMap<>();
    private final List<Step> abroad = new ArrayList<>();

    private record Sums(long posted, long held, long incoming) {
        private static final Sums NONE = new Sums(0, 0, 0);

        Sums plus(Sums more, int times) {
            return new Sums(posted + times * more.posted, held + times * more.held, incoming + times * more.incoming);
        }

        /** The held and incoming amounts that a try reserves for this change. */
        Sums reserve() {
            return new Sums(0, Math.max(0, held - posted), Math.max(0, posted + incoming));
        }
    }

    Rehearsal(Balances balances, long timeNanos) {
        this.balances = balances;
        this.timeNanos = timeNanos;
    }

    /** Fails unless the first leg that cannot be done is the one that was logged. */
    void attempt(List<Step> legs, boolean isReceiving, Optional<TriedFact.Failure> told) {
        for (Step leg : legs) {
            String expected = isReceiving ? receive(leg) : pay(leg);
            String word = told.filter(no -> no.leg() == leg.index())
                    .map(no -> Refusals.word(no.code()))
                    .orElse("");
            Violation.unless(
                    expected.equals(Refusals.isMissingHold(word) ? MISSING : word),
                    () -> "I10: " + leg + " was logged as '" + word + "', not '" + expected + "'");
            if (!word.isEmpty()) {
                return;
            }
        }
        Violation.unless(told.isEmpty(), () -> "I10: a leg of others fails: " + told);
    }

    /** The legs whose receivers another partition has to try, with their amounts. */
    List<Step> abroad() {
        return abroad;
    }

    private String pay(Step leg) {
        if (leg.op() == LegFact.CAPTURE || leg.op() == LegFact.VOID) {
            return end(leg);
        }
        Fact.Wanted wanted = leg.wanted();
        boolean isAcross = leg.from() != leg.to();
        String source = account(wanted.from())
                .map(one -> Refusals.refusalToGive(one, wanted.currency(), wanted.amount()))
                .orElse("source-not-found");
        if (leg.op() == LegFact.HOLD) {
            add(wanted.from(), 0, wanted.amount(), 0);
            placed.put(leg.hold(), wanted);
            after.put(leg.hold(), Pledge.of(wanted, leg.seconds(), timeNanos, isAcross));
        } else {
            move(wanted.from(), wanted.currency(), -wanted.amount());
        }
        return Stream.of(source, wanted.to().isEmpty() ? "" : hand(leg))
                .filter(word -> !word.isEmpty())
                .min(Comparator.comparingInt(Refusals::code))
                .orElse("");
    }

    private String hand(Step leg) {
        if (leg.from() == leg.to()) {
            return receive(leg);
        }
        abroad.add(leg);
        return "";
    }

    private String receive(Step leg) {
        Fact.Wanted wanted = leg.wanted();
        if (leg.op() == LegFact.HOLD) {
            add(wanted.to(), 0, 0, wanted.amount());
        } else {
            move(wanted.to(), wanted.currency(), wanted.amount());
        }
        return account(wanted.to())
                .map(one -> Refusals.refusalToTake(one, wanted.currency()))
                .orElse("destination-not-found");
    }

    private String end(Step leg) {
        Pledges.Id id = leg.hold();
        if (!after.containsKey(id)) {
            balances.pledges().find(id).ifPresent(found -> before.put(id, found));
        }
        Pledge pledge = after.getOrDefault(id, before.get(id));
        if (pledge == null || pledge.remaining() == 0 || timeNanos >= pledge.end()) {
            return MISSING;
        }
        boolean isVoid = leg.op() == LegFact.VOID;
        long asked = leg.part().isEmpty()
                ? pledge.remaining()
                : Long.parseLong(leg.part().replace(".", ""));
        long amount = isVoid ? 0 : asked;
        if (amount > pledge.remaining()) {
            return "capture-exceeds-hold";
        }
        long freed = isVoid || leg.isFinal() ? pledge.remaining() : amount;
        after.put(id, pledge.with(pledge.remaining() - freed));
        paid.merge(id, amount, Long::sum);
        move(id.from(), pledge.currency(), -amount);
        add(id.from(), 0, -freed, 0);
        if (!pledge.to().isEmpty() && !pledge.isAcross()) {
            move(pledge.to(), pledge.currency(), amount);
            add(pledge.to(), 0, 0, -freed);
        }
        if (isVoid || !pledge.to().isEmpty()) {
            return "";
        }
        Fact.Wanted wanted = new Fact.Wanted(
                id.hold(), pledge.currency(), amount, id.from(), leg.wanted().to(), "", 0);
        return hand(new Step(leg.index(), leg.op(), wanted, leg.from(), leg.to(), 0, "", false));
    }

    private Optional<Account> account(String id) {
        Sums sums = changes.getOrDefault(id, Sums.NONE);
        return balances.find(id).map(one -> one.plus(sums.posted, sums.held, sums.incoming, 0));
    }

    private void move(String id, int currency, long amount) {
        add(id, amount, 0, 0);
        owed.merge(currency, -amount, Long::sum);
    }

    private void add(String id, long posted, long held, long incoming) {
        changes.merge(id, new Sums(posted, held, incoming), (one, more) -> one.plus(more, 1));
    }

    /** Applies a try, which locks its holds. */
    void reserve(List<HoldFact.Posted> accounts, long sequence) {
        post(Sums::reserve, accounts, sequence);
        before.forEach((id, pledge) -> balances.pledges().keep(id, pledge, 0));
    }

    /** Applies the cancel of a try. */
    void cancel(List<HoldFact.Posted> accounts, long sequence) {
        post(sums -> Sums.NONE.plus(sums.reserve(), -1), accounts, sequence);
        before.forEach((id, pledge) -> balances.pledges().keep(id, pledge, pledge.remaining()));
    }

    /** Applies the effects of the legs, after a try or without one. */
    void confirm(boolean wasTried, Groups groups, List<HoldFact.Posted> accounts, long sequence) {
        post(sums -> sums.plus(sums.reserve(), wasTried ? -1 : 0), accounts, sequence);
        owed.forEach(balances::owe);
        after.forEach((id, pledge) -> {
            balances.pledges().keep(id, pledge, pledge.remaining());
            Fact.Wanted wanted = placed.get(id);
            if (pledge.isAcross() && wanted != null) {
                groups.expect(wanted);
            }
            if (pledge.isAcross() && paid.containsKey(id)) {
                long start = wanted == null ? before.get(id).remaining() : wanted.amount();
                long released = start - pledge.remaining() - paid.get(id);
                groups.sent(id.from(), id.hold(), paid.get(id), released);
            }
        });
    }

    /** An event may leave out an account only if nothing changes there. */
    private void post(UnaryOperator<Sums> step, List<HoldFact.Posted> accounts, long sequence) {
        Map<Long, HoldFact.Posted> told = new HashMap<>();
        accounts.forEach(account -> told.put(account.handle(), account));
        changes.forEach((id, all) -> {
            Account account = balances.find(id).orElseThrow();
            HoldFact.Posted posted = told.remove(account.handle());
            Sums sums = step.apply(all);
            if (posted == null) {
                Violation.unless(sums.equals(Sums.NONE), "I19: " + id + " is left out");
                return;
            }
            Violation.unless(account.state() != Balances.CLOSED, "I10: a closed account changes");
            balances.post(id, posted, sums.posted, sums.held, sums.incoming, sequence);
        });
        Violation.unless(told.isEmpty(), "I19: other accounts have changed");
    }
}
