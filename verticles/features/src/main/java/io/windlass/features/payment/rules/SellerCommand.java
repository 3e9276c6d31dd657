package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Psp;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Commands for sellers and payouts. */
public sealed interface SellerCommand extends PaymentCommand {
    /** Adds or changes a seller. */
    @Message(value = 0x0701, version = 2, format = 2)
    record PutSeller(
            Seller.Id id,
            String name,
            Denomination money,
            int fee,
            @Since(2) String stripeAccount) implements SellerCommand, Edit<Payments>, AddsRows {
        @Override
        public Optional<Document> edited(Payments state) {
            return Seller.find(state, id);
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
                    ? PaymentCommand.done(edited(state).orElseThrow())
                    : Outcome.logged(new SellerEvent.SellerPut(this, before.isEmpty()));
        }
    }

    /** Changes a seller, and keeps the members that its request has left out. */
    @Message(value = 0x0723, version = 2, format = 3)
    record ChangeSeller(PutSeller put, boolean keepsFee, boolean keepsAccount)
            implements SellerCommand, Edit<Payments>, AddsRows {
        @Override
        public Optional<Document> edited(Payments state) {
            return Seller.find(state, put.id);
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
    record CloseSeller(Seller.Id id, boolean isClosed) implements SellerCommand, Edit<Payments> {
        @Override
        public Optional<Document> edited(Payments state) {
            return Seller.find(state, id);
        }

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

    /**
     * Pays out a seller's money at the tenant's provider.
     *
     * @param ofNode the provider of tenants without an account of their own
     * @param isManual whether somebody has paid the seller outside the provider
     */
    @Message(value = 0x0724, format = 3)
    record RequestPayout(Payout.Id id, String sellerId, String amount, Psp ofNode, boolean isManual)
            implements SellerCommand, AddsRows {
        private static final Unavailable SORTING = new Unavailable(
                Unavailable.Reason.STARTING,
                "the money of another provider or mode is being set apart:" + " send the same request again");

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Psp psp = psp(state);
            Optional<Seller> seller = state.sellers.find(new Seller.Id(id.tenant(), sellerId));
            if (state.payouts.contains(id) && state.books.standing(id).isManual() != isManual) {
                return Outcome.refused(PaymentRejection.PAYOUT_EXISTS_DIFFERENT);
            }
            boolean isTransfer = psp.isStripe() && !isManual;
            PayOut payOut = new PayOut(id, sellerId, amount, isTransfer);
            if (seller.isEmpty() || state.payouts.contains(id)) {
                return payOut.decide(state, seller);
            }
            if (psp == Psp.NONE) {
                return Outcome.refused(PaymentRejection.NO_PROVIDER);
            }
            if ((psp.isStripe() && state.books.lacks(id.tenant(), psp)) || !state.books.isSorted(id.tenant())) {
                return Outcome.answered(SORTING);
            }
            Outcome<Payments> outcome = payOut.decide(state, Optional.of(state.books.at(seller.get(), psp)));
            if (!(outcome instanceof Outcome.Logged<Payments> begun)) {
                return outcome;
            }
            return isTransfer
                            && StripeTransfer.destination(state, seller.get().id())
                                    .isEmpty()
                    ? Outcome.refused(PaymentRejection.SELLER_HAS_NO_ACCOUNT)
                    : new Outcome.Logged<>(List.of(
                            new SellerEvent.PayoutRequested(this),
                            begun.events().get(0)));
        }

        Psp psp(Payments state) {
            return state.stripe.psp(id.tenant(), ofNode);
        }
    }

    /** Pays money out to a seller: the last step of {@link RequestPayout}, and all that format 2 logged. */
    @Message(value = 0x0709, version = 2, format = 2)
    record PayOut(
            Payout.Id id,
            String sellerId,
            String amount,
            @Since(2) boolean isStripe) implements SellerCommand, AddsRows {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (state.books.isOpen(id.tenant())) {
                Psp psp = isStripe ? state.books.oldStripe(id.tenant()) : Psp.SANDBOX;
                return new RequestPayout(id, sellerId, amount, psp, false).decide(state, moment);
            }
            return decide(state, state.sellers.find(new Seller.Id(id.tenant(), sellerId)));
        }

        /** Decides with the seller's money at the payout's provider. */
        private Outcome<Payments> decide(Payments state, Optional<Seller> seller) {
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
                        ? new StripeCommand.ResumeTransfer(id).decide(state)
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
            Optional<Payout> payout = state.payouts.find(id).filter(one -> one.isReady(state));
            if (payout.isEmpty()) {
                return PaymentCommand.nothing();
            }
            if (payout.get().isUncovered(state)) {
                return Outcome.logged(new SellerEvent.PayoutStopped(this));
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
            return retry.isPresent()
                            && retry.get().attempts() == attempt
                            && !retry.get().isOver()
                    ? Outcome.logged(new SellerEvent.PostedAgain(this))
                    : PaymentCommand.nothing();
        }
    }
}
