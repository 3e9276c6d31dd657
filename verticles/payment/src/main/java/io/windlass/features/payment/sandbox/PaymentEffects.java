package io.windlass.features.payment.sandbox;

import static io.windlass.features.payment.provider.StripeFeed.SECOND;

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

    public List<Effect<Payments>> all() {
        List<Effect<Payments>> effects = new ArrayList<>();
        for (PendingWebhook webhook : committed.webhooks.due(deadlines, AT_ONCE)) {
            if (!webhook.isFromSandbox()) {
                effects.add(effect(webhook, "", () -> news(webhook)));
            } else if (!has(Fault.SILENT) && deadlines.isDue(webhook.retry().firstNanos() + delay(webhook))) {
                effects.add(effect(webhook, "", () -> notice(webhook)));
                if (has(Fault.TWICE)) {
                    effects.add(effect(webhook, " again", () -> notice(webhook)));
                }
            }
        }
        return effects;
    }

    /** Commands that drop the webhooks of a silent sandbox. */
    public List<Command<Payments>> forgotten() {
        return has(Fault.SILENT)
                ? committed.webhooks.due(deadlines, AT_ONCE).stream()
                        .filter(PendingWebhook::isFromSandbox)
                        .<Command<Payments>>map(one -> new ProviderCommand.NoteWebhook(
                                one.id(), one.retry().attempts(), true))
                        .toList()
                : List.of();
    }

    private boolean has(Fault fault) {
        return settings.faults().contains(fault);
    }

    private long delay(PendingWebhook webhook) {
        long late = has(Fault.LATE) ? 15 * SECOND : 0;
        long slow = has(Fault.SLOW) ? 3 * SECOND : 0;
        boolean isLast = has(Fault.REORDERED) && !webhook.event().equals(ProviderCommand.PAID);
        return late + slow + (isLast ? SECOND : 0);
    }

    private static Effect<Payments> effect(PendingWebhook webhook, String end, Supplier<OutboundCall> call) {
        int attempt = webhook.retry().attempts();
        return new Effect<>(
                webhook.id() + "/" + attempt + end,
                call,
                result -> new ProviderCommand.NoteWebhook(webhook.id(), attempt, WebhookOutbox.isFinal(result)));
    }

    private Announcement news(PendingWebhook webhook) {
        String event = webhook.event().equals(WebhookEvents.REFUND_SUCCEEDED)
                ? WebhookEvents.PAYMENT_REFUNDED
                : webhook.event();
        return new Announcement(webhook.tenant(), "payments-" + webhook.id(), event, document(webhook));
    }

    private Document document(PendingWebhook webhook) {
        if (webhook.event().startsWith("payout.")) {
            Payout.Id id = new Payout.Id(webhook.tenant(), webhook.subject());
            return committed.payouts.get(id).shown(committed);
        }
        if (webhook.event().startsWith("reconciliation.")) {
            Reconciliation.Id id = new Reconciliation.Id(webhook.tenant(), webhook.subject());
            return committed.reconciliations.all.get(id).shown();
        }
        if (webhook.event().startsWith("dispute.")) {
            return committed
                    .disputes
                    .get(new Dispute.Id(webhook.tenant(), webhook.subject()))
                    .shown(committed);
        }
        return webhook.event().startsWith("refund.") ? refund(webhook) : shown(payment(webhook), webhook);
    }

    /** A successful refund is announced as its payment, with the refund in it. */
    private Document refund(PendingWebhook webhook) {
        Refund refund = committed.refunds.get(new Refund.Id(webhook.tenant(), webhook.subject()));
        Refund.Shown shown = refund.shown(committed);
        if (webhook.event().equals(WebhookEvents.REFUND_FAILED)) {
            return shown;
        }
        Document payment = shown(committed.payment(refund.payment()), webhook);
        return out -> {
            payment.write(out);
            out.text("refund_id", refund.id().refundId());
            out.text("order_id", shown.orderId());
            out.object("refund", shown);
        };
    }

    private Document shown(Payment payment, PendingWebhook webhook) {
        Payment.Shown shown = committed.shown(payment, webhook.id().toString());
        return JsonText.of(shown).length() > NEWS_CHARS_MAX ? shown.summary() : shown;
    }

    private Payment payment(PendingWebhook webhook) {
        return committed.payment(new Payment.Id(webhook.tenant(), webhook.subject()));
    }

    /** A webhook of the sandbox. Its signature covers the time, a dot and the body. */
    private HttpCall notice(PendingWebhook webhook) {
        Payment payment = payment(webhook);
        String body = JsonText.of(out -> {
            out.text("id", "evt_" + webhook.id());
            out.text("type", webhook.event());
            out.object("data", data -> {
                data.number("tenant", webhook.tenant());
                data.text("payment_id", webhook.subject());
                data.text("amount", payment.money().format(payment.amount()));
                data.text("currency", payment.money().code());
            });
        });
        long time = deadlines.clocks().systemNanos() / SECOND;
        String signature = ProviderCommand.TakeNotice.sign(payment.checkout().secret(), time + "." + body);
        return new HttpCall(
                "POST",
                settings.webhooks(),
                Map.of("Content-Type", "application/json", SIGNATURE, "t=" + time + ",v1=" + signature),
                body,
                HttpCall.OF_SETTINGS);
    }
}
