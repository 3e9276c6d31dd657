package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.results.ForeignEvent;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Books the transfers of another system within one partition. They record facts, so neither a freeze nor a closure
 * stops them.
 */
public final class Postings {
    /** Bounds the frame. Further holds stay open, and cannot be captured. */
    private static final int VOIDS_MAX = 1_000;

    private static final CommandId MOVED = CommandId.of("money-moved");

    private final Wallets state;

    public Postings(Wallets state) {
        this.state = state;
    }

    /** Opens a bookable account unless it exists, and stores its owner unless it has one. */
    public <S> void claim(int tenant, String accountId, int currency, AccountOwner owner, Journal<S> journal) {
        open(tenant, accountId, currency).ifPresent(event -> journal.add(state, event));
        long handle = state.handleOf(Wallets.name(tenant, accountId));
        if (!OwnedAccounts.of(state).has(handle)) {
            journal.add(
                    state,
                    new OwnedAccounts.AccountClaimed(
                            new OwnedAccounts.ClaimAccount(new OwnedAccounts.OwnedAccount(handle, owner, 0))));
        }
    }

    /** Books a transfer between two open accounts that are bookable. */
    public <S> void book(TransferOrder order, String description, Labels labels, Ownership owner, Journal<S> journal) {
        journal.add(state, booked(order.transfer(description, labels, Optional.of(owner))));
    }

    /**
     * Begins owned accounts anew, since their money has moved elsewhere: their holds are voided, and a reversal of an
     * earlier transfer needs {@code force}.
     */
    public <S> void renew(List<Id128> accounts, long sinceNanos, Journal<S> journal) {
        Set<Id128> holding = new HashSet<>();
        for (Id128 account : accounts) {
            long handle = state.handleOf(account);
            AccountOwner owner =
                    OwnedAccounts.of(state).find(handle).orElseThrow().owner();
            journal.add(
                    state,
                    new OwnedAccounts.AccountClaimed(
                            new OwnedAccounts.ClaimAccount(new OwnedAccounts.OwnedAccount(handle, owner, sinceNanos))));
            if (state.view(account, state.debited()) && state.debited().held() > 0) {
                holding.add(account);
            }
        }
        for (Hold hold : Holds.of(state).scan(holding, VOIDS_MAX)) {
            journal.add(state, HoldEvent.HoldVoided.of(state, hold, MOVED));
        }
    }

    private Optional<Event<Wallets>> open(int tenant, String accountId, int currency) {
        return state.handleOf(Wallets.name(tenant, accountId)) != Wallets.NOBODY
                ? Optional.empty()
                : Optional.of(new AccountEvent.AccountOpened(
                        state.nextHandle(tenant, accountId),
                        new OpenAccount(tenant, accountId, currency, AccountKind.SYSTEM, 0, Metadata.NONE)));
    }

    /** A client may have used the id of the transfer, which then gets a suffix. */
    TransferNoted booked(Transfer wanted) {
        CommandId id = wanted.id();
        while (state.lookUp(wanted.from().name(), id.value()) != 0) {
            id = CommandId.of(id.words() + "+");
        }
        state.view(wanted.from().name(), state.debited());
        state.view(wanted.to().name(), state.credited());
        return new NotedTransfer(new Transfer(
                        id,
                        wanted.tenant(),
                        wanted.from(),
                        wanted.to(),
                        wanted.amount(),
                        wanted.currency(),
                        wanted.note()))
                .moved(state);
    }

    /** The events that an outcome of the feature with the state {@code S} logs behind its own. */
    public static final class Journal<S> {
        private final Function<S, Postings> postings;
        private final Moment first;
        private final List<Event<S>> events = new ArrayList<>();

        /** It applies each event, so the tables must be those of a rehearsal. */
        public Journal(Function<S, Postings> postings, Moment first) {
            this.postings = postings;
            this.first = first;
        }

        public Moment next() {
            return first.after(events.size());
        }

        public List<Event<S>> events() {
            return List.copyOf(events);
        }

        private void add(Wallets rehearsed, Event<Wallets> event) {
            event.evolve(rehearsed, next());
            events.add(new ForeignEvent<>(event, own -> postings.apply(own).state));
        }
    }
}
