package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The due requests to Stripe, each with the key of the account that holds its money. */
public record StripeCalls(Payments committed, PaymentSettings settings, Deadlines deadlines) {
    /** The requests that the node has a key for. */
    public List<Effect<Payments>> effects() {
        return Stream.concat(calls(), new StripeReportCalls(committed, settings, deadlines).feeds())
                .flatMap(call -> api(call.account())
                        .map(api -> new Effect<>(call.id(), () -> call.request().apply(api), call.then()))
                        .stream())
                .toList();
    }

    /**
     * The failures of the other requests, which would otherwise stay due and crowd out the rest.
     */
    public List<Command<Payments>> failures() {
        return calls().filter(call -> api(call.account()).isEmpty())
                .map(call -> call.then()
                        .apply(CallResult.failed(
                                "no key of the account " + call.account().psp().word())))
                .toList();
    }

    private Stream<StripeCall> calls() {
        return Stream.of(
                        new StripeSessionCalls(committed, deadlines).all(),
                        new StripeMoneyCalls(committed, deadlines).all(),
                        new StripeReportCalls(committed, settings, deadlines).disputes())
                .flatMap(calls -> calls);
    }

    /** Books of format 2 know no modes, so the node's key serves all their payments. */
    private Optional<StripeApi> api(StripeFeed.Id account) {
        PaymentSettings.Stripe node = settings.stripe();
        if (account.psp().isOwn()) {
            return committed
                    .stripe
                    .accounts
                    .find(account.tenant())
                    .filter(own -> own.psp() == account.psp())
                    .map(own -> new StripeApi(node.url(), own.key()));
        }
        boolean isServed = account.psp() == settings.psp() || !committed.books.isOpen(account.tenant());
        return node.isUsed() && isServed ? Optional.of(new StripeApi(node.url(), node.key())) : Optional.empty();
    }
}
