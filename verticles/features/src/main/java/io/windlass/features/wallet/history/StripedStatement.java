package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of the statement of a striped account: the events of all stripes merged by time, each with
 * the sum of all stripes after it. Used for one request.
 *
 * <p>Its {@link StatementCursor} names the last event that earlier pages have shown in full: {@code
 * until} is the time, {@code next} the partition and the sequence.
 */
public final class StripedStatement implements Verb.Gathering<Wallets> {
    /** The order of events of several partitions. */
    static final Comparator<Moment> ORDER =
            Comparator.comparingLong(Moment::timeNanos)
                    .thenComparingInt(Moment::partition)
                    .thenComparingLong(Moment::sequence);

    private static final int SEQUENCE_BITS = 48;

    /** Events that are read beside the rows of a page, since some of them move no money. */
    private static final int SPARE_EVENTS = 64;

    private final AccountId account;
    private final StatementCursor place;
    private final int limit;
    private final List<Row> rows = new ArrayList<>();
    private Optional<Currency> currency = Optional.empty();
    private BigInteger opening = BigInteger.ZERO;
    private BigInteger closing = BigInteger.ZERO;
    private BigInteger balance = BigInteger.ZERO;
    private long openedNanos = Long.MAX_VALUE;
    private long newestNanos;

    /** An event; {@code endsPage} if its stripe has further events that were not read. */
    private record Row(Moment moment, List<StatementRow.Line> lines, boolean endsPage) {}

    private StripedStatement(Request request, StatementCursor place) {
        this.account = AccountId.of(request.tenant(), request.get(WalletFields.ACCOUNT_ID));
        this.place = place;
        this.limit = HistoryFields.limit(request);
    }

    public static Read<Verb.Asking<Wallets>> of(Request request) {
        return StatementCursor.of(request)
                .then(place -> Read.good(new StripedStatement(request, place)));
    }

    @Override
    public Question<Wallets> question(int index) {
        return (state, now) ->
                state.find(account.name())
                        .<Finding<Wallets>>map(
                                stripe -> new Finding.Traced<>(log -> read(log, stripe)))
                        .orElse(new Finding.Found<>(PartitionParts.KEPT));
    }

    private Function<Wallets, Finding<Wallets>> read(
            LoggedEvents<Wallets> log, WalletAccount stripe) {
        AccountTrail trail = new AccountTrail(log, stripe);
        long begin = place.fromNanos() == 0 ? 0 : log.until(place.fromNanos() - 1);
        long end = log.until(place.toNanos() - 1);
        Optional<Stop> first = trail.until(begin);
        Optional<Stop> last = trail.until(end);
        Optional<Stop> border = trail.until(Math.max(begin, Math.min(end, border(log))));
        long count = (long) limit + SPARE_EVENTS;
        long from = version(border);
        long to = version(place.descending() ? first : last);
        List<StatementRow> events =
                place.descending()
                        ? events(trail, Math.max(to, from - count), from)
                        : events(trail, from, Math.min(to, from + count));
        Moment now = log.newest();
        return state -> {
            opening = opening.add(posted(first));
            closing = closing.add(posted(last));
            balance = balance.add(posted(border));
            openedNanos = Math.min(openedNanos, stripe.profile().openedAtNanos());
            newestNanos = Math.max(newestNanos, now.timeNanos());
            currency = Optional.of(state.currency(stripe.profile().currency()));
            keep(events, Math.abs(to - from) > count, state, now);
            return new Finding.Found<>(PartitionParts.KEPT);
        };
    }

    /** The sequence of a partition's newest event that is older than the start of the page. */
    private long border(LoggedEvents<Wallets> log) {
        if (place.next() == 0) {
            return place.descending() ? Long.MAX_VALUE : 0;
        }
        long partition = place.next() >>> SEQUENCE_BITS;
        int here = log.newest().partition();
        if (partition != here) {
            return log.until(here < partition ? place.until() : place.until() - 1);
        }
        long sequence = place.next() & ((1L << SEQUENCE_BITS) - 1);
        return place.descending() ? sequence - 1 : sequence;
    }

