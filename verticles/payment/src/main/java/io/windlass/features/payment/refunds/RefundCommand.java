package io.windlass.features.payment.refunds;

import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentAction;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Commands of refunds. */
public sealed interface RefundCommand extends PaymentCommand {

    /**
     * Records an answer about a refund that is no report.
     *
     * @param isDone whether Stripe still has a refund that it had confirmed
     * @param isAbsent whether Stripe lacks the refund, so that it may be requested anew
     */
    @Message(value = 0x0713, version = 2, format = 2)
    record NoteRefund(
            Refund.Id id,
            int attempt,
            boolean isDone,
            String result,
            @Since(2) boolean isAbsent) implements RefundCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.refunding
                            .find(id)
                            .filter(one -> one.retry().attempts() == attempt)
                            .isPresent()
                    ? Outcome.logged(new RefundEvent.RefundNoted(this))
                    : PaymentCommand.nothing();
        }
    }

    /**
     * Refunds an order to an account of the wallet.
     *
     * @param partition that of the account; 0 for the partition of the payments
     */
    @Message(value = 0x073C, format = 4)
    record RefundToAccount(RefundOrder refund, String account, int partition) implements RefundCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            int tenant = refund.id().tenant();
            return refund.decide(
                    state,
                    Optional.of(account),
                    units -> state.books.main(tenant).isLive()
                                    && !state.books
                                            .standing(state.payment(new Payment.Id(tenant, refund.paymentId())))
                                            .psp()
                                            .isLive()
                            ? Outcome.refused(PaymentRejection.REFUND_OF_TEST_MONEY)
                            : Outcome.logged(new RefundEvent.RefundedToAccount(this, units)));
        }
    }

    /** Sets the share of an order in the money that the provider has taken from its payment. */
    @Message(value = 0x073F, format = 4)
    record AssignClaim(
            Payment.Id id,

            @Property(value = "The order.", example = "o-1", code = "invalid-id")
            String orderId,

            @Property(value = "The kind of claim.", example = "disputed")
            Claims.Kind claim,

            @Property(value = "The order's whole share in this kind.", example = "10.00", type = AmountType.class)
            String amount)
            implements RefundCommand, PaymentAction {
        @Override
        public Outcome<Payments> decide(Payment payment, Payments state, Moment moment) {
            int index = payment.orderIds().indexOf(orderId);
            if (index < 0) {
                return Outcome.refused(PaymentRejection.ORDER_NOT_FOUND);
            }
            if (!payment.isPaid()) {
                return Outcome.refused(PaymentRejection.PAYMENT_NOT_PAID);
            }
            Read<Long> read = payment.money().units("amount", amount);
            if (read instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }
            long units = read.orElseThrow();
            PaymentStanding standing = state.books.standing(payment);
            int kind = claim.index();
            long share = standing.share(index).claims().kinds()[kind];
            long unborne = standing.claims().kinds()[kind] - standing.borne().kinds()[kind];
            if (units == share) {
                return Outcome.answered(state.answer(id, moment));
            }
            return units > share + Math.min(unborne, payment.orders().get(index).left())
                    ? Outcome.refused(PaymentRejection.SHARE_TOO_LARGE)
                    : Outcome.logged(new RefundEvent.ClaimAssigned(this, index, units));
        }
    }

    /** The ways in which an operator ends a debt. */
    enum DebtResolution implements StoredCode {
        /** The buyer has no claim, so the sellers get the owed money back. */
        @Code(1)
        WAIVED,
        /** The operator has paid the buyer in another way, and gets the owed money. */
        @Code(2)
        SETTLED,
        /** The operator bears the unassigned claims. */
        @Code(3)
        ACCEPTED
    }

    /** Ends a debt of a payment without a refund. */
    @Message(value = 0x0753, format = 5)
    record EndDebt(
            Payment.Id id,

            @Property(
                    value = "The sellers get the owed money, you get it, or you bear the unassigned claims.",
                    example = "settled")
            DebtResolution resolution,

            @Property(value = "The reason, for the history.", example = "paid by bank", min = 1, max = 200)
            String reason)
            implements RefundCommand, PaymentAction {
        @Override
        public Outcome<Payments> decide(Payment payment, Payments state, Moment moment) {
            PaymentStanding standing = state.books.standing(payment);
            long debt = resolution == DebtResolution.ACCEPTED ? standing.debts().unassigned() : standing.dueToBuyer();
            if (debt == 0) {
                return standing.debts().isOpen()
                        ? Outcome.refused(PaymentRejection.DEBT_DIFFERENT)
                        : Outcome.answered(state.answer(id, moment));
            }

            boolean isPromised = state.orderers.contains(id) && standing.debts().failedOf(0) > standing.revocable();
            return resolution == DebtResolution.WAIVED && (isPromised || !payment.isPaid())
                    ? Outcome.refused(PaymentRejection.DEBT_NOT_WAIVABLE)
                    : Outcome.logged(new RefundEvent.DebtEnded(this));
        }
    }
}
