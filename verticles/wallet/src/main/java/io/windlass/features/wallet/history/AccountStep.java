package io.windlass.features.wallet.history;

import io.windlass.features.wallet.accounts.AccountChange;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.legacy.TransferReserved;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The effect of one event on one account.
 *
 * @param handle of the account
 * @param previous sequence of the account's event before this one, 0 for its first
 * @param skips the skip links stored in the event
 * @param posted balance after the event
 * @param held the held amount after the event, if the event records it
 * @param incoming the incoming amount after the event, if the event records it
 * @param standing the complete state and balances, if the event records them
 */
record AccountStep(
        long handle,
        long previous,
        Skips skips,
        long posted,
        OptionalLong held,
        OptionalLong incoming,
        Optional<Balances> standing) {
    private static final OptionalLong UNCHANGED = OptionalLong.empty();

    /** The step of an account in an event; empty if the event did not touch it. */
    static Optional<AccountStep> of(Event<Wallets> event, long handle) {
        return all(event).stream().filter(step -> step.handle == handle).findFirst();
    }

    /** The steps of all accounts that an event touched. */
    static List<AccountStep> all(Event<Wallets> event) {
        if (event instanceof PostingEvent posted) {
            return posted.postings().stream().map(AccountStep::of).toList();
        }
        if (event instanceof Transferred transferred) {
            return List.of(of(transferred.from()), of(transferred.to()));
        }
        if (event instanceof AccountEvent.Changed changed) {
            return List.of(of(changed.change()));
        }
        if (event instanceof AccountEvent.AccountOpened opened) {
            Balances balances = Balances.opened(opened.opening().overdraftLimit());
            return List.of(of(opened.handle(), 0, Skips.NONE, balances));
        }
        if (event instanceof TransferReserved reserved) {
            return List.of(of(reserved.from()));
        }
        if (event instanceof TransferEnded ended) {
            return List.of(of(ended.from()));
        }
        return event instanceof CreditDecided decided
                ? decided.to().stream().map(AccountStep::of).toList()
                : List.of();
    }

    private static AccountStep of(Transferred.Side side) {
        return new AccountStep(
                side.handle(), side.previous(), side.skips(), side.posted(), UNCHANGED, UNCHANGED, Optional.empty());
    }

    private static AccountStep of(Posting account) {
        return new AccountStep(
                account.handle(),
                account.previous(),
                account.skips(),
                account.posted(),
                OptionalLong.of(account.held()),
                OptionalLong.of(account.incoming()),
                Optional.empty());
    }

    private static AccountStep of(Touched account) {
        return new AccountStep(
                account.handle(),
                account.previous(),
                account.skips(),
                account.posted(),
                OptionalLong.of(account.held()),
                UNCHANGED,
                Optional.empty());
    }

    private static AccountStep of(AccountChange change) {
        return of(change.handle(), change.previous(), change.skips(), change.after());
    }

    static AccountStep of(long handle, long previous, Skips skips, Balances after) {
        return new AccountStep(
                handle,
                previous,
                skips,
                after.posted(),
                OptionalLong.of(after.held()),
                OptionalLong.of(after.incoming()),
                Optional.of(after));
    }
}
