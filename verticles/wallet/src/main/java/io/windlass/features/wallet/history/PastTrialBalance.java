package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.ValueDateIndex.AccountClass;
import io.windlass.features.wallet.history.ValueTrail.ShiftedBalance;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The trial balance at a moment of the past. Each account gives the balance that its last event
 * before that moment has stored. A round does a bounded part of that in each partition.
 *
 * <p>With a value date, the movements of later dates leave the accounts, and those between partitions leave the
 * clearing accounts too.
 */
public record PastTrialBalance(int tenant, PastCut past, Optional<LocalDate> valueDate) implements Plan<Wallets> {
    private static final int ACCOUNTS_MAX = 500;

    /** The events that a round reads from trails, so that other readers of the log get their turn. */
    private static final int READS_MAX = 4_000;

    /** About the longest way along the trail of one account. */
    private static final int TRAIL_READS = 128;

    /** The parameters of a trial balance. */
    public record BooksRequest(
            PastCut.CutParameters at, @Described.AskedDay Optional<LocalDate> valueDate) {}

    /** Empty if the request names no cut, no time and no value date. */
    public static Optional<Plan<Wallets>> of(BooksRequest asked, Request request) {
        Read<Optional<PastCut>> read = asked.at
                .read(request)
                .then(past -> asked.valueDate.isEmpty()
                        ? Read.good(past)
                        : Read.good(Optional.of(past.orElse(PastCut.NEWEST))));
        return read instanceof Read.Good<Optional<PastCut>> good
                ? good.value().map(past -> new PastTrialBalance(request.tenant(), past, asked.valueDate))
                : Optional.of(partitions -> Plan.refuse(((Read.Bad<?>) read).why()));
    }

