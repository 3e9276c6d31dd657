package io.windlass.features.payment.api;

import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.risk.RiskCommand;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.RiskRules;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Labels;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Command;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Endpoints that complete a request with currencies, settings or secrets. */
final class NewRequests {

    private static final RecordRequest<NewSeller> SELLER =
            RecordRequest.of(NewSeller.class, Endpoint.Method.PUT, PaymentEndpoints.SELLER);
    private static final RecordRequest<NewAccount> ACCOUNT =
            RecordRequest.of(NewAccount.class, Endpoint.Method.PUT, PaymentEndpoints.STRIPE);

    private NewRequests() {}

    /** A request to add a seller. */
    record NewSeller(
            Seller.Id id,

            @Property(value = "The name.", example = "Books", min = 1, max = 200)
            String name,

            @Property(value = "The currency of all orders; it cannot change.", example = "USD")
            String currency,

            @Property(
                    value = "The fee on delivered orders, in percent; 0 for a new seller.",
                    example = "2.5",
                    pattern = "^[0-9]{1,2}([.][0-9]{1,2})?$")
            Optional<String> feePercent,

            @Property(
                    value = "The connected account at Stripe that gets payouts.",
                    example = "acct_1",
                    max = 100,
                    pattern = "^acct_[A-Za-z0-9]+$")
            Optional<String> stripeAccount) {
        Read<SellerCommand> command(Request request) {
            boolean keepsFee = !names(SELLER, request, "fee_percent");
            boolean keepsAccount = !names(SELLER, request, "stripe_account");
            return Denomination.of(request, "currency", currency).then(money -> {
                SellerCommand.PutSeller put = new SellerCommand.PutSeller(
                        id, name, money, fee(feePercent.orElse("0")), stripeAccount.orElse(""));
                return Read.good(new SellerCommand.ChangeSeller(put, keepsFee, keepsAccount));
            });
        }

        private static int fee(String feePercent) {
            return new BigDecimal(feePercent).movePointRight(2).intValueExact();
        }
    }

    /** A request to open a payment. */
    record NewPayment(
            Payment.Id id,
            Payment.Buyer buyer,

            @Property(value = "The orders to pay.", max = Payment.ORDERS_MAX)
            List<NewOrder> orders,

            @Property(
                    value = "The purchase in words.",
                    example = "Two books",
                    min = 1,
                    max = PaymentDetails.DESCRIPTION_MAX)
            Optional<String> description,

            @Property(value = "Your own strings.", example = "{\"cart\":\"c-1\"}", type = Labels.LabelsType.class)
            Optional<Labels> metadata,

            @Property(
                    value = "The URL for a buyer who goes back without paying.",
                    example = "https://shop.example/cart",
                    max = PaymentSettings.URL_CHARS_MAX,
                    pattern = PaymentSettings.RETURN_PATTERN)
            Optional<String> cancelUrl) {
        ShopCommand command(PaymentSettings.Ticket ticket) {
            ShopCommand.OpenPayment opening = new ShopCommand.OpenPayment(
                    id,
                    buyer,
                    orders.stream().map(NewOrder::wanted).toList(),
                    ticket.token(),
                    ticket.secret(),
                    ticket.isStripe());
            boolean areDescribed = orders.stream().anyMatch(order -> order.description.isPresent());
            PaymentDetails details = new PaymentDetails(
                    id,
                    description.orElse(""),
                    metadata.orElse(Labels.NONE),
                    cancelUrl.orElse(""),
                    areDescribed
                            ? orders.stream()
                                    .map(order -> order.description.orElse(""))
                                    .toList()
                            : List.of());
            return details.equals(PaymentDetails.none(id))
                    ? opening
                    : new ShopCommand.DescribePayment(opening, details);
        }
    }

    /** An order in a request. */
    record NewOrder(
            Order.Wanted wanted,

            @Property(
                    value = "The goods in words, for the buyer's page.",
                    example = "A book",
                    min = 1,
                    max = PaymentDetails.DESCRIPTION_MAX)
            Optional<String> description) {}

    /** A request to set a tenant's own account at Stripe. */
    record NewAccount(
            @Tenant int tenant,

            @Property(
                    value = "The secret or restricted API key.",
                    example = "sk_test_1",
                    max = 250,
                    pattern = "^[rs]k_(test|live)_[A-Za-z0-9_]+$")
            String secretKey,

            @Property(
                    value = "The secret that signs the account's webhooks.",
                    example = "whsec_1",
                    max = 250,
                    pattern = "^whsec_[A-Za-z0-9_+/=]+$")
            Optional<String> webhookSecret) {}

