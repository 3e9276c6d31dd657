package io.windlass.features.payment.api;

import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.wallet.orders.AccountPlaces;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** A request to refund an order, through the provider or to an account. */
record NewRefund(
        RefundOrder refund,

        @Property(
                value = "An account of the wallet that gets the money in place of the card.",
                example = "alice",
                min = 1,
                code = "invalid-id")
        Optional<String> toAccount) {
    static Endpoint<Payments> endpoint(String path) {
        return RecordEndpoint.post(707, path, Endpoint.Scope.WRITE, "Refunds an order, or a part of it")
                .serves(
                        NewRefund.class,
                        form -> new Verb.Run<>(
                                RecordEndpoint.result(Refund.Shown.class),
                                List.of(Answer.Success.DONE, Answer.Success.CREATED),
                                request -> form.read(request).plan(request)));
    }

    private Read<Plan<Payments>> plan(Request request) {
        int tenant = request.tenant();
        if (toAccount.isEmpty()) {
            return Read.good(partitions -> Plan.submit(Home.route(tenant), refund));
        }
        String account = toAccount.get();
        if (account.startsWith(Ledger.PREFIX)) {
            return Read.bad(FieldType.INVALID_FIELD, "to_account", "to_account must not be an account of payments");
        }
        IntFunction<RefundCommand> command = partition -> new RefundCommand.RefundToAccount(refund, account, partition);
        Verb.Intent<Payments> intent =
                new Verb.Intent<>(Route.of(tenant, Ledger.PREFIX, account), command.apply(0), command);
        return Read.good(partitions -> Plan.read(Home.route(tenant), new FindCurrency(refund.id(), refund.paymentId()))
                .then(currency -> currency.isEmpty()
                        ? Plan.submit(intent)
                        : Plan.find(
                                        AccountPlaces.route(request, account),
                                        new CheckPayee(tenant, account, currency.get()))
                                .then(() -> Plan.submit(intent))));
    }

    /** Finds the currency of a new refund. A retry has none, so it gets its answer whatever became of the account. */
    private record FindCurrency(Refund.Id id, String paymentId) implements RowLookup<Payments, Optional<Integer>> {
        @Override
        public Optional<Integer> read(Payments committed, Moment now) {
            return committed
                    .payments
                    .find(new Payment.Id(id.tenant(), paymentId))
                    .filter(any -> !committed.refunds.contains(id))
                    .map(payment -> payment.money().currency());
        }
    }

    /** Refuses an account that cannot take the refund. */
    private record CheckPayee(int tenant, String account, int currency) implements Lookup<Payments, Void> {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now, Consumer<Void> found) {
            if (committed.ledger.places.isMisrouted(tenant, account, now)) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            return new Finding.Found<>(committed
                    .ledger
                    .receivers
                    .refusal(tenant, account, currency)
                    .<Answer>map(Answer::rejected)
                    .orElse(Answer.done()));
        }
    }
}
