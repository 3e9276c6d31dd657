package io.windlass.features.payment.sellers;

import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Commands for sellers. */
public sealed interface SellerCommand extends PaymentCommand {
    /** Adds or changes a seller. */
    @Message(value = 0x0701, version = 2, format = 2)
    record PutSeller(
            Seller.Id id,
            String name,
            Denomination money,
            int fee,
            @Since(2) String stripeAccount) implements SellerCommand, SellerEdit, AddsRows {
        @Override
        public Growth growth(Payments state) {
            return state.sellers.contains(id) ? Growth.CHANGE : Growth.NEW_ITEM;
        }

        /** The row of a new seller. */
        public Seller seller() {
            return new Seller(
                    id,
                    name,
                    money,
                    fee,
                    0,
                    0,
                    0,
                    Optional.empty(),
                    0,
                    Optional.empty(),
                    List.of(),
                    0,
                    Optional.empty(),
                    false);
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Seller> before = state.sellers.find(id);
            if (before.isPresent() && !before.get().money().equals(money)) {
                return Outcome.refused(PaymentRejection.SELLER_EXISTS_DIFFERENT);
            }
            return before.isPresent()
                            && before.get().name().equals(name)
                            && before.get().fee() == fee
                            && StripeTransfer.destination(state, id).equals(stripeAccount)
                    ? PaymentCommand.done(edited(state).orElseThrow())
                    : Outcome.logged(new SellerEvent.SellerPut(this, before.isEmpty()));
        }
    }

    /** Changes a seller, and keeps the members that its request has left out. */
    @Message(value = 0x0723, version = 2, format = 3)
    record ChangeSeller(PutSeller put, boolean keepsFee, boolean keepsAccount)
            implements SellerCommand, SellerEdit, AddsRows {
        @Override
        public Growth growth(Payments state) {
            return put.growth(state);
        }

        @Override
        public Seller.Id id() {
            return put.id;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            int fee = state.sellers
                    .find(put.id)
                    .filter(known -> keepsFee)
                    .map(Seller::fee)
                    .orElse(put.fee);
            String account = keepsAccount ? StripeTransfer.destination(state, put.id) : put.stripeAccount;
            return new PutSeller(put.id, put.name, put.money, fee, account).decide(state, moment);
        }
    }

    /**
     * Stops or resumes new payments to a seller. Its money, refunds and payouts are not affected.
     */
    @Message(value = 0x072F, format = 3)
    record CloseSeller(Seller.Id id, boolean isClosed) implements SellerCommand, SellerEdit {

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (!state.sellers.contains(id)) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            return state.closedSellers.contains(id) == isClosed
                    ? PaymentCommand.done(edited(state).orElseThrow())
                    : Outcome.logged(new SellerEvent.SellerClosed(this));
        }
    }

    /** Chooses between today's terms and those of 0.4.0. */
    @Message(value = 0x0758, format = Ledger.FORMAT)
    record SetTerms(
            Seller.Id id,

            @Property(
                    value = "On the older terms, stays that accounts pay have no fee and ignore /close,"
                            + " and delay_days delays only the schedule.",
                    example = Seller.OLDER_TERMS,
                    pattern = "^(0[.]4[.]0|current)$")
            String terms)
            implements SellerCommand, SellerEdit {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (!state.sellers.contains(id)) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            return state.seller(id).hasOlderTerms() == isOlder()
                    ? PaymentCommand.done(edited(state).orElseThrow())
                    : Outcome.logged(new SellerEvent.TermsSet(this));
        }

        boolean isOlder() {
            return terms.equals(Seller.OLDER_TERMS);
        }
    }

    /** Replaces the schedule of a seller's payouts. */
    @Message(value = 0x0742, format = 4)
    record SchedulePayouts(Seller.Id id, PayoutSchedule.Timing timing) implements SellerCommand, SellerEdit {

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            int anchorMax = timing.interval().anchorMax;
            if (timing.anchor() > anchorMax) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "anchor",
                        "anchor must be at most " + anchorMax + " for this interval"));
            }
            if (wanted().isEmpty() && timing.delayDays() > 0) {
                return Outcome.answered(
                        new Malformed(FieldType.INVALID_FIELD, "delay_days", "manual payouts take no delay_days"));
            }
            Optional<Seller> seller = state.sellers.find(id);
            if (seller.isEmpty()) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            return seller.get().schedule().map(PayoutSchedule::timing).equals(wanted())
                    ? PaymentCommand.done(seller.get().shown(state))
                    : Outcome.logged(new SellerEvent.PayoutsScheduled(this));
        }

        Optional<PayoutSchedule.Timing> wanted() {
            return Optional.of(timing).filter(one -> one.interval() != PayoutSchedule.Interval.MANUAL);
        }
    }
}
