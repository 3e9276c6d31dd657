package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The commands of webhooks. Numbers 0x0A01 to 0x0A7F, never reused. */
sealed interface WebhooksCommand extends RecordCommand<Webhooks> {
    /** Only webhooks and their deliveries stay in memory. An announcement waits in the log. */
    @Override
    default Growth growth(Webhooks state) {
        return Growth.NONE;
    }

    /**
     * Creates a webhook or replaces its subscription.
     *
     * @param secret the secret for a new webhook; an existing one keeps its own
     */
    @Message(value = 0x0A01, format = 2)
    record PutWebhook(Webhook.Id webhook, Webhook.Wish wish, String secret)
            implements WebhooksCommand, Edit<Webhooks>, AddsRows {
        @Override
        public Growth growth(Webhooks state) {
            return state.webhooks.contains(webhook) ? Growth.CHANGE : Growth.NEW_ITEM;
        }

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
                return Outcome.answered(Answer.done(
                        before.get().shown(state, false, state.standing(webhook).maxConcurrency())));
            }
            if (before.isPresent()) {
                // The answer comes from the event, which therefore repeats the limit that it keeps.
                Optional<Integer> kept = state.standing(webhook).maxConcurrency();
                return Outcome.logged(
                        kept.isPresent()
                                ? new WebhooksEvent.LimitedWebhookPut(new PutLimitedWebhook(this, kept.get()), false)
                                : new WebhooksEvent.WebhookPut(this, false));
            }
            return state.book(webhook.tenant()).webhookIds().size() >= Webhook.Book.COUNT_MAX
                    ? Outcome.refused(WebhooksRejection.TOO_MANY_WEBHOOKS)
                    : Outcome.preferring(
                            new WebhooksEvent.WebhookAdded(this), new WebhooksEvent.WebhookPut(this, true));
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
            return isNews
                    ? Outcome.preferring(
                            new WebhooksEvent.DeliveryAttempted(new NoteRefusal(this, false, 0)),
                            new WebhooksEvent.Attempted(this))
                    : Outcome.answered(Answer.done());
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
                    ? Outcome.preferring(
                            new WebhooksEvent.DeliveryAttempted(this), new WebhooksEvent.AttemptRefused(this))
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

    /**
     * Moves a cursor in one partition, and makes deliveries of the events that it passes. Sent by that partition's
     * leader, perhaps more than once.
     *
     * @param number that of the webhook, since a new one may have its name
     * @param version that of the cursor when it was read
     * @param from its place then; empty if it had none in this partition
     * @param expired the events on the way that retention has deleted
     */
    @Message(value = 0x0A0C, format = 4)
    record MoveCursor(
            Webhook.Id webhook,
            long number,
            long version,
            int partitions,
            Optional<Place> from,
            Place to,
            Moment end,
            long expired,
            List<LogMessage> messages)
            implements WebhooksCommand {
        @Override
        public Growth growth(Webhooks state) {
            return messages.isEmpty() ? Growth.NONE : Growth.CHANGE;
        }

        @Override
        public long touch(Webhooks state) {
            return messages.stream()
                    .mapToLong(one -> one.copy(webhook.tenant()).touch(state))
                    .sum();
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            Cursor cursor = state.cursor(webhook);
            if (state.webhooks
                            .find(webhook)
                            .filter(one -> one.number() == number)
                            .isEmpty()
                    || cursor.version() != version
                    || Lineage.generation(to.partition()) != Lineage.generation(moment.partition())
                    || !cursor.place(to.partition()).equals(from)) {
                return Outcome.answered(Answer.done());
            }
            List<LogMessage> fresh = messages.stream()
                    .filter(one -> !cursor.isAdopted() || announcedAt(one, state, moment) > version)
                    .toList();
            return Outcome.logged(new WebhooksEvent.CursorMoved(
                    new MoveCursor(webhook, number, version, partitions, from, to, end, expired, fresh)));
        }

        /** The sequence of a message's announcement; the greatest possible if it has none. */
        private long announcedAt(LogMessage message, Webhooks state, Moment moment) {
            if (!state.own.isDerived(message.event())) {
                return message.before().sequence() + 1;
            }
            return message.copy(webhook.tenant()).decide(state, moment) instanceof Outcome.Recalled<Webhooks> first
                    ? first.sequence()
                    : Long.MAX_VALUE;
        }
    }

    /** Moves a cursor back in each partition where it has passed the given place. */
    @Message(value = 0x0A10, format = 4)
    record RewindCursor(Webhook.Id webhook, List<Place> places) implements WebhooksCommand {
        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            if (!state.webhooks.contains(webhook)) {
                return Outcome.refused(WebhooksRejection.WEBHOOK_NOT_FOUND);
            }
            return state.cursor(webhook).hasStarted()
                    ? Outcome.logged(new WebhooksEvent.CursorRewound(this))
                    : Outcome.answered(FormatFeature.TOO_NEW);
        }
    }

    /** Deletes the counters of removed webhooks. Sent by the node. */
    @Message(value = 0x0A14, format = 5)
    record ForgetWebhooks(List<Webhook.Id> webhooks) implements WebhooksCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            return webhooks.stream().allMatch(state::isForgettable)
                    ? Outcome.logged(new WebhooksEvent.WebhooksForgotten(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /** A {@link PutWebhook} that also sets the most requests in flight. */
    @Message(value = 0x0A18, format = 5)
    record PutLimitedWebhook(PutWebhook put, int maxConcurrency) implements WebhooksCommand, Edit<Webhooks>, AddsRows {
        @Override
        public Growth growth(Webhooks state) {
            return put.growth(state);
        }

        @Override
        public Optional<Document> edited(Webhooks state) {
            return put.edited(state);
        }

        @Override
        public Outcome<Webhooks> decide(Webhooks state, Moment moment) {
            Outcome<Webhooks> plain = put.decide(state, moment);
            boolean isNew = !state.webhooks.contains(put.webhook());
            boolean keepsLimit = state.standing(put.webhook()).maxConcurrency().equals(Optional.of(maxConcurrency));
            return plain instanceof Outcome.Answered<Webhooks> && (isNew || keepsLimit)
                    ? plain
                    : Outcome.logged(new WebhooksEvent.LimitedWebhookPut(this, isNew));
        }
    }
}
