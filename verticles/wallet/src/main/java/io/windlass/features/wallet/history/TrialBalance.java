package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks double entry: in each partition and currency all balances add up to zero, with those of
 * the accounts that partitions keep with each other. Money never leaves its tenant, so this holds
 * for each tenant.
 *
 * @param tenant whose accounts are added up
 */
public record TrialBalance(int tenant) implements Survey<TrialBalance.Part> {
    /** The answer. */
    public record Books(
            @Property boolean balanced,
            @Property List<PartitionSums> partitions,

            @Property(type = EventCut.Text.class, example = "1:5,2:44")
            String cut,

            @Property List<Total> totals)
            implements RecordDocument {}

    /** A partition as clients see it. */
    public record PartitionSums(
            @Described.Partition String partition,
            @Described.Position String position,
            @Property List<Sum> currencies) {}

    /** A currency in one partition. */
    public record Sum(
            @Described.CurrencyCode String currency,
            @Described.ZeroAmount String sum,
            @Property(min = 1, example = "2") long accounts,
            @Described.Amount String postedCustomers) {}

    /** A currency in all partitions. */
    public record Total(
            @Described.CurrencyCode String currency,
            @Described.ZeroAmount String sum,
            @Described.Amount String postedCustomers,
            @Described.ZeroAmount String inTransit) {}

    /** The sums of one partition at a position, by the number of the currency. */
    record Part(int partition, long sequence, SortedMap<Integer, Line> lines) {
        Part(int partition, long sequence) {
            this(partition, sequence, new TreeMap<>());
        }

        void addAccounts(Currency currency, boolean areCustomers, BigInteger sum, long count) {
            add(new Line(currency, sum, areCustomers ? sum : BigInteger.ZERO, BigInteger.ZERO, count));
        }

        /** Moves money from the clearing accounts to accounts that have been counted. */
        void addCorrection(Currency currency, boolean isOfCustomers, BigInteger sum) {
            add(new Line(currency, BigInteger.ZERO, isOfCustomers ? sum : BigInteger.ZERO, sum.negate(), 0));
        }

        void addTransit(Currency currency, BigInteger balance) {
            add(new Line(currency, balance, BigInteger.ZERO, balance, 0));
        }

        /** Adds the sums of another descendant of the partition. */
        Part plus(Part other) {
            other.lines.values().forEach(this::add);
            return this;
        }

        private void add(Line line) {
            lines.merge(line.currency.number(), line, Line::plus);
        }

        private String position() {
            return partition + ":" + sequence;
        }

        private Stream<Line> used() {
            return lines.values().stream().filter(line -> line.accounts > 0 || line.sum.signum() != 0);
        }

        private PartitionSums document() {
            return new PartitionSums(
                    Integer.toString(partition),
                    position(),
                    used().map(Line::shown).toList());
        }
    }

    /** The sums of one currency; they may leave 64 bits, single balances do not. */
    record Line(Currency currency, BigInteger sum, BigInteger customers, BigInteger transit, long accounts) {
        private Line plus(Line other) {
            return new Line(
                    currency,
                    sum.add(other.sum),
                    customers.add(other.customers),
                    transit.add(other.transit),
                    accounts + other.accounts);
        }

        private Sum shown() {
            return new Sum(currency.code(), currency.format(sum), accounts, currency.format(customers));
        }

        private Total total() {
            return new Total(
                    currency.code(), currency.format(sum), currency.format(customers), currency.format(transit));
        }
    }

    @Override
    public Part part(Cut cut, Moment moment) {
        Part part = new Part(moment.partition(), moment.sequence());
        addUp(cut, owner -> owner == tenant, owner -> part);
        return part;
    }

    /** Whether the books of every tenant balance in one partition. */
    public static boolean holdsIn(Cut cut) {
        SortedMap<Integer, Part> parts = new TreeMap<>();
        addUp(cut, owner -> true, owner -> parts.computeIfAbsent(owner, any -> new Part(0, 0)));
        return parts.values().stream().flatMap(Part::used).allMatch(line -> line.sum.signum() == 0);
    }

    private static void addUp(Cut cut, IntPredicate tenants, IntFunction<Part> partOf) {
        Map<Integer, Currency> currencies = new HashMap<>();
        cut.forEach(Currency.ROWS, row -> currencies.put(row.number(), row));
        cut.forEach(AccountRow.ROWS, row -> {
            if (tenants.test(row.tenant())) {
                partOf.apply(row.tenant())
                        .addAccounts(
                                currencies.get(row.currency()),
                                row.kind() == AccountKind.CUSTOMER,
                                BigInteger.valueOf(row.standing().posted()),
                                1);
            }
        });
        cut.forEach(Transit.ROWS, row -> {
            if (tenants.test(row.tenant()) && row.checksumOf() == 0) {
                partOf.apply(row.tenant()).addTransit(currencies.get(row.currency()), row.balance());
            }
        });
    }

    @Override
    public Answer join(List<Part> parts) {
        List<Line> lines = parts.stream().flatMap(Part::used).toList();
        boolean balanced = lines.stream().allMatch(line -> line.sum.signum() == 0);
        SortedMap<Integer, Line> sums = new TreeMap<>();
        lines.forEach(line -> sums.merge(line.currency.number(), line, Line::plus));
        List<Total> totals = sums.values().stream().map(Line::total).toList();
        List<PartitionSums> documents = parts.stream().map(Part::document).toList();
        String cut = parts.stream().map(Part::position).collect(Collectors.joining(","));
        return Answer.done(new Books(balanced, documents, cut, totals));
    }
}
