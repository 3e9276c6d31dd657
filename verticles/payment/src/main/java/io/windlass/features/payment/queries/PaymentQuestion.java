package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RiskRules;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Questions to committed rows. */
public sealed interface PaymentQuestion extends Question<Payments> {
    /** Asks for a payment. */
    record ShowPayment(Payment.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed.payments.find(id).map(payment -> committed.shown(payment, now.position())),
                    PaymentRejection.PAYMENT_NOT_FOUND);
        }
    }

    /** Asks for the payment of an order. */
    record ShowPaymentOf(Order.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed
                            .places
                            .find(id)
                            .map(place -> committed.shown(committed.payment(place.payment()), now.position())),
                    PaymentRejection.ORDER_NOT_FOUND);
        }
    }

    /** Asks for a seller. */
    record ShowSeller(Seller.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(Seller.find(committed, id), PaymentRejection.SELLER_NOT_FOUND);
        }
    }

    /** Asks for the balances of a seller. */
    record ShowBalance(Seller.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed
                            .sellers
                            .find(id)
                            .map(seller ->
                                    seller.balance(committed.books, committed.shownPsp(id.tenant()), now.position())),
                    PaymentRejection.SELLER_NOT_FOUND);
        }
    }

    /** Asks for a payout. */
    record ShowPayout(Payout.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed.payouts.find(id).map(payout -> payout.shown(committed)),
                    PaymentRejection.PAYOUT_NOT_FOUND);
        }
    }

    /** Asks for the payment of a buyer's page. */
    record ShowPage(String token) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            Optional<Payment> payment =
                    committed.pages.find(token).flatMap(page -> committed.payments.find(page.payment()));
            return Finding.found(
                    payment.map(found -> CheckoutView.of(committed, found, now)), PaymentRejection.CHECKOUT_NOT_FOUND);
        }
    }

    /** Asks for a refund. */
    record ShowRefund(Refund.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed.refunds.find(id).map(refund -> refund.shown(committed)),
                    PaymentRejection.REFUND_NOT_FOUND);
        }
    }

    /** Asks for a dispute. */
    record ShowDispute(Dispute.Id id) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed.disputes.find(id).map(dispute -> dispute.shown(committed)),
                    PaymentRejection.DISPUTE_NOT_FOUND);
        }
    }

    /** Asks for the provider of a tenant. */
    record ShowProvider(@Tenant int tenant) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return new Finding.Found<>(Answer.done(ProviderView.of(committed, tenant)));
        }
    }

    /** Asks for the risk rules. */
    record ShowRiskRules(@Tenant int tenant) implements PaymentQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return new Finding.Found<>(Answer.done(committed
                    .risks
                    .rules
                    .find(tenant)
                    .orElse(RiskRules.none(tenant))
                    .masked()));
        }
    }
}
