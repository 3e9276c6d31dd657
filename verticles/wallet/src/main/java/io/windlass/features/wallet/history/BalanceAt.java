package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads an account's balances at a past moment.
 *
 * @param tenant the owning tenant
 * @param accountId its id
 * @param then the moment; empty for the newest event
 * @param shown renders the result
 */
public record BalanceAt(int tenant, String accountId, Optional<PastMoment> then, Shown shown)
        implements Question<Wallets> {
    /** Renders the result as a response body. */
    public interface Shown {
        Document of(Found found, Wallets state);
    }

    /**
     * The past state of an account.
     *
     * @param account the current account
     * @param standing its balances at the requested moment
     * @param stop its latest event at that moment
     * @param earlier its event before {@code stop}
     * @param cut the partition's latest event at that moment
     */
    public record Found(WalletAccount account, Balances standing, Stop stop, Optional<Stop> earlier, Moment cut) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now) {
        Optional<WalletAccount> account = state.find(tenant, accountId);
        if (account.isEmpty()) {
            return new Finding.Found<>(state.prefixes.absence(tenant, accountId, now));
        }
        return then.flatMap(moment -> moment.refusal(accountId, state.heritage().ancestry(now), now))
                .<Finding<Wallets>>map(Finding.Found::new)
                .orElseGet(() -> new Finding.Traced<>(log -> read(log, account.get())));
    }

    private Function<Wallets, Finding<Wallets>> read(LoggedEvents<Wallets> log, WalletAccount account) {
        long sequence =
                then.map(moment -> moment.sequence(log)).orElse(log.newest().sequence());
        return StandingHistory.read(
                log,
                List.of(account),
                sequence,
                found -> again -> found.isEmpty()
                        ? state -> new Finding.Found<>(notOpenYet(account))
                        : show(again, found.get(0), sequence));
    }

    private Function<Wallets, Finding<Wallets>> show(
            LoggedEvents<Wallets> log, StandingHistory.Past past, long sequence) {
        Optional<Stop> earlier = Optional.of(past.stop())
                .filter(stop -> stop.version() > 1)
                .map(new AccountTrail(log, past.account())::before);
        Found found = new Found(past.account(), past.standing(), past.stop(), earlier, log.moment(sequence));
        return state -> new Finding.Found<>(Answer.done(shown.of(found, state)));
    }

    /** The answer to a question about the time before an account was opened. */
    static Answer notOpenYet(WalletAccount account) {
        String openedAt = Timestamps.format(account.profile().openedAtNanos());
        return Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND, out -> out.text("opened_at", openedAt));
    }

    /** Renders past balances in the same format as current ones. */
    public static Document balance(Found found, Wallets state) {
        return WalletDocuments.balance(
                state, found.account.profile(), found.standing, found.stop.sequence(), found.cut);
    }

    /** Renders the balances with the event that produced them. */
    public static Document explanation(Found found, Wallets state) {
        Document balance = balance(found, state);
        Currency currency = state.currency(found.account.profile().currency());
        Document event = StatementRow.of(found.stop, found.earlier)
                .whole(state.idOf(found.account.profile()), currency, state)
                .document(currency.format(found.standing.posted()));
        return explanation(
                balance, event, found.earlier.map(stop -> stop.logged().moment()));
    }

    static Document explanation(Document balance, Document event, Optional<Moment> previous) {
        return out -> {
            balance.write(out);
            out.object("event", event);
            WalletDocuments.textOrNull(out, "previous_position", previous.map(Moment::position));
        };
    }
}
