package io.windlass.features.payment.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.post;

import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.charges.ShopEvent;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.queries.PaymentQuestion;
import io.windlass.features.payment.queries.PaymentWatcher;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.reconciliation.BookQuestion;
import io.windlass.features.payment.reconciliation.LedgerAudit;
import io.windlass.features.payment.reconciliation.RunCommand;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.sandbox.FaultCommand;
import io.windlass.features.payment.sandbox.PaymentPages;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RiskRules;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoints of payments. */
public final class PaymentEndpoints {
    /** The conditional writes of sellers and risk rules. */
    public static final Preconditions CONDITIONS = new Preconditions("payment", 0x0730);

    private static final String PAYMENTS = "/v1/payments";
    private static final String PAYMENT = PAYMENTS + "/{payment_id}";
    static final String STRIPE = "/v1/psp/stripe";
    static final String SELLER = "/v1/sellers/{seller_id}";
    private static final String PAYOUTS = "/v1/payouts";
    private static final String RISK = "/v1/risk/rules";
    private static final String RECONCILIATIONS = "/v1/reconciliations";

    private static final List<Endpoint<Payments>> RECORDS = List.of(
            get(702, SELLER, READ, "Shows a seller").asks(PaymentQuestion.ShowSeller.class, Seller.Shown.class),
            get(703, SELLER + "/balance", READ, "Shows the balances of a seller")
                    .asks(PaymentQuestion.ShowBalance.class, Seller.Balance.class),
            get(705, PAYMENT, READ, "Shows a payment").asks(PaymentQuestion.ShowPayment.class, Payment.Shown.class),
            get(762, "/v1/orders/{order_id}/payment", READ, "Shows the payment of an order")
                    .asks(PaymentQuestion.ShowPaymentOf.class, Payment.Shown.class),
            post(706, PAYMENT + "/cancel", WRITE, "Cancels an unpaid payment")
                    .submits(ShopCommand.CancelPayment.class, Payment.Shown.class),
            post(736, PAYMENT + "/assign", OPERATE, "Assigns a refund or dispute at the provider to an order")
                    .submits(RefundCommand.AssignClaim.class, Payment.Shown.class),
            post(752, PAYMENT + "/end-debt", OPERATE, "Ends a debt of a payment without a refund")
                    .submits(RefundCommand.EndDebt.class, Payment.Shown.class),
            post(754, PAYMENT + "/end-delay", OPERATE, "Makes a delayed order payable now")
                    .submits(ShopCommand.EndDelay.class, Payment.Shown.class),
            post(
                            751,
                            PAYOUTS + "/{payout_id}/cancel",
                            OPERATE,
                            "Cancels a payout that waits, or marks a manual one as returned")
                    .submits(
                            NewRequests.Cancellation.class,
                            Payout.Shown.class,
                            (made, request) -> Read.<Command<Payments>>good(made.command())),
            CONDITIONS.guard(post(755, SELLER + "/terms", OPERATE, "Keeps a seller on the older terms, or ends that")
                    .submits(SellerCommand.SetTerms.class, Seller.Shown.class)),
            CONDITIONS.guard(post(739, SELLER + "/schedule", OPERATE, "Sets the schedule of a seller's payouts")
                    .submits(SellerCommand.SchedulePayouts.class, Seller.Shown.class)),
            get(708, PAYMENTS + "/stuck", READ, "Lists the stuck payments, refunds, payouts and transfers")
                    .reads(ListStuck.class, ListStuck.Stuck.class, ListStuck::plan),
            post(709, PAYMENT + "/retry", OPERATE, "Retries the status look-up at the payment provider")
                    .submits(ProviderCommand.RetryPayment.class, Payment.Shown.class),
            post(710, "/v1/orders/{order_id}/delivered", WRITE, "Marks an order as delivered, which makes it payable")
                    .submits(ShopCommand.DeliverOrder.class, ShopEvent.Delivery.class),
            get(727, "/v1/disputes/{dispute_id}", READ, "Shows a dispute")
                    .asks(PaymentQuestion.ShowDispute.class, Dispute.Shown.class),
            get(728, "/v1/psp", READ, "Shows the payment provider and its mode")
                    .asks(PaymentQuestion.ShowProvider.class, ProviderView.class),
            RecordEndpoint.delete(730, STRIPE, OPERATE, "Returns the tenant to the node's provider")
                    .submits(ModeCommand.RemoveStripeAccount.class, ProviderView.class),
            get(716, "/v1/refunds/{refund_id}", READ, "Shows a refund")
                    .asks(PaymentQuestion.ShowRefund.class, Refund.Shown.class),
            get(718, RISK, OPERATE, "Shows the risk rules").asks(PaymentQuestion.ShowRiskRules.class, RiskRules.class),
            post(719, RECONCILIATIONS + "/run", OPERATE, "Starts the nightly reconciliation now")
                    .submits(RunCommand.StartRun.class, Reconciliation.Shown.class, Success.CREATED),
            get(720, RECONCILIATIONS, READ, "Lists reconciliations, newest first")
                    .asks(BookQuestion.ListReconciliations.class, BookQuestion.ReconciliationList.class),
            get(732, RECONCILIATIONS + "/{reconciliation_id}", READ, "Shows a reconciliation")
                    .asks(BookQuestion.ShowReconciliation.class, Reconciliation.Shown.class),
            get(712, PAYOUTS + "/{payout_id}", READ, "Shows a payout")
                    .asks(PaymentQuestion.ShowPayout.class, Payout.Shown.class));

