package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Commands for sellers and payouts. */
public sealed interface SellerCommand extends PaymentCommand {
    /** Adds or changes a seller. */
    @Message(value = 0x0701, version = 2, format = 2)
    record PutSeller(
            Seller.Id id, String name, Denomination money, int fee, @Since(2) String stripeAccount)
            implements SellerCommand {
        @Override
        public boolean isOpening() {
            return true;
        }

        /** The row of a new seller. */
        Seller seller() {
            return new Seller(id, name, money, fee, 0, 0, 0);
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
                    ? PaymentCommand.done(before.get().shown(stripeAccount))
                    : Outcome.logged(new SellerEvent.SellerPut(this, before.isEmpty()));
        }
    }

    /** Pays money out to a seller. */
    @Message(value = 0x0709, version = 2, format = 2)
    record PayOut(Payout.Id id, String sellerId, String amount, @Since(2) boolean isStripe)
            implements SellerCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Seller> seller = state.sellers.find(new Seller.Id(id.tenant(), sellerId));
            if (seller.isEmpty()) {
                return Outcome.refused(PaymentRejection.SELLER_NOT_FOUND);
            }
            Read<Long> units = ShopCommand.amount(seller.get(), "amount", amount);
            if (units instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }
            long wanted = ((Read.Good<Long>) units).value();
            Optional<Payout> before = state.payouts.find(id);
            if (before.isPresent()) {
                return before.get().sellerId().equals(sellerId) && before.get().amount() == wanted
                        ? new StripeCommand.ResumeTransfer(id).decide(state, moment)
                        : Outcome.refused(PaymentRejection.PAYOUT_EXISTS_DIFFERENT);
            }
            return wanted > seller.get().payable()
                    ? Outcome.refused(PaymentRejection.INSUFFICIENT_BALANCE)
                    : Outcome.logged(new SellerEvent.PayoutBegun(this, wanted));
        }
    }

    /** Completes a payout that the wallet has booked, or hands it to Stripe. Sent by the node. */
    @Message(value = 0x070B, format = 2)
    record EndPayout(Payout.Id id) implements SellerCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isBooked =
                    state.payouts
                            .find(id)
                            .filter(one -> one.dueNanos() != Retry.NEVER)
                            .filter(one -> !state.postings.contains(one.posting()))
                            .isPresent();
            if (!isBooked) {
                return PaymentCommand.nothing();
            }
            return Outcome.logged(
                    state.transfers.contains(id)
                            ? new StripeEvent.TransferRequested(this)
                            : new SellerEvent.PayoutEnded(this));
        }
    }

    /** Orders a transfer again that the wallet has refused. Sent by the node. */
    @Message(value = 0x070D, format = 2)
    record PostAgain(PendingTransfer.Id id, int attempt) implements SellerCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Retry> retry = state.postings.find(id).map(PendingTransfer::retry);
            return retry.isPresent() && retry.get().attempts() == attempt && !retry.get().isOver()
                    ? Outcome.logged(new SellerEvent.PostedAgain(this))
                    : PaymentCommand.nothing();
        }
    }
}
