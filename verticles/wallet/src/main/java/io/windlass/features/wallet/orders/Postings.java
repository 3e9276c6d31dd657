package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.OpenAccount;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Books the transfers of another system within one partition. They record facts, so neither a freeze nor a closure
 * stops them.
 */
public final class Postings {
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
                            new OwnedAccounts.ClaimAccount(new OwnedAccounts.OwnedAccount(handle, owner))));
        }
    }

    /** Books a transfer between two open accounts that are bookable. */
    public <S> void book(TransferOrder order, String description, Labels labels, Ownership owner, Journal<S> journal) {
        journal.add(state, booked(order.transfer(description, labels, Optional.of(owner))));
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
