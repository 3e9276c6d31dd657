package io.windlass.features.payment.payouts;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RetiredCommand;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Commands of payouts. */
public sealed interface PayoutCommand extends PaymentCommand {

    /**
     * Pays out a seller's money at the tenant's provider.
     *
     * @param ofNode the provider of tenants without an account of their own
     * @param isManual whether somebody has paid the seller outside the provider
     */
    @Message(value = 0x0724, format = 3)
    record RequestPayout(Payout.Id id, String sellerId, String amount, Psp ofNode, boolean isManual)
            implements PayoutCommand, AddsRows {
        private static final Unavailable SORTING = new Unavailable(
                Unavailable.Reason.STARTING,
                "the money of another provider or mode is being set apart:" + " send the same request again");

        /** Sellers get their money after new payments have stopped. */
        @Override
        public Growth growth(Payments state) {
            return Growth.CHANGE;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Seller> seller = state.sellers.find(new Seller.Id(id.tenant(), sellerId));
            if (seller.isEmpty()) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            Read<Long> units = seller.get().amount("amount", amount);
            if (units instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }

            Optional<Payout> before = state.payouts.find(id);
            if (before.isEmpty()) {
                return begin(state, seller.get(), units.orElseThrow());
            }
            boolean isSame = before.get().sellerId().equals(sellerId)
                    && before.get().amount() == units.orElseThrow()
                    && state.books.standing(id).isManual() == isManual;
            return isSame
                    ? new ResumeTransfer(id).decide(state, moment)
                    : Outcome.refused(PaymentRejection.PAYOUT_EXISTS_DIFFERENT);
        }

        private Outcome<Payments> begin(Payments state, Seller seller, long units) {
            if (state.stripe.psp(id.tenant(), ofNode) == Psp.NONE) {
                return Outcome.refused(PaymentRejection.NO_PROVIDER);
            }
            Psp psp = psp(state);
            if ((psp.isStripe() && state.books.lacks(id.tenant(), psp)) || !state.books.isSorted(id.tenant())) {
                return Outcome.answered(SORTING);
            }
            if (units > state.books.at(seller, psp).payable()) {
                return Outcome.refused(PaymentRejection.INSUFFICIENT_BALANCE);
            }
            if (!isManual && units > state.books.free(seller, psp)) {
                return Outcome.refused(PaymentRejection.CLAIM_UNASSIGNED);
            }

            boolean isTransfer = psp.isStripe() && !isManual;
            return isTransfer && StripeTransfer.destination(state, seller.id()).isEmpty()
                    ? Outcome.refused(PaymentRejection.SELLER_HAS_NO_ACCOUNT)
                    : new Outcome.Logged<>(List.of(
                            new PayoutEvent.PayoutRequested(this),
                            new PayoutEvent.PayoutBegun(new PayOut(id, sellerId, amount, isTransfer), units)));
        }

        /** A manual payout that the live account does not cover takes the seller's money at the other live account. */
        Psp psp(Payments state) {
            Psp present = state.stripe.ownOr(id.tenant(), ofNode);
            if (!isManual || !present.isLive()) {
                return present;
            }

            Seller seller = state.seller(new Seller.Id(id.tenant(), sellerId));
            long units = seller.amount("amount", amount).orElseThrow();
            return Stream.of(present, Psp.STRIPE_LIVE, Psp.OWN_LIVE)
                    .filter(psp -> state.books.at(seller, psp).payable() >= units)
                    .findFirst()
                    .orElse(present);
        }
    }

    /** The payout that a {@link RequestPayout} begins. Only format 2 sent it as a command. */
    @Message(value = 0x0709, version = 2, format = 2)
    record PayOut(
            Payout.Id id,
            String sellerId,
            String amount,
            @Since(2) boolean isStripe) implements PayoutCommand, RetiredCommand<Payments> {}

