package io.windlass.features.payment.sandbox;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Fault;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PendingWebhook;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The due webhooks: those of the sandbox, with the configured faults, and those for subscribers.
 */
public record PaymentEffects(Payments committed, PaymentSettings settings, Deadlines deadlines) {

    public static final String SIGNATURE = "Sandbox-Signature";

    /** A payment has three webhooks, and each is in flight for two commits. */
    private static final int AT_ONCE = 400;

    /** The largest payload of a webhook, less the room for a refund. */
    private static final int NEWS_CHARS_MAX = 13 * 1024;

    private static final long SECOND = 1_000_000_000L;

    public List<Effect<Payments>> all() {
        List<Effect<Payments>> effects = new ArrayList<>();
        for (PendingWebhook parcel : committed.parcels.due(deadlines, AT_ONCE)) {
            if (!parcel.isFromSandbox()) {
                effects.add(effect(parcel, "", () -> news(parcel)));
            } else if (!has(Fault.SILENT) && deadlines.isDue(parcel.retry().firstNanos() + delay(parcel))) {
                effects.add(effect(parcel, "", () -> notice(parcel)));
                if (has(Fault.TWICE)) {
                    effects.add(effect(parcel, " again", () -> notice(parcel)));
                }
            }
        }
        return effects;
    }

    /** Commands that drop the webhooks of a silent sandbox. */
    public List<Command<Payments>> forgotten() {
        return has(Fault.SILENT)
                ? committed.parcels.due(deadlines, AT_ONCE).stream()
                        .filter(PendingWebhook::isFromSandbox)
                        .<Command<Payments>>map(one -> new ProviderCommand.NoteParcel(
                                one.id(), one.retry().attempts(), true))
                        .toList()
                : List.of();
    }

    private boolean has(Fault fault) {
        return settings.faults().contains(fault);
    }

    private long delay(PendingWebhook parcel) {
        long late = has(Fault.LATE) ? 15 * SECOND : 0;
        long slow = has(Fault.SLOW) ? 3 * SECOND : 0;
        boolean isLast = has(Fault.REORDERED) && !parcel.event().equals(ProviderCommand.PAID);
        return late + slow + (isLast ? SECOND : 0);
    }

    private static Effect<Payments> effect(PendingWebhook parcel, String end, Supplier<OutboundCall> call) {
        int attempt = parcel.retry().attempts();
        return new Effect<>(
                parcel.id() + "/" + attempt + end,
                call,
                result -> new ProviderCommand.NoteParcel(parcel.id(), attempt, WebhookOutbox.isFinal(result)));
    }

    private Announcement news(PendingWebhook parcel) {
        String event =
                parcel.event().equals(WebhookEvents.REFUND_SUCCEEDED) ? WebhookEvents.PAYMENT_REFUNDED : parcel.event();
        return new Announcement(parcel.tenant(), "payments-" + parcel.id(), event, document(parcel));
    }

    private Document document(PendingWebhook parcel) {
        if (parcel.event().startsWith("payout.")) {
            Payout.Id id = new Payout.Id(parcel.tenant(), parcel.subject());
            return committed.payouts.find(id).orElseThrow().shown(committed);
        }
        if (parcel.event().startsWith("reconciliation.")) {
            Reconciliation.Id id = new Reconciliation.Id(parcel.tenant(), parcel.subject());
            return committed.reconciliations.all.find(id).orElseThrow().shown();
        }
        if (parcel.event().startsWith("dispute.")) {
            return committed
                    .disputes
                    .find(new Dispute.Id(parcel.tenant(), parcel.subject()))
                    .orElseThrow()
                    .shown(committed);
        }
        return parcel.event().startsWith("refund.") ? refund(parcel) : shown(payment(parcel), parcel);
    }

    /** A successful refund is announced as its payment, with the refund in it. */
    private Document refund(PendingWebhook parcel) {
        Refund refund = committed
                .refunds
                .find(new Refund.Id(parcel.tenant(), parcel.subject()))
                .orElseThrow();
        Refund.Shown shown = refund.shown(committed);
        if (parcel.event().equals(WebhookEvents.REFUND_FAILED)) {
            return shown;
        }
        Document payment = shown(committed.payment(refund.payment()), parcel);
        return out -> {
            payment.write(out);
            out.text("refund_id", refund.id().refundId());
            out.text("order_id", shown.orderId());
            out.object("refund", shown);
        };
    }

    private Document shown(Payment payment, PendingWebhook parcel) {
        Payment.Shown shown = committed.shown(payment, parcel.id().toString());
        return JsonText.of(shown).length() > NEWS_CHARS_MAX ? shown.summary() : shown;
    }

    private Payment payment(PendingWebhook parcel) {
        return committed.payment(new Payment.Id(parcel.tenant(), parcel.subject()));
    }

    /** A webhook of the sandbox. Its signature covers the time, a dot and the body. */
    private HttpCall notice(PendingWebhook parcel) {
        Payment payment = payment(parcel);
        String body = JsonText.of(out -> {
            out.text("id", "evt_" + parcel.id());
            out.text("type", parcel.event());
            out.object("data", data -> {
                data.number("tenant", parcel.tenant());
                data.text("payment_id", parcel.subject());
                data.text("amount", payment.money().format(payment.amount()));
                data.text("currency", payment.money().code());
            });
        });
        long time = deadlines.nowNanos() / SECOND;
        String signature = ProviderCommand.TakeNotice.sign(payment.checkout().secret(), time + "." + body);
        return new HttpCall(
                "POST",
                settings.webhooks(),
                Map.of("Content-Type", "application/json", SIGNATURE, "t=" + time + ",v1=" + signature),
                body,
                HttpCall.OF_SETTINGS);
    }
}
