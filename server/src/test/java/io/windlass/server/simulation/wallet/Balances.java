package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The naive model of the wallet: maps and big numbers, fed with committed events alone.
 *
 * <p>Every event has to fit what the model holds: sums are zero (I1), as much is held as was
 * reserved (I2), no customer is below the floor (I3), versions and back-chains have no gap (I4),
 * balances are those of the replay (I5), and closed or frozen accounts do not move (I10).
 */
final class Balances {
    private static final int CUSTOMER = 0;
    static final int CLOSED = 4;

    private final Map<Long, Account> byHandle = new HashMap<>();
    private final Map<String, Account> byId = new HashMap<>();

    /** All versions of each account, oldest first. */
    private final Map<String, List<Account>> histories = new HashMap<>();

    /** The money that each account had spent of a limit that was taken from it, and has not paid back. */
    private final Map<Long, BigInteger> debts = new HashMap<>();

    private final Map<Integer, BigInteger> sums = new HashMap<>();
    private final Crossings crossings;
    private final Pledges pledges;

    Balances(Crossings crossings) {
        this.crossings = crossings;
        this.pledges = new Pledges(this, crossings.groups());
    }

    Pledges pledges() {
        return pledges;
    }

    /**
     * A transfer and its outcome.
     *
     * @param word the refusal's code, empty if the money moved
     * @param fromBalance after it, empty if it was refused
     * @param toBalance likewise
     */
    record Transfer(
            String id, String from, String to, long amount, String word, String fromBalance, String toBalance) {}

    /** Ids that begin with {@code j} have yen, all others dollars. */
    static String text(String accountId, BigInteger minorUnits) {
        return new BigDecimal(minorUnits, accountId.startsWith("j") ? 0 : 2).toPlainString();
    }

    Optional<Account> find(String accountId) {
        return Optional.ofNullable(byId.get(accountId));
    }

