package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.PastBalances.PastBooks;
import io.windlass.features.wallet.index.SortedAccounts;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Adds up the accounts whose ids have a prefix, at one cut. Only those that have changed since need the log. */
public record PrefixSum(
        int tenant,
        String prefix,
        Optional<PastCut> cut,
        @Since(5) Optional<LocalDate> valueDate) implements Lookup<Wallets, PrefixSum.Part> {
    /** The accounts that one step adds. */
    private static final int ACCOUNTS_MAX = 2_048;

    /** A request for the sums of the accounts with a prefix. */
    public record SumRequest(
            @Tenant int tenant,
            @Described.Prefix Optional<String> prefix,
            PastCut.CutParameters at,
            @Described.AskedDay Optional<LocalDate> valueDate) {
        public Read<Plan<Wallets>> read(Request request) {
            return at.read(request)
                    .then(past -> Read.good(new PrefixSum(tenant, prefix.orElse(""), past, valueDate).plan()));
        }
    }

    /** The sums of one currency as clients see them. */
    public record CurrencySum(
            @Described.CurrencyCode String currency,
            @Property(example = "2") long accounts,
            @Described.Amount String posted,
            @Described.ZeroAmount String held,
            @Described.ZeroAmount String incoming,
            @Described.Amount String available) {}

    record Part(
            Moment moment,
            Map<Currency, Totals> sums,
            @Since(5) boolean hasChecksums) {
        static Part empty(Wallets state, Moment moment) {
            return new Part(
                    moment, new HashMap<>(), state.crossings().checksums().areWhole(moment.partition()));
        }
    }

    record Totals(long accounts, BigInteger posted, BigInteger held, BigInteger incoming, BigInteger available) {
        static Totals ofPosted(long accounts, BigInteger posted) {
            return new Totals(accounts, posted, BigInteger.ZERO, BigInteger.ZERO, posted);
        }

        Totals plus(Totals other) {
            return new Totals(
                    accounts + other.accounts,
                    posted.add(other.posted),
                    held.add(other.held),
                    incoming.add(other.incoming),
                    available.add(other.available));
        }

        /** Posts a debit, out of the held money if the cut has that. */
        Totals debited(BigInteger amount) {
            BigInteger reserved = amount.min(held);
            return new Totals(
                    accounts,
                    posted.subtract(amount),
                    held.subtract(reserved),
                    incoming,
                    available.subtract(amount).add(reserved));
        }

        Totals credited(BigInteger amount) {
            return new Totals(
                    accounts, posted.add(amount), held, incoming.subtract(amount.min(incoming)), available.add(amount));
        }

        CurrencySum shown(Currency money) {
            return new CurrencySum(
                    money.code(),
                    accounts,
                    money.format(posted),
                    money.format(held),
                    money.format(incoming),
                    money.format(available));
        }
    }

    /** The answer. */
    public record Sums(
            @Property List<CurrencySum> sums,

            @Property(type = EventCut.Text.class, example = "1:5,2:44")
            String cut,

            @Property(example = "true", omitted = true) Optional<Boolean> estimated)
            implements RecordDocument {}

    /**
     * A movement that one partition has posted counts in the other one too. By value date it makes the sum an estimate,
     * since its other side may count on another day.
     */
    Plan<Wallets> plan() {
        return partitions -> Plan.readAll(partitions, this).then(parts -> {
            HalfPosted search = new HalfPosted(
                    tenant,
                    prefix,
                    parts.stream().map(Part::moment).toList(),
                    parts.stream().allMatch(Part::hasChecksums));
            return partitions > 1
                    ? search.find()
                            .map(open -> valueDate.isEmpty()
                                    ? answer(parts, open, search.isExact())
                                    : answer(parts, Map.of(), search.isExact() && open.isEmpty()))
                    : Plan.done(answer(parts, Map.of(), true));
        });
    }

    private static Answer answer(List<Part> parts, Map<CrossingScan.Parties, BigInteger> halfPosted, boolean isExact) {
        Map<Currency, Totals> all = new TreeMap<>(Comparator.comparing(Currency::code));
        parts.forEach(part -> part.sums.forEach((money, sum) -> all.merge(money, sum, Totals::plus)));
        halfPosted.forEach((parties, amount) -> {
            if (amount.signum() > 0 && parties.hasReceiver()) {
                all.computeIfPresent(parties.money(), (money, sum) -> sum.credited(amount));
            } else if (amount.signum() < 0 && parties.hasPayer()) {
                all.computeIfPresent(parties.money(), (money, sum) -> sum.debited(amount.negate()));
            }
        });
        return Answer.done(new Sums(
                all.keySet().stream().map(money -> all.get(money).shown(money)).toList(),
                parts.stream().map(part -> part.moment.position()).distinct().collect(Collectors.joining(",")),
                isExact ? Optional.empty() : Optional.of(true)));
    }

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> own) {

        Optional<Answer> refusal = cut.flatMap(past -> past.refusal(state, now));
        if (refusal.isPresent()) {
            return new Finding.Found<>(refusal.get());
        }
        return new Finding.Traced<>(log -> {
            Moment then = cut.map(past -> log.moment(past.sequence(log))).orElse(now);
            PastBooks books = new PastBooks(log, then.sequence(), valueDate, valueDate.isEmpty());
            return add(books, prefix, again -> rows -> Lookup.done(own, part(books, then, rows)));
        });
    }

    /** Adds the accounts from the id {@code first} on. */
    private Function<Wallets, Finding<Wallets>> add(PastBooks books, String first, Finding.Trace<Wallets> then) {
        return state -> {
            SortedAccounts sorted = state.part(SortedAccounts.class);
            if (!sorted.extend()) {
                return new Finding.Traced<>(log -> add(books, first, then));
            }
            List<WalletAccount> accounts = sorted.from(tenant, prefix, first, ACCOUNTS_MAX);
            if (accounts.isEmpty()) {
                return books.read(then).apply(state);
            }
            String next = state.idOf(accounts.get(accounts.size() - 1).profile()) + Character.MIN_VALUE;
            accounts.forEach(account -> books.add(account, state));
            return new Finding.Traced<>(log -> add(books, next, then), /* givesWay= */ accounts.size() == ACCOUNTS_MAX);
        };
    }

    /** A striped account counts once, in the partition of its name. */
    private static Part part(PastBooks books, Moment then, Wallets state) {
        Part part = Part.empty(state, then);
        books.atCut
                .totals()
                .forEach((group, sum) -> part.sums.merge(
                        state.currency(group.of().currency()),
                        group.isAway() ? sum.plus(Totals.ofPosted(-sum.accounts, BigInteger.ZERO)) : sum,
                        Totals::plus));
        books.corrections.forEach(
                (of, sum) -> part.sums.merge(state.currency(of.currency()), Totals.ofPosted(0, sum), Totals::plus));
        return part;
    }
}