    @Override
    public Plan.Step<Wallets, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new Step(tenant, past, Optional.empty(), valueDate))
                .then(this::next);
    }

    private Plan.Step<Wallets, Answer> next(List<Walk> walks) {
        List<Integer> partitions =
                walks.stream().map(walk -> walk.accounts.partition()).toList();
        if (past().cut()
                .filter(cut -> !cut.sequences().keySet().stream()
                        .allMatch(named -> partitions.stream()
                                .anyMatch(one -> Lineage.descends(one, named) || Lineage.descends(named, one))))
                .isPresent()) {
            return Plan.refuse(new Malformed(
                    Malformed.UNKNOWN_POSITION, PastCut.CUT, "cut may name only the partitions " + partitions));
        }
        if (!walks.stream().allMatch(Walk::isDone)) {
            return Plan.readEach(
                            IntStream.range(0, walks.size()),
                            index -> new Step(tenant, past, Optional.of(walks.get(index)), valueDate))
                    .then(this::next);
        }
        Map<Integer, TrialBalance.Part> parts = new LinkedHashMap<>();
        walks.forEach(walk -> parts.merge(walk.accounts.partition(), walk.sums(), TrialBalance.Part::plus));
        return Plan.done(new TrialBalance(tenant).join(List.copyOf(parts.values())));
    }

    /**
     * The progress in one partition.
     *
     * @param accounts the sums of the accounts before {@code nextAccount}; its sequence is 0 at
     *     first
     */
    private record Walk(
            TrialBalance.Part accounts,
            PastTransit.Progress transit,
            long nextAccount,
            long lastAccount,
            boolean isDone) {
        TrialBalance.Part sums() {
            transit.sums().forEach(accounts::addTransit);
            return accounts;
        }
    }

    /** The balance of an account at the cut, and as booked by the end of the value date. */
    private record Counted(AccountProfile account, long posted, long onTheDay) {}

    private record Step(
            int tenant,
            PastCut past,
            Optional<Walk> before,
            @Since(5) Optional<LocalDate> valueDate) implements Lookup<Wallets, Walk> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Walk> found) {
            Optional<Answer> refusal = past.refusal(state, now);
            if (refusal.isPresent()) {
                return new Finding.Found<>(refusal.get());
            }
            Walk walk = before.orElseGet(() -> new Walk(
                    new TrialBalance.Part(now.partition(), 0),
                    new PastTransit(tenant, state, now).progress(),
                    1,
                    state.accountCount(),
                    false));
            List<WalletAccount> some = LongStream.rangeClosed(walk.nextAccount, walk.lastAccount)
                    .limit(ACCOUNTS_MAX)
                    .mapToObj(state::numbered)
                    .flatMap(Optional::stream)
                    .filter(account -> account.profile().tenant() == tenant)
                    .toList();
            return new Finding.Traced<>(log -> {
                long sequence = walk.accounts.sequence() == 0 ? past.sequence(log) : walk.accounts.sequence();
                Function<Map<AccountClass, ShiftedBalance>, Finding.Trace<Wallets>> trace = shifts ->
                        again -> read(again, walk, sequence, some, shifts).andThen(next -> Lookup.done(found, next));
                if (valueDate.isEmpty() || before.isPresent()) {
                    return trace.apply(Map.of()).read(log);
                }
                BitSet all = new BitSet();
                all.set(1, Math.toIntExact(walk.lastAccount + 1));
                return ValueTrail.corrections(log, all, valueDate.get(), sequence, trace);
            });
        }

        /** The first round takes the shifts of all accounts. */
        private Function<Wallets, Walk> read(
                LoggedEvents<Wallets> log,
                Walk walk,
                long sequence,
                List<WalletAccount> some,
                Map<AccountClass, ShiftedBalance> shifts) {
            long booked = Math.min(
                    sequence,
                    valueDate
                            .map(day -> ValueTrail.bookedBy(log, day.toEpochDay()))
                            .orElse(sequence));
            int count = affordable(some, booked);
            List<Counted> balances = new ArrayList<>();
            for (WalletAccount account : some.subList(0, count)) {
                posted(log, account, sequence)
                        .ifPresent(posted -> balances.add(new Counted(
                                account.profile(),
                                posted,
                                booked == sequence ? posted : new ValueTrail(log, account, sequence).posted(booked))));
            }
            PastTransit transit = new PastTransit(tenant, walk.transit);
            Consumer<Wallets> undo = transit.read(log, sequence);
            long next = count < some.size()
                    ? ValueDateIndex.number(some.get(count).profile().handle())
                    : walk.nextAccount + ACCOUNTS_MAX;
            int writer = log.ancestry().partitionAt(sequence);
            return state -> {
                var sums = new TrialBalance.Part(writer, sequence, new TreeMap<>(walk.accounts.lines()));
                for (Counted one : balances) {
                    Currency currency = state.currency(one.account.currency());
                    BigInteger counted = BigInteger.valueOf(one.onTheDay);
                    sums.addAccount(currency, one.account.kind(), counted);
                    sums.addTransit(currency, BigInteger.valueOf(one.posted).subtract(counted));
                }
                shifts.forEach((of, sum) -> {
                    if (of.tenant() == tenant) {
                        sums.addCorrection(state.currency(of.currency()), of.isCustomer(), sum.posted());
                    }
                });
                undo.accept(state);
                return new Walk(
                        sums, transit.progress(), next, walk.lastAccount, next > walk.lastAccount && transit.isDone());
            };
        }

        /** The number of accounts that one round can follow back to {@code sequence}. */
        private static int affordable(List<WalletAccount> accounts, long sequence) {
            int count = 0;
            for (long reads = 0; count < accounts.size() && reads < READS_MAX; count++) {
                WalletAccount account = accounts.get(count);
                reads += account.lastSequence() > sequence
                        ? Math.min(account.standing().version(), TRAIL_READS)
                        : 0;
            }
            return count;
        }

        private static Optional<Long> posted(LoggedEvents<Wallets> log, WalletAccount account, long sequence) {
            return account.lastSequence() <= sequence
                    ? Optional.of(account.standing().posted())
                    : new AccountTrail(log, account)
                            .until(sequence)
                            .map(stop -> stop.step().posted());
        }
    }
}