    /** The state of an account after an event. */
    Optional<Account> find(String accountId, long sequence) {
        List<Account> versions = histories.getOrDefault(accountId, List.of());
        int low = 0;
        int high = versions.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (versions.get(middle).last() <= sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? Optional.empty() : Optional.of(versions.get(low - 1));
    }

    boolean isOpened(String accountId, long sequence) {
        return find(accountId, sequence).isPresent();
    }

    /** Takes the accounts that a child {@code keeps}; its other stripes begin anew at {@code sequence}. */
    void inherit(Balances parent, long sequence, Predicate<String> keeps) {
        for (Account old : parent.byId.values()) {
            boolean isKept = keeps.test(old.id());
            if (isKept || Names.STRIPED.contains(old.id())) {
                Account account = isKept ? old : old.anew(sequence);
                byHandle.put(account.handle(), account);
                byId.put(account.id(), account);
                histories.put(
                        account.id(), new ArrayList<>(isKept ? parent.histories.get(old.id()) : List.of(account)));
                sums.put(account.currency(), BigInteger.ZERO);
            }
        }
        debts.putAll(parent.debts);
        Names.STRIPED.forEach(
                id -> find(id).ifPresent(stripe -> crossings.stripes().inherited(this, stripe)));
        pledges.inherit(parent.pledges, keeps);
    }

    Collection<Account> accounts() {
        return byId.values();
    }

    /** Applies the next event; returns the outcome of a transfer, if it is one. */
    Optional<Transfer> apply(Fact fact, long sequence, long timeNanos) {
        if (fact instanceof Fact.Opened opened) {
            open(opened, sequence);
        } else if (fact instanceof Fact.Changed changed) {
            change(changed, sequence);
        } else if (fact instanceof Fact.Moved moved) {
            return Optional.of(move(moved, sequence));
        } else if (fact instanceof Fact.Refused refused) {
            return Optional.of(refuse(refused));
        } else if (fact instanceof Fact.Reserved reserved) {
            reserve(reserved, sequence);
        } else if (fact instanceof Fact.ReserveRefused refused) {
            return Optional.of(refuse(refused));
        } else if (fact instanceof Fact.Credited credited) {
            credit(credited, sequence);
        } else if (fact instanceof Fact.Ended ended) {
            return Optional.of(end(ended, sequence));
        } else if (fact instanceof Fact.Noted noted) {
            return Optional.of(note(noted, sequence));
        } else if (fact instanceof HoldFact hold) {
            return pledges.apply(hold, sequence, timeNanos);
        }
        return Optional.empty();
    }

    private void open(Fact.Opened fact, long sequence) {
        BigInteger limit = BigInteger.valueOf(fact.limit());
        put(
                new Account(
                        fact.handle(),
                        fact.accountId(),
                        fact.currency(),
                        fact.kind(),
                        0,
                        limit,
                        BigInteger.ZERO,
                        BigInteger.ZERO,
                        BigInteger.ZERO,
                        1,
                        sequence),
                true);
    }

    private void change(Fact.Changed fact, long sequence) {
        Account before = account(fact.handle());
        Violation.unless(fact.previous() == before.last(), "I4: a broken back-chain");
        Violation.unless(fact.version() == before.version() + 1, "I4: a version is left out");
        Violation.unless(
                BigInteger.valueOf(fact.held()).equals(before.held())
                        && BigInteger.valueOf(fact.incoming()).equals(before.incoming()),
                "I2: something else is held");
        Violation.unless(before.state() != CLOSED, "I10: a closed account changes");
        BigInteger posted = BigInteger.valueOf(fact.posted());
        Violation.unless(posted.equals(before.posted()), "I5: no transfer, another balance");
        debts.merge(
                fact.handle(),
                before.limit().subtract(BigInteger.valueOf(fact.limit())).max(BigInteger.ZERO),
                BigInteger::add);
        put(before.with(fact.state(), fact.limit(), posted, sequence), false);
    }

    private Transfer move(Fact.Moved fact, long sequence) {
        Account from = account(fact.from().handle());
        Account to = account(fact.to().handle());
        String refusal = Refusals.refusal(from, to, fact.currency(), fact.amount());
        Violation.unless(refusal.isEmpty(), "I10: money moved in spite of " + refusal);
        BigInteger amount = BigInteger.valueOf(fact.amount());
        Account fromAfter = move(from, fact.from(), from.posted().subtract(amount), sequence);
        Account toAfter = move(to, fact.to(), to.posted().add(amount), sequence);
        Violation.unless(sums.get(from.currency()).signum() == 0, "I1: the sum is not zero");
        return new Transfer(
                fact.id(),
                from.id(),
                to.id(),
                fact.amount(),
                "",
                from.text(fromAfter.posted()),
                to.text(toAfter.posted()));
    }

    private Account move(Account before, Fact.Side side, BigInteger posted, long sequence) {
        Violation.unless(side.previous() == before.last(), "I4: a broken back-chain");
        Violation.unless(side.levels() == levels(before.version() + 1), "I4: wrong links");
        Violation.unless(BigInteger.valueOf(side.posted()).equals(posted), "I5: an unexpected balance");
        Account after = before.with(before.state(), before.limit().longValue(), posted, sequence);
        put(after, false);
        return after;
    }

    private Transfer refuse(Fact.Refused fact) {
        String from = fact.from() == 0 ? fact.fromId() : account(fact.from()).id();
        String to = fact.to() == 0 ? fact.toId() : account(fact.to()).id();
        String expected = expected(from, to, fact.currency(), fact.amount());
        String word = Refusals.word(fact.code());
        Violation.unless(word.equals(expected), word + " was logged, and not " + expected);
        return new Transfer(fact.id(), from, to, fact.amount(), word, "", "");
    }

    private String expected(String from, String to, int currency, long amount) {
        if (find(from).isEmpty()) {
            return "source-not-found";
        }
        return find(to).map(account -> Refusals.refusal(byId.get(from), account, currency, amount))
                .orElse("destination-not-found");
    }

    private void reserve(Fact.Reserved fact, long sequence) {
        Fact.Wanted wanted = fact.wanted();
        Account from = byId.get(wanted.from());
        String refusal = Refusals.refusalToGive(from, wanted.currency(), wanted.amount());
        Violation.unless(refusal.isEmpty(), "I10: money is held in spite of " + refusal);
        crossings.refunds().give(wanted);
        touch(from, fact.from(), 0, wanted.amount(), sequence);
    }

    private Transfer refuse(Fact.ReserveRefused fact) {
        Fact.Wanted wanted = fact.wanted();
        String expected = find(wanted.from())
                .map(from -> Refusals.refusalToGive(from, wanted.currency(), wanted.amount()))
                .orElse("source-not-found");
        expect(wanted, fact.code(), expected);
        return transfer(wanted, Refusals.word(fact.code()), "", "");
    }

    private void expect(Fact.Wanted wanted, int code, String otherwise) {
        String expected = otherwise.isEmpty() ? crossings.refunds().refusal(wanted) : otherwise;
        String word = Refusals.word(code);
        String rule = expected.equals(otherwise) ? "" : "I9: ";
        Violation.unless(word.equals(expected), rule + word + " was logged, and not " + expected);
    }

    private Transfer note(Fact.Noted fact, long sequence) {
        Fact.Wanted wanted = fact.wanted();
        long amount = wanted.amount();
        expect(wanted, fact.code(), expected(wanted.from(), wanted.to(), wanted.currency(), amount));
        if (fact.code() != 0) {
            return transfer(wanted, Refusals.word(fact.code()), "", "");
        }
        crossings.refunds().give(wanted);
        post(wanted.from(), fact.accounts().get(0), -amount, 0, 0, sequence);
        post(wanted.to(), fact.accounts().get(1), amount, 0, 0, sequence);
        checkSum(wanted.currency());
        return transfer(
                wanted,
                "",
                text(wanted.from(), BigInteger.valueOf(fact.accounts().get(0).posted())),
                text(wanted.to(), BigInteger.valueOf(fact.accounts().get(1).posted())));
    }

    private void credit(Fact.Credited fact, long sequence) {
        Fact.Wanted wanted = fact.wanted();
        String expected = find(wanted.to())
                .map(to -> Refusals.refusalToTake(to, wanted.currency()))
                .orElse("destination-not-found");
        String word = Refusals.word(fact.code());
        Violation.unless(word.equals(expected), word + " was logged, and not " + expected);
        if (word.isEmpty()) {
            touch(byId.get(wanted.to()), fact.to(), wanted.amount(), 0, sequence);
            owe(wanted.currency(), -wanted.amount());
        }
    }

    private Transfer end(Fact.Ended fact, long sequence) {
        Fact.Wanted wanted = fact.wanted();
        Account from = byId.get(wanted.from());
        String word = Refusals.word(fact.code());
        long gone = word.isEmpty() ? wanted.amount() : 0;
        if (gone == 0) {
            crossings.refunds().keep(wanted);
        }
        Account after = touch(from, fact.from(), -gone, -wanted.amount(), sequence);
        owe(wanted.currency(), gone);
        return word.isEmpty()
                ? transfer(
                        wanted, word, from.text(after.posted()), text(wanted.to(), BigInteger.valueOf(fact.toPosted())))
                : transfer(wanted, word, "", "");
    }

    static Transfer transfer(Fact.Wanted wanted, String word, String fromBalance, String toBalance) {
        return new Transfer(wanted.id(), wanted.from(), wanted.to(), wanted.amount(), word, fromBalance, toBalance);
    }

    private Account touch(Account before, Fact.Touched step, long posted, long held, long sequence) {
        Violation.unless(step.handle() == before.handle(), "another account is touched");
        Violation.unless(step.previous() == before.last(), "I4: a broken back-chain");
        Violation.unless(step.levels() == levels(before.version() + 1), "I4: wrong links");
        BigInteger newPosted = before.posted().add(BigInteger.valueOf(posted));
        BigInteger newHeld = before.held().add(BigInteger.valueOf(held));
        Violation.unless(newHeld.signum() >= 0, "I2: less than nothing is held");
        Violation.unless(
                BigInteger.valueOf(step.posted()).equals(newPosted)
                        && BigInteger.valueOf(step.held()).equals(newHeld),
                "I5: an unexpected balance");
        long limit = before.limit().longValue();
        Account after = before.with(before.state(), limit, newPosted, newHeld, sequence);
        put(after, false);
        return after;
    }

    /** Changes the three balances of an account. */
    void post(String accountId, HoldFact.Posted fact, long posted, long held, long incoming, long sequence) {
        Account before = byId.get(accountId);
        Violation.unless(fact.handle() == before.handle(), "another account is touched");
        Violation.unless(fact.previous() == before.last(), "I4: a broken back-chain");
        Violation.unless(fact.levels() == levels(before.version() + 1), "I4: wrong links");
        Account after = before.plus(posted, held, incoming, sequence);
        Violation.unless(
                after.held().signum() >= 0 && after.incoming().signum() >= 0, "I2: less than nothing is reserved");
        Violation.unless(fact.isOf(after), "I5: an unexpected balance");
        put(after, false);
    }

    /** Fails unless the trial balance of a currency is zero. */
    void checkSum(int currency) {
        Violation.unless(sums.get(currency).signum() == 0, "I1: the sum is not zero");
    }

    /** Books the partition's debt to others, and checks its trial balance. */
    void owe(int currency, long amount) {
        BigInteger sum = sums.merge(currency, BigInteger.valueOf(amount), BigInteger::add);
        Violation.unless(sum.signum() == 0, "I1: the sum is not zero");
    }

    private void put(Account account, boolean isNew) {
        Account before = byHandle.put(account.handle(), account);
        Violation.unless(isNew == (before == null), "a handle is used twice");
        byId.put(account.id(), account);
        histories.computeIfAbsent(account.id(), id -> new ArrayList<>()).add(account);
        BigInteger posted = before == null ? BigInteger.ZERO : before.posted();
        sums.merge(account.currency(), account.posted().subtract(posted), BigInteger::add);
        BigInteger free = before == null ? posted : posted.subtract(before.held());
        crossings.spendable(
                account.currency(), account.posted().subtract(account.held()).subtract(free));
        if (Names.STRIPED.contains(account.id())) {
            crossings.stripes().changed(this, account);
        }
        BigInteger debt = account.available().negate().max(BigInteger.ZERO);
        boolean low = debt.compareTo(debts.getOrDefault(account.handle(), BigInteger.ZERO)) > 0;
        debts.put(account.handle(), debt);
        Violation.unless(!low || account.kind() != CUSTOMER, "I3: below the floor");
    }

    private Account account(long handle) {
        Account account = byHandle.get(handle);
        Violation.unless(account != null, "an event names an account that was not opened");
        return account;
    }

    private static int levels(long version) {
        if (version % 64 != 0) {
            return 0;
        }
        return version % 4_096 != 0 ? 1 : version % 262_144 != 0 ? 2 : 3;
    }
}
