package io.windlass.features.payment.stripe;

import io.windlass.features.payment.rules.StripeAnswer;
import io.windlass.features.payment.rules.StripeCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.feature.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The due requests for refunds and transfers at Stripe. Each is repeated under one idempotency key
 * while Stripe keeps the key, and looked up after that.
 */
public record StripeMoneyCalls(Payments committed, StripeApi api, long nowNanos) {
    private static final int AT_ONCE = 100;
    private static final String REFUNDS = "/v1/refunds";
    private static final String TRANSFERS = "/v1/transfers";

    public List<Effect<Payments>> all() {
        return Stream.concat(
                        committed.refundingByTime.between(0, nowNanos, AT_ONCE).stream()
                                .map(this::refund),
                        committed.transfersByTime.between(0, nowNanos, AT_ONCE).stream()
                                .map(this::transfer))
                .toList();
    }

    private Effect<Payments> refund(StripeSession.Refunding open) {
        Refund refund = committed.refunds.find(open.id()).orElseThrow();
        String id = open.id().refundId();
        String intent = committed.sessions.find(refund.payment()).orElseThrow().intent();
        String name = "refund " + open.id() + "/" + open.retry().attempts();
        // A repeated POST would return the first answer, which stays pending.
        if (open.isOld(nowNanos) || open.result().equals(StripeAnswer.PENDING)) {
            return new Effect<>(
                    name,
                    api.get(REFUNDS + "?limit=100&payment_intent=" + StripeApi.encoded(intent)),
                    result -> note(open, StripeAnswer.ofList(result, "refund_id", id)));
        }
        Denomination money = committed.payments.find(refund.payment()).orElseThrow().money();
        Map<String, String> form = new LinkedHashMap<>();
        form.put("payment_intent", intent);
        form.put("amount", StripeMoney.text(money, refund.amount()));
        form.put("metadata[refund_id]", id);
        return new Effect<>(
                name,
                api.post(REFUNDS, StripeApi.key("refund", open.id().tenant(), id), form),
                result -> note(open, StripeAnswer.ofCreation(result)));
    }

    private Effect<Payments> transfer(StripeTransfer open) {
        Payout payout = committed.payouts.find(open.id()).orElseThrow();
        String id = open.id().payoutId();
        String group = "payout-" + StripeApi.hash(open.id().tenant(), id);
        String name = "transfer " + open.id() + "/" + open.retry().attempts();
        if (open.isOld(nowNanos)) {
            return new Effect<>(
                    name,
                    api.get(TRANSFERS + "?transfer_group=" + group),
                    result -> note(open, StripeAnswer.ofList(result, "payout_id", id)));
        }
        Denomination money = committed.seller(payout).money();
        Map<String, String> form = new LinkedHashMap<>();
        form.put("amount", StripeMoney.text(money, payout.amount()));
        form.put("currency", money.code().toLowerCase(Locale.ROOT));
        form.put("destination", open.destination());
        form.put("transfer_group", group);
        form.put("metadata[payout_id]", id);
        return new Effect<>(
                name,
                api.post(TRANSFERS, group, form),
                result -> note(open, StripeAnswer.ofCreation(result)));
    }

    private StripeCommand note(StripeSession.Refunding open, StripeAnswer answer) {
        return new StripeCommand.NoteRefund(
                open.id(),
                open.retry().attempts(),
                answer.isDone(),
                answer.result(),
                answer.isAbsent() && open.isOld(nowNanos));
    }

    private static StripeCommand note(StripeTransfer open, StripeAnswer answer) {
        return new StripeCommand.NotePayout(open.id(), open.retry().attempts(), answer);
    }
}
