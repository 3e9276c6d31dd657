package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The effect of the legs of a {@link HoldGroup} on one partition.
 *
 * @param postings the accounts after the event
 * @param shares the money that has moved, in the order of the legs
 * @param holds the holds that were placed, captured or voided
 */
public record LegsApplied(List<Posting> postings, List<Share> shares, List<HoldChange> holds) {
    /**
     * The effect of all legs on one hold.
     *
     * @param hold the hold after them
     * @param status its state after them
     * @param isNew whether one of them has placed it
     * @param paid the captured amount, minor units
     * @param released the released amount
     */
    public record HoldChange(
            Hold hold, Hold.Status status, boolean isNew, long paid, long released, Optional<Remark> remark) {
        static HoldChange none(Hold hold, boolean isNew, Optional<Remark> remark) {
            return new HoldChange(hold, Hold.Status.HELD, isNew, 0, 0, remark);
        }

        void write(Sink sink) {
            Hold.ROWS.encode(hold, Crossings.FORMAT, sink);
            HoldRemark.writeWith(isNew, remark, sink.u8(status.code()));
            sink.u64(paid).u64(released);
        }

        static HoldChange read(Source source) {
            Hold hold = Hold.ROWS.decode(source, Crossings.FORMAT);
            Hold.Status status = Holds.STATUS.get(source.u8());
            int flags = source.u8();
            Optional<Remark> remark = HoldRemark.after(flags, source);
            return new HoldChange(hold, status, (flags & 1) != 0, source.u64(), source.u64(), remark);
        }

        /** Returns a copy after a further leg, which ends the hold as {@code end} if at all. */
        HoldChange less(long morePaid, long moreReleased, Hold.Status end) {
            Hold after = hold.less(morePaid, moreReleased);
            return new HoldChange(
                    after,
                    after.remaining() > 0 ? Hold.Status.HELD : end,
                    isNew,
                    paid + morePaid,
                    released + moreReleased,
                    remark);
        }

        /**
         * Returns a copy without a capture that the receiver's partition has credited by itself.
         */
        HoldChange without(long funded) {
            return new HoldChange(hold, status, isNew, paid - funded, released, remark);
        }
    }

    /** The effect that {@code event} has had; empty if it is no event of such legs. */
    public static Optional<LegsApplied> of(Event<Wallets> event) {
        if (event instanceof HoldGroupEvent.HoldGroupMoved moved) {
            return Optional.of(moved.applied());
        }
        return event instanceof PartEnded ended ? Optional.of(ended.applied()) : Optional.empty();
    }

    void evolve(Wallets state, int tenant, Moment moment) {
        postings.forEach(posting -> state.post(posting, moment.sequence()));
        Share.keepDate(state, shares, moment);
        for (Share share : shares) {
            if (share.gives()) {
                state.volumes.count(tenant, share.currency(), -share.amount(), moment);
            }
            if (share.other() != Leg.HERE) {
                share.book(state, share.other(), tenant, moment);
            }
        }
        for (HoldChange change : holds) {
            Hold hold = change.hold;
            if (change.isNew) {
                Holds.of(state).describe(hold, change.remark);
                state.decide(new DecidedId(hold.id().account(), hold.id().hold(), moment.sequence(), 0));
            }
            Holds.of(state).put(hold, change.status, moment);
            if (change.paid + change.released > 0) {
                Holds.of(state).tell(hold, change.paid, change.released, credits(hold), moment);
            }
        }
    }

    /** The receiver's sides of the captures that a hold sends on by itself. */
    private List<Share> credits(Hold hold) {
        Hold.Terms terms = hold.terms();
        List<Share> credits = shares.stream()
                .filter(share -> share.gives()
                        && share.other() == Leg.HERE
                        && share.account().equals(hold.id().account())
                        && CommandId.of(share.note().holdId())
                                .value()
                                .equals(hold.id().hold()))
                .map(share -> Share.taken(
                                share.leg(),
                                Transfer.of(
                                        share.id(),
                                        terms.tenant(),
                                        terms.from(),
                                        terms.to(),
                                        -share.amount(),
                                        terms.currency()),
                                Leg.HERE)
                        .with(Note.NONE
                                .paidBy(share.note().holdId())
                                .ofLeg(share.note().own())))
                .toList();
        return credits.isEmpty() ? credits : Share.noted(credits, shares.get(0).note());
    }

    /** Renders the hold {@code id} as of this event; empty if the legs have not changed it. */
    public Optional<HoldDocument> document(Hold.Id id, Wallets state, Moment moment) {
        return holds.stream()
                .filter(change -> change.hold.id().equals(id))
                .findFirst()
                .map(change -> HoldDocument.of(change.hold, change.status, state, moment)
                        .with(change.remark));
    }

    /** A condition that holds once the receivers have what the holds have paid. */
    BooleanSupplier delivery(Wallets committed) {
        List<BooleanSupplier> all = holds.stream()
                .filter(change -> change.paid > 0)
                .map(change -> Holds.of(committed).delivery(change.hold))
                .toList();
        return () -> all.stream().allMatch(BooleanSupplier::getAsBoolean);
    }
}
