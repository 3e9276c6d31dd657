package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks for a page of the statement of an account. The opening and closing balances are those of the
 * whole statement.
 *
 * @param tenant the owning tenant
 * @param accountId its id
 * @param place where the page begins
 * @param limit the maximum number of rows
 * @param then the time as of which the first page is read; empty for now
 */
public record Statement(int tenant, String accountId, StatementCursor place, int limit, Optional<PastMoment> then)
        implements Question<Wallets> {
    /** The maximum number of events scanned per page, since few of them may have moved money. */
    static final int EVENTS_MAX = 20_000;

    private static final int EVENTS_MIN = 64;

    static final Malformed AHEAD = new Malformed(
            Malformed.UNKNOWN_POSITION, "cursor", "the cursor names what this node does not have yet: ask again");

    /**
     * A page.
     *
     * @param opening the balance at the beginning, and when that was
     * @param rows in the order asked for, more than fit if there are
     * @param closing the balance at the end, and when that was
     * @param until the last sequence of the statement
     * @param next the version of the first event that was not read, if there is one
     */
    private record Page(Balance opening, List<StatementRow> rows, Balance closing, long until, Optional<Long> next) {}

    private record Balance(long posted, long atNanos) {
        Document document(Currency currency) {
            return new Boundary(currency.format(posted), atNanos);
        }
    }

    /** The opening or the closing of a statement. */
    public record Boundary(
            @Described.ZeroAmount String balance,
            @Described.Time String at) implements RecordDocument {
        Boundary(String balance, long atNanos) {
            this(balance, Timestamps.format(atNanos));
        }
    }

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now) {
        Optional<WalletAccount> account = state.find(tenant, accountId);
        if (account.isEmpty()) {
            return new Finding.Found<>(state.prefixes.absence(tenant, accountId, now));
        }
        long version = account.get().standing().version();
        if (place.until() > now.sequence() || place.next() > version) {
            return new Finding.Found<>(AHEAD);
        }
        return then.flatMap(time -> time.refusalOfTime(now.timeNanos()))
                .<Finding<Wallets>>map(Finding.Found::new)
                .orElseGet(() -> new Finding.Traced<>(log -> read(log, account.get())));
    }

    private Function<Wallets, Finding<Wallets>> read(LoggedEvents<Wallets> log, WalletAccount account) {
        long until = place.until() == 0
                ? then.map(time -> time.sequence(log)).orElse(log.newest().sequence())
                : place.until();
        AccountTrail trail = new AccountTrail(log, account);
        boolean hasEnd = place.toNanos() != StatementCursor.NO_END;
        long end = hasEnd ? Math.min(until, log.until(place.toNanos() - 1)) : until;
        Optional<Stop> last = trail.until(end);
        if (last.isEmpty()) {
            return state -> new Finding.Found<>(BalanceAt.notOpenYet(account));
        }
        Optional<Stop> before =
                place.fromNanos() == 0 ? Optional.empty() : trail.until(log.until(place.fromNanos() - 1));
        long openingNanos = Math.max(place.fromNanos(), account.profile().openedAtNanos());
        long closingNanos = Math.min(place.toNanos(), log.moment(until).timeNanos());
        Page page = page(
                trail,
                account.profile().name(),
                new Balance(posted(before), openingNanos),
                new Balance(posted(last), closingNanos),
                before.map(Stop::version).orElse(0L) + 1,
                last.get().version(),
                until);
        return state -> new Finding.Found<>(Answer.done(document(page, account, state)));
    }

    private static long posted(Optional<Stop> stop) {
        return stop.map(found -> found.step().posted()).orElse(0L);
    }

    private Page page(
            AccountTrail trail, Id128 name, Balance opening, Balance closing, long low, long high, long until) {
        List<StatementRow> rows = new ArrayList<>();
        boolean descending = place.descending();
        long next = place.next() == 0 ? (descending ? high : low) : place.next();
        int read = 0;
        while (rows.size() <= limit && low <= next && next <= high && read < EVENTS_MAX) {
            int wanted = Math.max(EVENTS_MIN, limit + 1 - rows.size());
            long first = descending ? Math.max(low, next - wanted + 1) : next;
            long last = descending ? next : Math.min(high, next + wanted - 1);
            rows(trail, first, last).stream().filter(row -> row.isShown(name)).forEach(rows::add);
            read += wanted;
            next = descending ? first - 1 : last + 1;
        }
        return new Page(
                opening, rows, closing, until, low <= next && next <= high ? Optional.of(next) : Optional.empty());
    }

    /** The rows for versions {@code first} to {@code last}, in the requested order. */
    private List<StatementRow> rows(AccountTrail trail, long first, long last) {
        List<StatementRow> rows = trail.rows(first - 1, last);
        if (!place.descending()) {
            Collections.reverse(rows);
        }
        return rows;
    }

    /** Adds the lines that fit; returns where the next page begins. */
    private Optional<StatementCursor> fill(List<Document> shown, Page page, Currency currency, Wallets state) {
        Iterator<List<StatementRow.Line>> linesOfRows = RowNotFetchedException.readEach(
                        page.rows, row -> row.lines(accountId, currency, state))
                .iterator();
        for (StatementRow row : page.rows) {
            List<Document> lines = new ArrayList<>();
            long balance = row.before();
            for (StatementRow.Line line : linesOfRows.next()) {
                balance += line.change();
                lines.add(place.descending() ? 0 : lines.size(), line.document(currency.format(balance)));
            }
            for (int i = row.version() == place.next() ? place.skipped() : 0; i < lines.size(); i++) {
                if (shown.size() == limit) {
                    return Optional.of(place.at(page.until, row.version(), i));
                }
                shown.add(lines.get(i));
            }
        }
        return page.next.map(version -> place.at(page.until, version, 0));
    }

    private Document document(Page page, WalletAccount account, Wallets state) {
        Currency currency = state.currency(account.profile().currency());
        List<Document> rows = new ArrayList<>();
        Optional<StatementCursor> next = fill(rows, page, currency, state);
        return document(page.opening.document(currency), rows, page.closing.document(currency), next);
    }

    static Document document(Document opening, List<Document> rows, Document closing, Optional<StatementCursor> next) {
        return out -> {
            out.object("opening", opening);
            out.list("rows", rows);
            out.object("closing", closing);
            Pages.write(out, next.map(StatementCursor::text));
        };
    }
}