    private static final List<Endpoint<Payments>> SANDBOX = List.of(
            post(713, "/sandbox/payments/{payment_id}/pay", WRITE, "Simulates the buyer's payment in the sandbox")
                    .submits(ProviderCommand.PayForTest.class, Payment.Shown.class),
            post(
                            731,
                            "/sandbox/payments/{payment_id}/simulate",
                            WRITE,
                            "Simulates a debit, a dispute or a fault in the sandbox")
                    .submits(FaultCommand.Simulate.class, Payment.Shown.class));

    /** The member that the header Idempotency-Key supplies or repeats, by endpoint. */
    private static final Map<Integer, String> IDS = Map.of(704, "payment_id", 707, "refund_id", 711, "payout_id");

    private PaymentEndpoints() {}

    /** All endpoints, routed to the partition of the tenant's payments. */
    public static List<Endpoint<Payments>> all(PaymentSettings settings) {
        Stream<Endpoint<Payments>> asked = Stream.concat(
                Stream.of(
                        CONDITIONS.guard(NewRequests.putSeller(SELLER)),
                        closing(733, "/close", "Refuses new payments to a seller", true),
                        closing(734, "/reopen", "Accepts payments to a seller again", false),
                        NewRequests.putStripeAccount(STRIPE, settings.sealing()),
                        post(743, "/v1/psp/opening-balance", OPERATE, "Sets the opening balance at the provider")
                                .submits(
                                        NewRequests.OpeningBalance.class,
                                        ProviderView.class,
                                        (made, request) -> made.command(request, settings)),
                        NewRequests.payOut(PAYOUTS, settings),
                        NewWriteOff.endpoint(settings),
                        CONDITIONS.guard(NewRequests.putRiskRules(RISK, settings.sealing())),
                        NewRequests.openPayment(PAYMENTS, settings)),
                RECORDS.stream());
        Endpoint<Payments> refund = NewRefund.endpoint(PAYMENT + "/refunds");
        return Stream.of(
                        asked.map(PaymentEndpoints::home),
                        Stream.of(with(refund, refund.verb()), EntryAssignments.ENDPOINT),
                        SANDBOX.stream()
                                .map(one -> settings.psp() == Psp.SANDBOX ? home(one) : with(one, PaymentPages.off())),
                        ListEndpoints.ALL.stream(),
                        Stream.of(PaymentWatcher.endpoint(PAYMENT + "/live"), LedgerAudit.ENDPOINT))
                .flatMap(endpoints -> endpoints)
                .toList();
    }

    private static Endpoint<Payments> closing(int number, String verb, String summary, boolean isClosed) {
        return CONDITIONS.guard(post(number, SELLER + verb, OPERATE, summary)
                .submits(
                        Seller.Id.class,
                        Seller.Shown.class,
                        (id, request) -> Read.good(new SellerCommand.CloseSeller(id, isClosed))));
    }

    private static Endpoint<Payments> home(Endpoint<Payments> endpoint) {
        Verb<Payments> verb = endpoint.verb() instanceof Verb.Submit<Payments> submit
                ? new Verb.Submit<>(
                        submit.result(),
                        submit.successes(),
                        request -> submit.reader()
                                .read(request)
                                .then(read -> Home.submit(request.tenant(), read.command())))
                : Home.asks((Verb.Ask<Payments>) endpoint.verb());
        return with(endpoint, verb);
    }

    @SuppressWarnings("unchecked")
    private static Endpoint<Payments> with(Endpoint<Payments> endpoint, Verb<Payments> verb) {
        Optional<Field<String>> id = endpoint.fields().stream()
                .filter(field -> field.name().equals(IDS.get(endpoint.number())))
                .findFirst()
                .map(field -> (Field<String>) field);
        return endpoint.with(endpoint.fields(), id, verb);
    }
}