    /** Completes a payout that the wallet has booked, or hands it to Stripe. Sent by the node. */
    @Message(value = 0x070B, format = 2)
    record EndPayout(Payout.Id id) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Payout> payout = state.payouts.find(id).filter(one -> one.isReady(state));
            if (payout.isEmpty()) {
                return PaymentCommand.nothing();
            }
            if (payout.get().obstacle(state).isPresent()) {
                return Outcome.logged(new PayoutEvent.PayoutStopped(this));
            }
            return Outcome.logged(
                    state.transfers.contains(id)
                            ? new PayoutEvent.TransferRequested(this)
                            : new PayoutEvent.PayoutEnded(this));
        }
    }

    /** Cancels a payout that waits. */
    @Message(value = 0x0751, format = 5)
    record CancelPayout(Payout.Id id) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Payout> payout = state.payouts.find(id);
            if (payout.isEmpty()) {
                return Outcome.refused(PaymentRejection.PAYOUT_NOT_FOUND);
            }
            if (payout.get().status() == Payout.Status.FAILED) {
                return PaymentCommand.done(payout.get().shown(state));
            }
            if (!payout.get().isWaiting()) {
                return Outcome.refused(PaymentRejection.PAYOUT_SENT);
            }

            return state.books.isSorted(id.tenant())
                    ? Outcome.logged(new PayoutEvent.PayoutCancelled(this))
                    : Outcome.answered(RequestPayout.SORTING);
        }
    }

    /** Cancels a payout as {@link CancelPayout} does, or marks a manual one as returned although it is paid. */
    @Message(value = 0x0755, format = Ledger.FORMAT)
    record ReturnPayout(Payout.Id id, String reason) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isReturned = state.payouts
                    .find(id)
                    .filter(one -> one.status() == Payout.Status.PAID
                            && state.books.standing(id).isManual())
                    .isPresent();
            if (isReturned && !state.books.isSorted(id.tenant())) {
                return Outcome.answered(RequestPayout.SORTING);
            }

            Outcome<Payments> cancelled = new CancelPayout(id).decide(state, moment);
            return isReturned || cancelled instanceof Outcome.Logged
                    ? Outcome.logged(new PayoutEvent.PayoutReturned(this))
                    : cancelled;
        }
    }

    /** Records Stripe's answer about the transfer of a payout. */
    @Message(value = 0x0718, format = 2)
    record NotePayout(Payout.Id id, int attempt, StripeAnswer answer) implements PayoutCommand {
        /** The hours that a payout waits for available funds. */
        private static final int DEFERRALS_MAX = 14 * 24;

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<StripeTransfer> awaited =
                    state.transfers.find(id).filter(transfer -> transfer.retry().attempts() == attempt);
            if (awaited.isEmpty()) {
                return PaymentCommand.nothing();
            }
            PayoutEvent noted = new PayoutEvent.PayoutNoted(this);
            return answer.isRefused()
                            && answer.result().endsWith("balance_insufficient")
                            && awaited.get().deferrals() < DEFERRALS_MAX
                    ? Outcome.preferring(new PayoutEvent.PayoutDeferred(this), noted)
                    : Outcome.logged(noted);
        }
    }

    /** Answers a repeated payout, and asks Stripe again if its transfer was given up. */
    @Message(value = 0x071D, format = 2)
    record ResumeTransfer(Payout.Id id) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Payout payout = state.payouts.get(id);
            return payout.isStuck(state)
                    ? Outcome.logged(new PayoutEvent.TransferResumed(this))
                    : PaymentCommand.done(payout.shown(state));
        }
    }

    /** Pays out the money that a seller's schedule has made due. Sent by the node. */
    @Message(value = 0x0745, format = 4)
    record RunSchedule(Seller.Id id, Psp ofNode) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            long now = moment.timeNanos();
            Optional<Seller> seller = state.sellers.find(id);
            Optional<PayoutSchedule> due = seller.flatMap(Seller::schedule).filter(one -> one.nextNanos() <= now);
            // The id has the time, because sequences repeat after a restore.
            Payout.Id payout = new Payout.Id(
                    id.tenant(), Payouts.SCHEDULED + id.sellerId() + "-" + Long.toString(now, Character.MAX_RADIX));
            if (due.isEmpty() || state.payouts.contains(payout)) {
                return PaymentCommand.nothing();
            }
            long amount = amount(state, seller.get(), now);
            PayoutEvent ran = new PayoutEvent.ScheduleRan(this, Optional.empty());
            if (amount <= 0) {
                return Outcome.logged(ran);
            }
            Outcome<Payments> outcome = new RequestPayout(
                            payout, id.sellerId(), seller.get().money().format(amount), ofNode, false)
                    .decide(state, moment);
            if (outcome instanceof Outcome.Answered<Payments> answered
                    && answered.answer() instanceof Rejected rejected) {
                return Outcome.logged(new PayoutEvent.ScheduleRan(
                        this, Optional.of(rejected.rejection().code())));
            }
            return outcome instanceof Outcome.Logged<Payments> logged ? logged.behind(ran) : outcome;
        }

        long amount(Payments state, Seller seller, long nowNanos) {
            long free = state.books.free(seller, state.balancePsp(id.tenant(), ofNode));
            return Math.min(
                    Seller.AMOUNT_MAX, free - seller.schedule().orElseThrow().delayedAt(nowNanos));
        }
    }

    /** Brings a negative payable balance to zero. The amount keeps a late repetition from ending another debt. */
    @Message(value = 0x0754, format = 5)
    record WriteOffDebt(Seller.Id id, Psp ofNode, String amount, String reason) implements PayoutCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (!state.sellers.contains(id)) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            if (!state.books.isSorted(id.tenant())) {
                return Outcome.answered(RequestPayout.SORTING);
            }

            Seller seller = state.seller(id);
            List<Psp> indebted = state.accounts
                    .indebted(seller, state.balancePsp(id.tenant(), ofNode))
                    .toList();
            if (indebted.isEmpty()
                    && state.ledger
                            .receivers
                            .find(id.tenant(), id.sellerId())
                            .filter(own -> own.isSystem() && own.posted() < 0)
                            .isPresent()) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "seller_id",
                        "the debt is in the account " + id.sellerId()
                                + ", of which payments keep no books: transfer the amount to that account"));
            }
            if (indebted.isEmpty()) {
                return PaymentCommand.done(seller.shown(state));
            }
            for (Psp psp : indebted) {
                long debt = state.accounts.debt(seller, psp);
                if (seller.money().units("amount", amount).equals(Read.good(debt))) {
                    return Outcome.logged(new PayoutEvent.DebtWrittenOff(this, psp, debt));
                }
            }
            return Outcome.refused(PaymentRejection.DEBT_DIFFERENT);
        }
    }
}
