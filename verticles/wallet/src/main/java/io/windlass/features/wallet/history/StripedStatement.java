package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.history.StatementCursor.ValueDays;
import io.windlass.features.wallet.history.StripeEvents.Row;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A page of the statement of a striped account: the events of all stripes merged by time, each with
 * the sum of all stripes after it. A statement by value date, of any account, merges them by that date first.
 * Used for one request.
 *
 * <p>Its {@link StatementCursor} names the last event that earlier pages have shown in full: {@code
 * until} is the time, {@code next} the partition and the sequence.
 */
final class StripedStatement implements Plan<Wallets> {
    /** The order of events of several partitions. */
    static final Comparator<Moment> ORDER = Comparator.comparingLong(Moment::timeNanos)
            .thenComparingInt(Moment::partition)
            .thenComparingLong(Moment::sequence);

    private final AccountId account;
    private final StatementCursor place;
    private final int limit;
    private final Optional<PastMoment> then;
    private List<Long> versions = List.of();
    private final List<Row> rows = new ArrayList<>();
    private Optional<Currency> currency = Optional.empty();
    private BigInteger opening = BigInteger.ZERO;
    private BigInteger closing = BigInteger.ZERO;
    private BigInteger balance = BigInteger.ZERO;
    private long openedNanos = Long.MAX_VALUE;
    private long newestNanos;

    StripedStatement(AccountId account, StatementCursor place, int limit, Optional<PastMoment> then) {
        this.then = then;
        this.account = account;
        this.place = place;
        this.limit = limit;
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        // After a split, a version is that of an ancestor.
        List<Long> last =
                place.versions().isEmpty() || partitions % place.versions().size() != 0
                        ? List.of(0L)
                        : place.versions();
        Map<Integer, StripeEvents> reads = new HashMap<>();
        for (int index = 0; index < partitions; index++) {
            reads.put(index, new StripeEvents(account, place, limit, last.get(index * last.size() / partitions)));
        }
        return Plan.readEach(reads).map(parts -> answer(parts, partitions));
    }

    private void add(StripeEvents.Part part) {
        opening = opening.add(part.opening());
        closing = closing.add(part.closing());
        balance = balance.add(part.balance());
        openedNanos = Math.min(openedNanos, part.openedNanos());
        newestNanos = Math.max(newestNanos, part.newestNanos());
        currency = Optional.of(part.currency());
        rows.addAll(part.rows());
    }

    private Answer answer(Map<Integer, StripeEvents.Part> parts, int partitions) {
        parts.values().forEach(this::add);
        // A stripe that opens later adds nothing at its first version.
        versions = place.versions().isEmpty()
                ? IntStream.range(0, partitions)
                        .mapToObj(index ->
                                parts.containsKey(index) ? parts.get(index).version() : 1L)
                        .toList()
                : place.versions();
        if (openedNanos >= place.toNanos()) {
            return Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND);
        }
        Optional<Answer> early = then.flatMap(time -> time.refusalOfTime(newestNanos));
        if (early.isPresent()) {
            return early.get();
        }
        List<Document> page = new ArrayList<>();
        Optional<StatementCursor> next = merge(page);
        Document first = balance(
                opening,
                Math.max(place.fromNanos(), openedNanos),
                days -> LocalDate.ofEpochDay(days.first()) + "T00:00:00.000000000Z");
        Document last =
                balance(closing, endNanos(), days -> LocalDate.ofEpochDay(days.last()) + "T23:59:59.999999999Z");
        return Answer.done(Statement.document(first, page, last, next));
    }

    /** Fills the page; returns where the next one begins. */
    private Optional<StatementCursor> merge(List<Document> page) {
        Comparator<Row> order = Comparator.comparingLong(Row::day).thenComparing(Row::moment, ORDER);
        rows.sort(place.descending() ? order.reversed() : order);
        long day = place.days().map(ValueDays::reached).orElse(0L);
        long until = place.until();
        long position = place.next();
        int skipped = place.skipped();
        for (Row row : rows) {
            for (int i = 0; i < row.lines().size(); i++) {
                if (page.size() == limit) {
                    return Optional.of(cursor(day, until, position, i));
                }
                BigInteger change = BigInteger.valueOf(row.lines().get(i).change());
                BigInteger after = place.descending() ? balance : balance.add(change);
                balance = place.descending() ? balance.subtract(change) : after;
                if (i >= skipped) {
                    page.add(row.lines().get(i).document(currency.orElseThrow().format(after)));
                }
            }
            skipped = 0;
            day = row.day();
            until = row.moment().timeNanos();
            position = (long) row.moment().partition() << StripeEvents.SEQUENCE_BITS
                    | row.moment().sequence();
            if (row.endsPage()) {
                return Optional.of(cursor(day, until, position, 0));
            }
        }
        return Optional.empty();
    }

    /** The first page fixes the end of the statement. */
    private long endNanos() {
        return then.isPresent() ? place.toNanos() : Math.min(place.toNanos(), newestNanos + 1);
    }

    private StatementCursor cursor(long day, long until, long position, int skipped) {
        return new StatementCursor(
                place.account(),
                place.descending(),
                place.fromNanos(),
                endNanos(),
                until,
                position,
                skipped,
                versions,
                place.days().map(days -> new ValueDays(days.first(), days.last(), day)));
    }

    private Document balance(BigInteger posted, long atNanos, Function<ValueDays, String> byValueDate) {
        String at = place.days().map(byValueDate).orElseGet(() -> Timestamps.format(atNanos));
        return new Statement.Boundary(currency.orElseThrow().format(posted), at);
    }
}
