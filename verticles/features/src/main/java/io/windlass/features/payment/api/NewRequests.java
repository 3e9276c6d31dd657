package io.windlass.features.payment.api;

import io.windlass.features.payment.rules.RiskCommand;
import io.windlass.features.payment.rules.SellerCommand;
import io.windlass.features.payment.rules.ShopCommand;
import io.windlass.features.payment.state.Home;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.RiskRules;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Endpoints that complete a request with currencies, settings or secrets. */
final class NewRequests {
    private static final int PERCENT = 100;

    private NewRequests() {}

    /** A request to add a seller. */
    record NewSeller(
            Seller.Id id,
            @Property(value = "The name.", example = "Books", min = 1, max = 200) String name,
            @Property(value = "The currency of all orders; it cannot change.", example = "USD")
                    String currency,
            @Property(
                            value = "The fee on delivered orders, in percent.",
                            example = "2.5",
                            pattern = "^[0-9]{1,2}([.][0-9]{1,2})?$",
                            defaultValue = "0")
                    String feePercent,
            @Property(
                            value = "The connected account at Stripe that gets payouts.",
                            example = "acct_1",
                            max = 100,
                            pattern = "^acct_[A-Za-z0-9]+$")
                    Optional<String> stripeAccount) {
        Read<SellerCommand.PutSeller> command(Request request) {
            String account = stripeAccount.orElse("");
            return Denomination.of(request, "currency", currency)
                    .then(
                            money ->
                                    Read.good(
                                            new SellerCommand.PutSeller(
                                                    id, name, money, fee(), account)));
        }

        private int fee() {
            int point = feePercent.indexOf('.');
            String whole = point < 0 ? feePercent : feePercent.substring(0, point);
            String rest = point < 0 ? "" : feePercent.substring(point + 1);
            return Integer.parseInt(whole) * PERCENT
                    + Integer.parseInt((rest + "00").substring(0, 2));
        }
    }

    /** A request to open a payment. */
    record NewPayment(
            Payment.Id id,
            Payment.Buyer buyer,
            @Property(value = "The orders to pay.", max = Payment.ORDERS_MAX)
                    List<Order.Wanted> orders) {}

    /** A request to pay a seller. */
    record NewPayout(
            Payout.Id id,
            @Property(value = "The seller.", example = "s1", code = "invalid-id") String sellerId,
            @Property(value = "The amount.", example = "29.25", type = AmountType.class)
                    String amount) {}

    static Endpoint<Payments> putSeller(String path) {
        return submits(
                RecordEndpoint.put(
                        701, path, Endpoint.Scope.OPERATE, "Creates or updates a seller"),
                NewSeller.class,
                Seller.Shown.class,
                NewSeller::command);
    }

    static Endpoint<Payments> openPayment(String path, PaymentSettings settings) {
        return submits(
                RecordEndpoint.post(
                        704,
                        path,
                        Endpoint.Scope.WRITE,
                        "Creates a payment for one or more orders"),
                NewPayment.class,
                Payment.Shown.class,
                (made, request) -> {
                    PaymentSettings.Ticket ticket = settings.ticket(request.tenant());
                    return Read.good(
                            new ShopCommand.OpenPayment(
                                    made.id,
                                    made.buyer,
                                    made.orders,
                                    ticket.token(),
                                    ticket.secret(),
                                    ticket.isStripe()));
                });
    }

    static Endpoint<Payments> payOut(String path, PaymentSettings settings) {
        boolean isStripe = settings.stripe().isUsed();
        return submits(
                RecordEndpoint.post(
                        711, path, Endpoint.Scope.OPERATE, "Creates a payout to a seller"),
                NewPayout.class,
                Payout.Shown.class,
                (made, request) ->
                        Read.good(
                                new SellerCommand.PayOut(
                                        made.id, made.sellerId, made.amount, isStripe)));
    }

    static Endpoint<Payments> putRiskRules(String path) {
        return submits(
                RecordEndpoint.put(717, path, Endpoint.Scope.OPERATE, "Replaces the risk rules"),
                RiskRules.class,
                RiskRules.class,
                RiskCommand.PutRiskRules::of);
    }

    private static <F extends Record> Endpoint<Payments> submits(
            RecordEndpoint head,
            Class<F> fields,
            Class<? extends Record> answer,
            BiFunction<F, Request, Read<? extends PaymentCommand>> command) {
        RecordRequest<F> form = RecordRequest.of(fields, head.method(), head.path());
        Verb.Reader<Verb.Intent<Payments>> reader =
                request ->
                        command.apply(form.read(request), request)
                                .then(made -> Home.submit(request.tenant(), made));
        return new Endpoint<>(
                head.number(),
                head.method(),
                head.path(),
                head.access(),
                head.summary(),
                form.fields(),
                Optional.empty(),
                new Verb.Submit<>(
                        RecordEndpoint.result(answer),
                        List.of(Success.DONE, Success.CREATED),
                        reader));
    }
}
