package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the balances of many accounts at one cut through all partitions; without one, the newest. The
 * events after that cut lead from them to the present balances, see {@link UntoldSides}.
 *
 * @param isCorrected false if the client accepts stale rows, or a node may not know the questions for that
 */
public record BalancesQuery(
        int tenant, List<String> accountIds, Optional<PastCut> cut, long askedAtNanos, boolean isCorrected)
        implements Plan<Wallets> {
    static final int ACCOUNTS_MAX = 1_000;

    /**
     * The result of one partition.
     *
     * @param sequence the partition's sequence in the cut
     * @param balances the balances by account id
     * @param transit the balances of its accounts with the other partitions
     * @param timeNanos the time of its last event in the cut; 0 from a node of format 5
     * @param nextNanos the time of the event after that, if there is one
     */
    private record Part(
            int partition,
            long sequence,
            Map<String, StripeSum> balances,
            Map<Currency, BigInteger> transit,
            @Since(6) long timeNanos,
            @Since(6) long nextNanos,
            @Since(6) boolean hasChecksums) {
        Moment moment() {
            return new Moment(partition, sequence, timeNanos);
        }
    }

    /** The money of one currency that is between partitions. */
    public record TransitBalance(
            @Property(example = JournalEntry.TRANSIT) String accountId,
            @Described.CurrencyCode String currency,
            @Described.Amount String posted) {}

    /** The answer. */
    public record BalancesAtCut(
            @Property(max = EventCut.PARTITIONS_MAX, example = "1:4")
            List<String> cut,

            @Property List<Described.Balance> balances,

            @Property(max = ACCOUNTS_MAX, example = "nobody")
            List<String> missing,

            @Property List<TransitBalance> inTransit,

            @Since(6)
            @Property(
                    value = "Set if a transfer between partitions may count otherwise than its event.",
                    omitted = true)
            Optional<Boolean> estimated)
            implements RecordDocument {}

    /** The replicas on one node lag independently, so one may have a posting whose decision another lacks. */
    @Override
    public boolean isStrong(int partitions) {
        return isCorrected && partitions > 1;
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new Look(tenant, accountIds, cut)).then(parts -> {
            if (partitions == 1 || parts.size() < partitions || !isCorrected) {
                return Plan.done(answer(parts, Optional.empty(), partitions == 1));
            }
            List<Moment> moments = parts.stream().map(Part::moment).toList();
            HalfPosted search =
                    new HalfPosted(tenant, "", moments, parts.stream().allMatch(Part::hasChecksums));
            long takenNanos = parts.stream()
                    .mapToLong(part -> Math.max(part.timeNanos, Math.min(part.nextNanos, askedAtNanos)))
                    .min()
                    .orElseThrow();
            return new UntoldSides(tenant, moments, search, takenNanos)
                    .find(partitions)
                    .then(
                            found -> Plan.done(answer(parts, Optional.of(found), search.isExact())),
                            refusal -> refusal.equals(HalfPosted.TOO_FAR)
                                    ? Plan.done(answer(parts, Optional.empty(), false))
                                    : Plan.refuse(refusal));
        });
    }

    private record Look(int tenant, List<String> accountIds, Optional<PastCut> cut) implements Lookup<Wallets, Part> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> own) {
            Map<String, WalletAccount> here = new HashMap<>();
            for (String accountId : accountIds) {
                state.find(tenant, accountId).ifPresent(account -> here.put(accountId, account));
            }
            PastTransit transit = new PastTransit(tenant, state, now);
            if (cut.isEmpty()) {
                Map<String, StripeSum> balances = new HashMap<>();
                here.forEach((id, account) -> balances.put(id, StripeSum.of(account, now, state)));
                return keep(own, now, Long.MAX_VALUE, balances, transit, state);
            }
            if (here.isEmpty() && !cut.get().covers(now.partition())) {
                return new Finding.Found<>(Answer.done());
            }
            return cut.get()
                    .refusal(state, now)
                    .<Finding<Wallets>>map(Finding.Found::new)
                    .orElseGet(() -> new Finding.Traced<>(
                            log -> readTransit(own, log, cut.get().sequence(log), here, transit)));
        }

        private Function<Wallets, Finding<Wallets>> readTransit(
                Consumer<Part> own,
                LoggedEvents<Wallets> log,
                long sequence,
                Map<String, WalletAccount> here,
                PastTransit transit) {
            Consumer<Wallets> undo = transit.read(log, sequence);
            return state -> {
                undo.accept(state);

                return new Finding.Traced<>(again -> transit.isDone()
                        ? read(own, again, sequence, transit, here)
                        : readTransit(own, again, sequence, here, transit));
            };
        }

        private Function<Wallets, Finding<Wallets>> read(
                Consumer<Part> own,
                LoggedEvents<Wallets> log,
                long sequence,
                PastTransit transit,
                Map<String, WalletAccount> here) {
            Moment then = log.moment(sequence);
            long nextNanos = sequence < log.newest().sequence() && log.floor(sequence + 1) > sequence
                    ? log.moment(sequence + 1).timeNanos()
                    : Long.MAX_VALUE;
            return StandingHistory.read(
                    log,
                    here.values(),
                    sequence,
                    found -> again -> state -> {
                        Map<String, StripeSum> balances = new HashMap<>();
                        found.forEach(past -> balances.put(
                                state.idOf(past.account().profile()),
                                StripeSum.of(
                                        past.account(),
                                        past.standing(),
                                        past.stop().sequence(),
                                        then,
                                        state)));
                        return keep(own, then, nextNanos, balances, transit, state);
                    });
        }

        private Finding<Wallets> keep(
                Consumer<Part> own,
                Moment then,
                long nextNanos,
                Map<String, StripeSum> balances,
                PastTransit transit,
                Wallets state) {
            boolean hasChecksums = state.crossings().checksums().areWhole(then.partition());
            return Lookup.done(
                    own,
                    new Part(
                            then.partition(),
                            then.sequence(),
                            balances,
                            transit.sums(),
                            then.timeNanos(),
                            nextNanos,
                            hasChecksums));
        }
    }

    /** Without {@code corrections}, the balances are those that the partitions have posted. */
    private Answer answer(List<Part> parts, Optional<List<GroupScan.Correction>> corrections, boolean isExact) {
        EventCut reached = EventCut.BEGINNING;
        Map<String, StripeSum> all = new HashMap<>();
        SortedMap<Currency, BigInteger> transit = new TreeMap<>(Comparator.comparingInt(Currency::number));
        for (Part part : parts) {
            reached = reached.with(part.partition(), part.sequence);
            part.balances.forEach((id, sum) -> all.merge(id, sum, StripeSum::plus));
            part.transit.forEach((money, sum) -> transit.merge(money, sum, BigInteger::add));
        }
        List<TransitBalance> inTransit = transit.entrySet().stream()
                .filter(sum -> corrections.isEmpty() && sum.getValue().signum() != 0)
                .map(sum -> new TransitBalance(
                        JournalEntry.TRANSIT, sum.getKey().code(), sum.getKey().format(sum.getValue())))
                .toList();
        Map<Id128, List<GroupScan.Correction>> byAccount =
                corrections.orElse(List.of()).stream().collect(Collectors.groupingBy(GroupScan.Correction::account));
        List<Described.Balance> balances = accountIds.stream()
                .map(all::get)
                .filter(Objects::nonNull)
                .map(sum -> sum.shown(
                        byAccount.isEmpty()
                                ? List.of()
                                : byAccount.getOrDefault(Wallets.name(tenant, sum.accountId()), List.of())))
                .toList();
        List<String> missing =
                accountIds.stream().filter(id -> !all.containsKey(id)).toList();
        // A payment can be in the cut although its receiver was opened just after it. Then it must stay in transit.
        if (missing.stream().anyMatch(id -> byAccount.containsKey(Wallets.name(tenant, id)))) {
            return answer(parts, Optional.empty(), false);
        }
        return Answer.done(new BalancesAtCut(
                reached.positions(),
                balances,
                missing,
                inTransit,
                Optional.of(true).filter(any -> !isExact)));
    }

    /** A request for the balances of many accounts at one moment. */
    public record BalancesRequest(
            @Tenant int tenant,

            @Property(type = BalancesRequest.AccountNames.class, example = "[\"alice\",\"bank\"]", sought = true)
            List<String> accounts,

            @Property(max = EventCut.PARTITIONS_MAX, example = "1:4")
            Optional<List<String>> cut,

            @Described.AskedTime Optional<Long> atTimeNanos,
            @Described.AskedDay Optional<LocalDate> valueDate) {

        public Read<Plan<Wallets>> read(Request request) {
            return EventCut.read(PastCut.CUT, cut.orElse(List.of()))
                    .then(named -> PastCut.of(request, named, atTimeNanos))
                    .then(past -> valueDate.isEmpty()
                            ? Read.good(new BalancesQuery(
                                    tenant,
                                    accounts,
                                    past,
                                    request.timeNanos(),
                                    request.writes(6) && !Freshness.of(request).equals(Freshness.ANY)))
                            : Read.good(new ValueBalance(tenant, accounts, valueDate.get(), past.orElse(PastCut.NEWEST))
                                    .plan(Answer::done)));
        }

        static final class AccountNames extends NamedType<List<String>> {
            AccountNames() {
                super(FieldTypes.list(WalletFields.ACCOUNT_ID.type(), BalancesQuery.ACCOUNTS_MAX));
            }
        }
    }
}
