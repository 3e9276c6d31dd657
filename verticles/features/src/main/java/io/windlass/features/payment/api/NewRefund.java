package io.windlass.features.payment.api;

import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;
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
                        form -> new Verb.Submit<>(
                                RecordEndpoint.result(Refund.Shown.class),
                                List.of(Answer.Success.DONE, Answer.Success.CREATED),
                                request -> form.read(request).intent(request.tenant())));
    }

    private Read<Verb.Intent<Payments>> intent(int tenant) {
        if (toAccount.isEmpty()) {
            return Home.submit(tenant, refund);
        }
        String account = toAccount.get();
        if (account.startsWith(Ledger.PREFIX)) {
            return Read.bad(FieldType.INVALID_FIELD, "to_account", "to_account must not be an account of payments");
        }
        IntFunction<RefundCommand> command = partition -> new RefundCommand.RefundToAccount(refund, account, partition);
        return Read.good(new Verb.Intent<>(Route.of(tenant, Ledger.PREFIX, account), command.apply(0), command));
    }
}
