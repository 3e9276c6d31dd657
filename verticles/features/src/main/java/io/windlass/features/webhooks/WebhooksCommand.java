package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands of webhooks. Numbers 0x0A01 to 0x0A7F, never reused. */
sealed interface WebhooksCommand extends RecordCommand<Webhooks> {
    /**
     * Creates a webhook or replaces its subscription.
     *
     * @param secret the secret for a new webhook; an existing one keeps its own
     */
    @Message(value = 0x0A01, format = 2)
    record PutWebhook(Webhook.Id webhook, Webhook.Wish wish, String secret)
            implements WebhooksCommand {
        @Override
        public boolean isOpening() {
            return true;
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            Optional<Webhook> before = state.webhooks.find(webhook);
            if (before.isPresent() && before.get().wish().equals(wish)) {
                return Outcome.answered(Answer.done(before.get().shown()));
            }
            return before.isEmpty()
                            && state.book(webhook.tenant()).webhookIds().size()
                                    >= Webhook.Book.COUNT_MAX
                    ? Outcome.refused(WebhooksRejection.TOO_MANY_WEBHOOKS)
                    : Outcome.logged(new WebhooksEvent.WebhookPut(this, before.isEmpty()));
        }
    }

    /** Removes a webhook. */
    @Message(value = 0x0A02, format = 2)
    record RemoveWebhook(Webhook.Id webhook) implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            return state.webhooks.contains(webhook)
                    ? Outcome.logged(new WebhooksEvent.WebhookRemoved(this))
                    : Outcome.refused(WebhooksRejection.WEBHOOK_NOT_FOUND);
        }
    }

    /** Publishes an event to the subscribed webhooks. */
    @Message(value = 0x0A03, format = 2)
    record Announce(
            @Tenant int tenant,
            @Property(
                            value = "The message id; a duplicate is not delivered again.",
                            example = "shop-17",
                            code = "invalid-id")
                    CommandId messageId,
            @Property(
                            value = "The name of the event.",
                            example = "payment.succeeded",
                            max = 100,
                            pattern = "^[a-z0-9_]+([.][a-z0-9_]+)*$")
                    String event,
            @Property(
                            value = "The payload.",
                            example = "{}",
                            max = DataType.CHARS_MAX,
                            type = DataType.class)
                    String data)
            implements WebhooksCommand, OnceCommand<Webhooks> {
        @Override
        public CommandId id() {
            return messageId;
        }

        @Override
        public DecidedIds decidedIds(Webhooks state) {
            return state.ids;
        }

        @Override
        public Rejection idTaken() {
            return WebhooksRejection.MESSAGE_EXISTS_DIFFERENT;
        }

        @Override
        public Outcome<Webhooks> decideFirst(Webhooks state, Moment moment) {
            int count = state.wanting(tenant, event).size();
            return Outcome.logged(new WebhooksEvent.Announced(this, count));
        }
    }

    /** Records the result of an attempt. Sent by the node, perhaps more than once. */
    @Message(value = 0x0A04, format = 2)
    record NoteAttempt(Delivery.Id delivery, int attempt, boolean isDone, String result)
            implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            boolean isNews =
                    state.deliveries
                            .find(delivery)
                            .filter(one -> one.isPending() && one.retry().attempts() == attempt)
                            .isPresent();
            return isNews
                    ? Outcome.logged(new WebhooksEvent.Attempted(this))
                    : Outcome.answered(Answer.done(out -> {}));
        }
    }

    /** Sends a message again, whatever its status. */
    @Message(value = 0x0A05, format = 2)
    record Resend(Delivery.Id delivery) implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            if (!state.webhooks.contains(delivery.webhook())) {
                return Outcome.refused(WebhooksRejection.WEBHOOK_NOT_FOUND);
            }
            Optional<Delivery> found =
                    state.deliveries.find(delivery).filter(one -> state.webhookOf(one).isPresent());
            if (found.isEmpty()) {
                return Outcome.refused(WebhooksRejection.DELIVERY_NOT_FOUND);
            }
            return Outcome.logged(new WebhooksEvent.Resent(this));
        }
    }

    /** Deletes an old or orphaned delivery. Sent by the node. */
    @Message(value = 0x0A06, format = 2)
    record ForgetDelivery(Delivery.Id delivery) implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            return state.deliveries.contains(delivery)
                    ? Outcome.logged(new WebhooksEvent.DeliveryForgotten(this))
                    : Outcome.answered(Answer.done(out -> {}));
        }
    }
}
