package io.windlass.features.wallet.history;

import io.windlass.features.wallet.holds.BranchPaid;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.LegsApplied;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Money that has moved between two accounts: a transfer, a capture, or one leg of a group.
 *
 * @param transfer under the id of its transaction, with the note of its group
 * @param leg its index in the group; 0 for a single payment
 * @param sides the accounts that the event has posted it to
 */
record Movement(Transfer transfer, int leg, Direction sides) {
    /** The types of the events that post movements. */
    static final Set<Integer> POSTING = EventTypes.numbers(
            "Transferred",
            "TransferEnded",
            "CreditDecided",
            "TransferNoted",
            "HoldCaptured",
            "BranchPaid",
            "GroupMoved",
            "GroupHeard",
            "BranchEnded",
            "HoldGroupMoved",
            "PartEnded");

    boolean debits() {
        return sides != Direction.CREDIT;
    }

    boolean credits() {
        return sides != Direction.DEBIT;
    }

    /** Its change of an account's balance in this event; 0 if there is none. */
    long change(String accountId) {
        if (debits() && transfer.from().text().equals(accountId)) {
            return -transfer.amount();
        }
        return credits() && transfer.to().text().equals(accountId) ? transfer.amount() : 0;
    }

    /** Its weight in the {@link TransitChecksums}, given the event that has posted one side of it. */
    long weight(LoggedEvents.Logged<Wallets> logged) {
        int here = logged.moment().partition();
        if (logged.event() instanceof TransferEnded ended) {
            return TransitChecksums.sagaWeight(here, ended.partition());
        }
        return logged.event() instanceof CreditDecided credit
                ? TransitChecksums.sagaWeight(
                        ChannelAddress.partition(credit.cause().arrival().from()), here)
                : TransitChecksums.weight(transfer.from().name(), transfer.to().name());
    }

    /** The account on the other side. */
    String counterparty(String accountId) {
        return (transfer.from().text().equals(accountId) ? transfer.to() : transfer.from()).text();
    }

    /**
     * The movements that an event completes. Over all partitions each movement comes once: at the
     * end of its request, or, in a group with hold legs, where its payer is debited.
     */
    static List<Movement> completed(Event<Wallets> event, Wallets state) {
        if (event instanceof GroupEvent.GroupEnded ended) {
            return ended.hasMoved() ? of(ended.group()) : List.of();
        }
        return event instanceof GroupHeard || event instanceof BranchEnded
                ? List.of()
                : posted(event, state).stream().filter(Movement::debits).toList();
    }

    /** The legs of a group. */
    static List<Movement> of(GroupTransfer group) {
        List<Movement> legs = new ArrayList<>();
        for (Leg leg : group.legs()) {
            Transfer moved = leg.transfer();
            legs.add(new Movement(
                    moved.with(moved.note().within(group.first().note()).shown()),
                    legs.size() + leg.skipped(),
                    Direction.BOTH));
        }
        return legs;
    }

    /** The movements that an event posts to the accounts of its partition, in order. */
    static List<Movement> posted(Event<Wallets> event, Wallets state) {
        if (event instanceof Transferred || event instanceof TransferNoted) {
            return single(((TransferEvent) event).transfer(state), Direction.BOTH);
        }
        if (event instanceof TransferEnded ended) {
            return ended.hasMoved() ? single(ended.transfer(state), Direction.DEBIT) : List.of();
        }
        if (event instanceof CreditDecided credit) {
            return credit.to().isPresent() ? single(credit.transfer(state), Direction.CREDIT) : List.of();
        }
        if (event instanceof HoldEvent.HoldCaptured captured) {
            return single(captured.paid(), captured.to().isPresent() ? Direction.BOTH : Direction.DEBIT);
        }
        return of(shares(event), state);
    }

    /** The note with the value date of all that an event posts. Reads no rows. */
    static Note note(Event<Wallets> event) {
        if (event instanceof TransferNoted noted) {
            return noted.cause().transfer().note();
        }
        if (event instanceof TransferEnded ended) {
            return ended.transfer().note();
        }
        if (event instanceof CreditDecided credit) {
            return credit.cause().transfer().note();
        }
        return shares(event).stream().findFirst().map(Share::note).orElse(Note.NONE);
    }

    private static List<Movement> single(Transfer transfer, Direction sides) {
        return List.of(new Movement(transfer, 0, sides));
    }

    /** The two shares of a leg within one partition follow each other. */
    private static List<Movement> of(List<Share> shares, Wallets state) {
        List<Movement> all = new ArrayList<>();
        List<AccountProfile> accounts = RowNotFetchedException.readEach(
                shares, share -> state.profile(state.heritage().handleOf(share.account())));
        for (int i = 0; i < shares.size(); i++) {
            Share share = shares.get(i);
            int last = all.size() - 1;
            if (last >= 0 && all.get(last).leg == share.leg()) {
                all.set(last, new Movement(all.get(last).transfer, share.leg(), Direction.BOTH));
                continue;
            }
            AccountProfile account = accounts.get(i);
            AccountId own = new AccountId(state.idOf(account), share.account());
            AccountId other = AccountId.of(account.tenant(), share.counterparty());
            Transfer moved = new Transfer(
                    share.id(),
                    account.tenant(),
                    share.gives() ? own : other,
                    share.gives() ? other : own,
                    Math.abs(share.amount()),
                    share.currency(),
                    share.note().within(shares.get(0).note()).shown());
            all.add(new Movement(moved, share.leg(), share.gives() ? Direction.DEBIT : Direction.CREDIT));
        }
        return all;
    }

    /** The sides of legs and captures that an event posts. Reads no rows. */
    static List<Share> shares(Event<Wallets> event) {
        if (event instanceof GroupEvent.GroupMoved moved) {
            return Share.of(moved.group().legs(), Leg.HERE);
        }
        if (event instanceof BranchPaid paid && paid.cause().paid() > 0) {
            // A capture of format 2 arrives under the id of its hold.
            Share rest = paid.rest();
            return paid.cause().shares().isEmpty()
                    ? List.of(rest.less(rest.amount() - paid.cause().paid()))
                    : paid.cause().shares();
        }
        if (event instanceof GroupHeard heard) {
            return heard.shares();
        }
        if (event instanceof BranchEnded ended && ended.cause().isConfirmed()) {
            return ended.shares();
        }
        return LegsApplied.of(event).map(LegsApplied::shares).orElse(List.of());
    }
}