    /** The events with versions above {@code low} and up to {@code high}, the newest first. */
    private static List<StatementRow> events(AccountTrail trail, long low, long high) {
        List<StatementRow> events = new ArrayList<>();
        Optional<Stop> stop = high > low ? Optional.of(trail.version(high)) : Optional.empty();
        while (version(stop) > low) {
            Optional<Stop> earlier = stop.filter(one -> one.version() > 1).map(trail::before);
            events.add(StatementRow.of(stop.orElseThrow(), earlier));
            stop = earlier;
        }
        return events;
    }

    private void keep(List<StatementRow> events, boolean hasMore, Wallets state, Moment now) {
        boolean isHome = !state.stripes().isAway(account.name(), now);
        int farthest = place.descending() ? events.size() - 1 : 0;
        for (int i = 0; i < events.size(); i++) {
            StatementRow event = events.get(i);
            List<StatementRow.Line> lines = new ArrayList<>();
            if (isHome || event.version() > 1) {
                lines.addAll(event.lines(account.text(), currency.orElseThrow(), state));
            }
            if (place.descending()) {
                Collections.reverse(lines);
            }
            rows.add(new Row(event.logged().moment(), lines, hasMore && i == farthest));
        }
    }

    private static long version(Optional<Stop> stop) {
        return stop.map(Stop::version).orElse(0L);
    }

    private static BigInteger posted(Optional<Stop> stop) {
        return BigInteger.valueOf(stop.map(one -> one.step().posted()).orElse(0L));
    }

    @Override
    public Optional<Answer> answer() {
        if (openedNanos >= place.toNanos()) {
            return Optional.of(Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND));
        }
        List<Document> page = new ArrayList<>();
        Optional<String> next = merge(page).map(StatementCursor::text);
        Document first = balance(opening, Math.max(place.fromNanos(), openedNanos));
        Document last = balance(closing, endNanos());
        return Optional.of(
                Answer.done(
                        out -> {
                            out.object("opening", first);
                            out.list("rows", page);
                            out.object("closing", last);
                            WalletDocuments.textOrNull(out, "next_cursor", next);
                        }));
    }

    /** Fills the page; returns where the next one begins. */
    private Optional<StatementCursor> merge(List<Document> page) {
        rows.sort(Comparator.comparing(Row::moment, place.descending() ? ORDER.reversed() : ORDER));
        long until = place.until();
        long position = place.next();
        int skipped = place.skipped();
        for (Row row : rows) {
            for (int i = 0; i < row.lines.size(); i++) {
                if (page.size() == limit) {
                    return Optional.of(cursor(until, position, i));
                }
                BigInteger change = BigInteger.valueOf(row.lines.get(i).change());
                BigInteger after = place.descending() ? balance : balance.add(change);
                balance = place.descending() ? balance.subtract(change) : after;
                if (i >= skipped) {
                    page.add(row.lines.get(i).document(currency.orElseThrow().format(after)));
                }
            }
            skipped = 0;
            until = row.moment.timeNanos();
            position = (long) row.moment.partition() << SEQUENCE_BITS | row.moment.sequence();
            if (row.endsPage) {
                return Optional.of(cursor(until, position, 0));
            }
        }
        return Optional.empty();
    }

    /** The first page fixes the end of the statement. */
    private long endNanos() {
        return Math.min(place.toNanos(), newestNanos + 1);
    }

    private StatementCursor cursor(long until, long position, int skipped) {
        return new StatementCursor(
                place.account(),
                place.descending(),
                place.fromNanos(),
                endNanos(),
                until,
                position,
                skipped);
    }

    private Document balance(BigInteger posted, long atNanos) {
        return Statement.balance(currency.orElseThrow().format(posted), atNanos);
    }
}
