package io.windlass.features.webhooks;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.feature.Effect;

/** Makes the request of a delivery, and the command that records its result. */
final class DeliveryAttempts {
    private DeliveryAttempts() {}

    static Effect<Webhooks> send(Webhooks committed, Delivery delivery, Webhook webhook, long nowNanos) {
        int attempt = delivery.retry().attempts();
        return new Effect<>(
                delivery.webhook() + "/" + delivery.id().deliveryId() + "/" + attempt,
                () -> webhook.request(delivery, committed.standing(webhook.id()), committed.sealing, nowNanos),
                result -> note(
                        new WebhooksCommand.NoteAttempt(delivery.id(), attempt, result.isSuccess(), words(result)),
                        result));
    }

    private static WebhooksCommand note(WebhooksCommand.NoteAttempt attempt, CallResult result) {
        boolean isRefused = result.isGone() || (!result.isSuccess() && result.retryAfterSeconds() > 0);
        return isRefused
                ? new WebhooksCommand.NoteRefusal(attempt, result.isGone(), result.retryAfterSeconds())
                : attempt;
    }

    private static String words(CallResult result) {
        String words = result.words();
        return words.substring(0, Math.min(words.length(), Delivery.RESULT_CHARS_MAX));
    }
}
