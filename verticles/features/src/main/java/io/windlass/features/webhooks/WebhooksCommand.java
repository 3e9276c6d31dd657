package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.Set;

/** The commands of webhooks. Numbers 0x0A01 to 0x0A7F, never reused. */
sealed interface WebhooksCommand extends RecordCommand<Webhooks> {
    /**
     * Creates a webhook or replaces its subscription.
     *
     * @param secret the secret for a new webhook; an existing one keeps its own
     */
    @Message(value = 0x0A01, format = 2)
    record PutWebhook(Webhook.Id webhook, Webhook.Wish wish, String secret)
            implements WebhooksCommand, Edit<Webhooks>, AddsRows {
        @Override
        public Optional<Document> edited(Webhooks state) {
            return WebhooksQuestion.Entry.find(webhook, state);
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            Optional<Webhook> before = state.webhooks.find(webhook);
            if (before.isPresent()
                    && before.get().wish().equals(wish)
                    && !state.standing(webhook).isDisabled()) {
                return Outcome.answered(Answer.done(before.get().shown()));
            }
            return before.isEmpty() && state.book(webhook.tenant()).webhookIds().size() >= Webhook.Book.COUNT_MAX
                    ? Outcome.refused(WebhooksRejection.TOO_MANY_WEBHOOKS)
                    : Outcome.logged(new WebhooksEvent.WebhookPut(this, before.isEmpty()));
        }
    }

    /** Removes a webhook. */
    @Message(value = 0x0A02, format = 2)
    record RemoveWebhook(Webhook.Id webhook) implements WebhooksCommand, Edit<Webhooks> {
        @Override
        public Optional<Document> edited(Webhooks state) {
            return WebhooksQuestion.Entry.find(webhook, state);
        }

        @Override
        public boolean isFreeing() {
            return true;
        }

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
                    example = "shop.opened",
                    max = 100,
                    pattern = "^[a-z0-9_]+([.][a-z0-9_]+)*$")
            String event,

            @Property(value = "The payload.", example = "{}", max = DataType.CHARS_MAX, type = DataType.class)
            String data)
            implements WebhooksCommand, OnceCommand<Webhooks> {
        /**
         * Receivers trust the node's own events, so only the node sends the {@code reserved} names.
         */
        Read<Command<Webhooks>> by(Principal sender, Set<String> reserved) {
            return reserved.contains(event) && sender.kind() != Principal.Kind.NODE
                    ? Read.bad(
                            Malformed.FORBIDDEN,
                            "event",
                            event + " is an event of the node itself: choose another name")
                    : Read.good(this);
        }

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
            return Outcome.preferring(
                    new WebhooksEvent.MessageAnnounced(this, count), new WebhooksEvent.Announced(this, count));
        }
    }

    /** Records the result of an attempt. Sent by the node, perhaps more than once. */
    @Message(value = 0x0A04, format = 2)
    record NoteAttempt(Delivery.Id delivery, int attempt, boolean isDone, String result) implements WebhooksCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            boolean isNews = state.deliveries
                    .find(delivery)
                    .filter(one -> one.isPending() && one.retry().attempts() == attempt)
                    .isPresent();
            return isNews ? Outcome.logged(new WebhooksEvent.Attempted(this)) : Outcome.answered(Answer.done());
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
            Optional<Delivery> found = state.deliveries
                    .find(delivery)
                    .filter(one -> state.webhookOf(one).isPresent());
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
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            return state.deliveries.contains(delivery)
                    ? Outcome.logged(new WebhooksEvent.DeliveryForgotten(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /**
     * Records a failed attempt whose answer was 410, or had {@code Retry-After}. Sent by the node.
     *
     * @param pauseSeconds the least time until the next attempt
     */
    @Message(value = 0x0A07, format = 3)
    record NoteRefusal(NoteAttempt attempt, boolean isGone, long pauseSeconds) implements WebhooksCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            Outcome<Webhooks> plain = attempt.decide(state, moment);
            return plain instanceof Outcome.Logged<Webhooks>
                    ? Outcome.logged(new WebhooksEvent.AttemptRefused(this))
                    : plain;
        }
    }

    /**
     * Replaces the secret of a webhook.
     *
     * @param overlapSeconds the time for which the old secret signs too
     */
    @Message(value = 0x0A08, format = 3)
    record RotateSecret(Webhook.Id webhook, String secret, int overlapSeconds) implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            return state.webhooks.contains(webhook)
                    ? Outcome.logged(new WebhooksEvent.SecretRotated(this))
                    : Outcome.refused(WebhooksRejection.WEBHOOK_NOT_FOUND);
        }
    }
}
