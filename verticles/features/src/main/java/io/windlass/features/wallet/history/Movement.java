package io.windlass.features.wallet.history;

import io.windlass.features.wallet.holds.BranchPaid;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.LegsApplied;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;

/**
 * A credit or debit of one account by an event.
 *
 * @param account the account's id
 * @param amount minor units, negative for a debit
 * @param currency number of the currency
 * @param id of the transfer, the group or the hold that has moved it
 * @param counterparty the account on the other side
 */
record Movement(String account, long amount, int currency, CommandId id, String counterparty) {
    /** Returns the movements of a {@code PostingEvent}, in order. */
    static List<Movement> of(Event<Wallets> event, Wallets state) {
        if (event instanceof TransferNoted noted) {
            Transfer moved = noted.cause().transfer();
            return pair(moved, true);
        }
        if (event instanceof HoldEvent.HoldCaptured captured) {
            Hold.Terms terms = captured.hold().terms();
            String receiver = terms.to().isEmpty() ? captured.cause().to() : terms.to();
            Transfer paid =
                    Transfer.of(
                            captured.cause().id(),
                            terms.tenant(),
                            terms.from(),
                            receiver,
                            captured.amount(),
                            terms.currency());
            return pair(paid, captured.to().isPresent());
        }
        if (event instanceof BranchPaid paid) {
            Share rest = paid.rest();
            return paid.cause().paid() == 0
                    ? List.of()
                    : List.of(
                            new Movement(
                                    state.idOf(paid.to().handle()),
                                    paid.cause().paid(),
                                    rest.currency(),
                                    rest.id(),
                                    rest.counterparty()));
        }
        return shares(event).stream()
                .map(
                        share ->
                                new Movement(
                                        state.idOf(state.handleOf(share.account())),
                                        share.amount(),
                                        share.currency(),
                                        share.id(),
                                        share.counterparty()))
                .toList();
    }

    /** The sides of a transfer that are in this partition. */
    static List<Movement> pair(Transfer moved, boolean isWhole) {
        String from = moved.from().text();
        String to = moved.to().text();
        int currency = moved.currency();
        Movement out = new Movement(from, -moved.amount(), currency, moved.id(), to);
        return isWhole
                ? List.of(out, new Movement(to, moved.amount(), currency, moved.id(), from))
                : List.of(out);
    }

    private static List<Share> shares(Event<Wallets> event) {
        if (event instanceof GroupEvent.GroupMoved moved) {
            return Share.of(moved.group().legs(), Leg.HERE);
        }
        Optional<LegsApplied> legs = LegsApplied.of(event);
        if (legs.isPresent()) {
            return legs.get().shares();
        }
        if (event instanceof GroupHeard heard) {
            return heard.shares();
        }
        return event instanceof BranchEnded ended && ended.cause().isConfirmed()
                ? ended.shares()
                : List.of();
    }
}