    /** A request to set the balance that the provider had before the first payment. */
    record OpeningBalance(
            @Tenant int tenant,

            @Property(
                    value = "The balance; may be negative.",
                    example = "250.00",
                    max = 20,
                    pattern = "^-?[0-9]{1,12}([.][0-9]{1,4})?$")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency) {
        Read<Command<Payments>> command(Request request, PaymentSettings settings) {
            return Denomination.of(request, "currency", currency)
                    .then(money -> money.units("amount", amount.replace("-", ""))
                            .then(units -> units > Seller.AMOUNT_MAX
                                    ? Read.bad(FieldType.INVALID_FIELD, "amount", "amount is too large")
                                    : Read.good(new EntryCommand.SetOpeningBalance(
                                            tenant, settings.psp(), money, amount.startsWith("-") ? -units : units))));
        }
    }

    /** A request to pay a seller. */
    record NewPayout(
            Payout.Id id,

            @Property(value = "The seller.", example = "s1", code = "invalid-id")
            String sellerId,

            @Property(value = "The amount.", example = "29.25", type = AmountType.class)
            String amount,

            @Property(value = "Whether you have paid the seller yourself.", defaultValue = "false")
            boolean manual) {
        PayoutCommand command(PaymentSettings settings) {
            return new PayoutCommand.RequestPayout(id, sellerId, amount, settings.psp(), manual);
        }
    }

    /** A request to cancel a payout. */
    record Cancellation(
            Payout.Id id,

            @Property(
                    value = "With a reason, a manual payout that is paid counts as returned.",
                    example = "wrong IBAN",
                    min = 1,
                    max = 200)
            Optional<String> reason) {
        PayoutCommand command() {
            return reason.<PayoutCommand>map(text -> new PayoutCommand.ReturnPayout(id, text))
                    .orElse(new PayoutCommand.CancelPayout(id));
        }
    }

    /** Whether a request has a member, if only as {@code null}. */
    private static boolean names(RecordRequest<?> form, Request request, String name) {
        return form.fields().stream()
                .anyMatch(field ->
                        field.name().equals(name) && request.find(field).isPresent());
    }

    static Endpoint<Payments> putStripeAccount(String path, Sealing sealing) {
        return submits(
                RecordEndpoint.put(729, path, Endpoint.Scope.OPERATE, "Sets the tenant's own account at Stripe"),
                NewAccount.class,
                ProviderView.class,
                (made, request) -> Read.good(new ModeCommand.PutStripeAccount(
                        new StripeAccount(made.tenant, made.secretKey, made.webhookSecret.orElse("")).sealed(sealing),
                        !names(ACCOUNT, request, "webhook_secret"))));
    }

    static Endpoint<Payments> putSeller(String path) {
        return submits(
                RecordEndpoint.put(701, path, Endpoint.Scope.OPERATE, "Creates or updates a seller"),
                NewSeller.class,
                Seller.Shown.class,
                NewSeller::command);
    }

    static Endpoint<Payments> openPayment(String path, PaymentSettings settings) {
        return submits(
                RecordEndpoint.post(704, path, Endpoint.Scope.WRITE, "Creates a payment for one or more orders"),
                NewPayment.class,
                Payment.Shown.class,
                (made, request) -> Read.good(made.command(settings.ticket(request.tenant()))));
    }

    static Endpoint<Payments> payOut(String path, PaymentSettings settings) {

        return submits(
                RecordEndpoint.post(711, path, Endpoint.Scope.OPERATE, "Creates a payout to a seller"),
                NewPayout.class,
                Payout.Shown.class,
                (made, request) -> Read.good(made.command(settings)));
    }

    static Endpoint<Payments> putRiskRules(String path, Sealing sealing) {
        return submits(
                RecordEndpoint.put(717, path, Endpoint.Scope.OPERATE, "Replaces the risk rules"),
                RiskRules.class,
                RiskRules.class,
                (rules, request) -> RiskCommand.PutRiskRules.of(rules, request, sealing));
    }

    private static <F extends Record> Endpoint<Payments> submits(
            RecordEndpoint head,
            Class<F> form,
            Class<? extends Record> answer,
            BiFunction<F, Request, Read<? extends PaymentCommand>> command) {
        return head.submits(
                form,
                answer,
                (made, request) -> command.apply(made, request).<Command<Payments>>then(Read::good),
                Success.DONE,
                Success.CREATED);
    }
}
