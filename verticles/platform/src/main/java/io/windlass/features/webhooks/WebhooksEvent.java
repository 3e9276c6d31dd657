package io.windlass.features.webhooks;

import io.windlass.base.retry.Backoff;
import io.windlass.features.webhooks.Delivery.Status;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The events of webhooks. Numbers 0x0A81 to 0x0AFF, never reused. */
sealed interface WebhooksEvent extends RecordEvent<Webhooks> {
    /** Format 3 retries for three days, backing off from 5 seconds to four hours. */
    Retry.Plan PLAN = new Retry.Plan(new Backoff(5_000, 14_400_000), 1_000, 3 * 86_400_000_000_000L);

    /**
     * A webhook was stored.
     *
     * @param isNew whether it was created rather than updated
     */
    @Message(value = 0x0A81, format = 2)
    record WebhookPut(WebhooksCommand.PutWebhook cause, boolean isNew) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Webhook before =
                    isNew ? made(moment) : state.webhooks.find(cause.webhook()).orElseThrow();
            state.webhooks.put(new Webhook(before.id(), cause.wish(), before.number(), before.secret()));
            if (isNew) {
                Webhook.Id id = cause.webhook();
                state.books.put(state.book(id.tenant()).with(id.webhookId()));
            }
            state.standings.find(cause.webhook()).ifPresent(standing -> state.standings.put(standing.with(false)));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return answer(state, moment, Optional.empty());
        }

        private Answer answer(Webhooks state, Moment moment, Optional<Integer> maxConcurrency) {
            Webhook.Shown shown = made(moment).shown(state, isNew, maxConcurrency);
            return isNew ? Answer.created(shown) : Answer.done(shown);
        }

        private Webhook made(Moment moment) {
            return new Webhook(cause.webhook(), cause.wish(), moment.sequence(), cause.secret());
        }
    }

    /** A webhook was removed. The node then deletes its deliveries. */
    @Message(value = 0x0A82, format = 2)
    record WebhookRemoved(WebhooksCommand.RemoveWebhook cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Webhook.Id id = cause.webhook();
            state.webhooks.remove(id);
            state.cursors.removeIfPresent(id);
            state.tallies.removeIfPresent(id);
            if (state.standings.contains(id)) {
                state.standings.remove(id);
            }
            state.books.put(state.book(id.tenant()).without(id.webhookId()));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return Answer.done(new Removed(cause.webhook(), true));
        }
    }

    /** The response to a removal. */
    record Removed(
            Webhook.Id webhook, @Property("Always true.") boolean removed) implements RecordDocument {}

    /** {@link MessageAnnounced} in format 2, where the sequence is the number of the message. */
    @Message(value = 0x0A83, format = 2)
    record Announced(WebhooksCommand.Announce cause, int count) implements WebhooksEvent {
        @Override
        public List<BusinessEvent> businessEvents(Webhooks state, Moment moment) {
            return state.own.facts(cause);
        }

        @Override
        public void evolve(Webhooks state, Moment moment) {
            state.announce(cause, moment.sequence(), moment);
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return Answer.done(new Receipt(cause.messageId().words(), count));
        }
    }

    /**
     * An event was announced. The number of its
     * message grows with the time, because a restored backup uses sequences a second time.
     */
    @Message(value = 0x0A87, format = 3)
    record MessageAnnounced(WebhooksCommand.Announce cause, int count) implements WebhooksEvent {
        @Override
        public List<BusinessEvent> businessEvents(Webhooks state, Moment moment) {
            return state.own.facts(cause);
        }

        @Override
        public void evolve(Webhooks state, Moment moment) {
            state.announce(cause, moment.timeNanos() + moment.sequence(), moment);
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return new Announced(cause, count).answer(state, moment);
        }
    }

    /** The response to an announcement. */
    record Receipt(
            @Property(value = "The message.", example = "shop-17")
            String messageId,

            @Property(value = "The number of subscribed webhooks.", example = "1")
            int webhooks)
            implements RecordDocument {}

    /** A delivery attempt succeeded or failed. */
    @Message(value = 0x0A84, format = 2)
    record Attempted(WebhooksCommand.NoteAttempt cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Delivery before = state.deliveries.find(cause.delivery()).orElseThrow();
            Retry next = cause.isDone() ? before.retry().done() : before.retry().again(moment.timeNanos(), PLAN);
            Status unsuccessful = next.isOver() ? Status.FAILED : Status.PENDING;
            state.put(before.with(cause.isDone() ? Status.DELIVERED : unsuccessful, cause.result(), next));
        }
    }

    /** A webhook has asked for a pause, or has said that it is gone, which disables it. */
    @Message(value = 0x0A88, format = 3)
    record AttemptRefused(WebhooksCommand.NoteRefusal cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Delivery before = state.deliveries.find(cause.attempt().delivery()).orElseThrow();
            long now = moment.timeNanos();
            Retry next = cause.isGone()
                    ? before.retry().done()
                    : before.retry()
                            .again(now, PLAN)
                            .notBefore(now
                                    + Duration.ofSeconds(cause.pauseSeconds()).toNanos());
            state.put(before.with(
                    next.isOver() ? Status.FAILED : Status.PENDING,
                    cause.attempt().result(),
                    next));
            if (cause.isGone() && state.webhookOf(before).isPresent()) {
                state.standings.put(state.standing(before.id().webhook()).with(true));
            }
        }
    }

    /** A webhook got a new secret. */
    @Message(value = 0x0A89, format = 3)
    record SecretRotated(WebhooksCommand.RotateSecret cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Webhook before = state.webhooks.find(cause.webhook()).orElseThrow();
            state.webhooks.put(new Webhook(before.id(), before.wish(), before.number(), cause.secret()));
            state.standings.put(state.standing(before.id()).rotated(before.secret(), until(moment)));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return Answer.done(
                    new Rotation(cause.webhook(), cause.webhook().shown(cause.secret(), state.sealing), until(moment)));
        }

        private long until(Moment moment) {
            return moment.timeNanos()
                    + Duration.ofSeconds(cause.overlapSeconds()).toNanos();
        }
    }

    /** The response to a rotation. */
    record Rotation(
            Webhook.Id webhook,

            @Property(value = "The new secret, shown only here.", example = "whsec_c2VjcmV0")
            String secret,

            @Property(value = "The time until which the old secret signs too.", example = "2027-01-02T09:00:00Z")
            long oldSecretExpiresAtNanos)
            implements RecordDocument {}

    /** A message is to be sent again. */
    @Message(value = 0x0A85, format = 2)
    record Resent(WebhooksCommand.Resend cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Delivery before = state.deliveries.find(cause.delivery()).orElseThrow();
            // An attempt that may be under way is counted and abandoned: its result must not end
            // the
            // delivery, or the message would not be sent again.
            boolean isUnderWay = before.isPending() && before.retry().nextNanos() <= moment.timeNanos();
            int attempts = before.retry().attempts() + (isUnderWay ? 1 : 0);
            Retry now = new Retry(attempts, moment.timeNanos(), moment.timeNanos());
            state.put(before.with(Status.PENDING, before.result(), now));
            Webhook.Id id = before.id().webhook();
            if (state.cursor(id).hasStarted()) {
                state.standings.put(state.standing(id).with(false));
            }
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return Answer.done(new Again(cause.delivery(), Status.PENDING));
        }
    }

    /** An old or orphaned delivery was deleted. */
    @Message(value = 0x0A86, format = 2)
    record DeliveryForgotten(WebhooksCommand.ForgetDelivery cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            state.remove(state.deliveries.find(cause.delivery()).orElseThrow());
        }
    }

    /** The response to a resend. */
    record Again(
            Delivery.Id delivery, @Property("Its state.") Status status) implements RecordDocument {}

    /** Counts none: clients choose the names of announcements, so they cannot be labels. */
    @Override
    default void countBusinessEvents(Webhooks state, Moment moment, Consumer<String> counter) {}

    /** A webhook was created with a cursor. The other partitions find their places by the time of this event. */
    @Message(value = 0x0A8C, format = 4)
    record WebhookAdded(WebhooksCommand.PutWebhook cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            new WebhookPut(cause, true).evolve(state, moment);
            state.cursors.put(state.cursor(cause.webhook())
                    .at(new Place(moment.partition(), moment.sequence(), 0))
                    .started(moment, false));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return new WebhookPut(cause, true).answer(state, moment);
        }
    }

    /** A cursor has moved. That of a webhook of format 3 starts once it has a place in every partition. */
    @Message(value = 0x0A90, format = 4)
    record CursorMoved(WebhooksCommand.MoveCursor cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Cursor cursor = state.cursor(cause.webhook()).after(cause);
            boolean starts = !cursor.hasStarted() && cursor.places().size() == cause.partitions();
            state.cursors.put(starts ? cursor.started(moment, true) : cursor);
            Webhook webhook = state.webhooks.find(cause.webhook()).orElseThrow();
            for (LogMessage one : cause.messages()) {
                state.add(
                        webhook,
                        new Delivery.News(0, one.timeNanos(), one.event(), one.data()),
                        Optional.of(one.before()),
                        moment);
            }
        }
    }

    /** A cursor went back. */
    @Message(value = 0x0A94, format = 4)
    record CursorRewound(WebhooksCommand.RewindCursor cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            state.cursors.put(state.cursor(cause.webhook())
                    .backTo(Place.in(Lineage.generation(moment.partition()), cause.places()))
                    .started(moment, false));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return Answer.done(new Rewind.Rewound(cause.webhook(), Place.cut(cause.places())));
        }
    }

    /** An attempt has ended, with any result. */
    @Message(value = 0x0A98, format = 4)
    record DeliveryAttempted(WebhooksCommand.NoteRefusal cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            Delivery before = state.deliveries.find(cause.attempt().delivery()).orElseThrow();
            Tally tally = state.tally(before.id().webhook());
            Delivery after = before.after(
                    cause, tally.delivered(), state.line(tally.webhook()).waiting(), moment.timeNanos());
            state.put(after);
            if (state.webhookOf(before).isPresent()) {
                state.tallies.put(tally.after(after));
                if (cause.isGone()) {
                    state.standings.put(state.standing(tally.webhook()).with(true));
                }
            }
        }
    }

    /** The counters of removed webhooks were deleted. */
    @Message(value = 0x0A9C, format = 5)
    record WebhooksForgotten(WebhooksCommand.ForgetWebhooks cause) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            cause.webhooks().forEach(state::forget);
        }
    }

    /** A webhook was stored with the most requests that it may have in flight. */
    @Message(value = 0x0AA0, format = 5)
    record LimitedWebhookPut(WebhooksCommand.PutLimitedWebhook cause, boolean isNew) implements WebhooksEvent {
        @Override
        public void evolve(Webhooks state, Moment moment) {
            WebhooksEvent plain = isNew ? new WebhookAdded(cause.put()) : new WebhookPut(cause.put(), false);
            plain.evolve(state, moment);
            state.standings.put(state.standing(cause.put().webhook()).limitedTo(cause.maxConcurrency()));
        }

        @Override
        public Answer answer(Webhooks state, Moment moment) {
            return new WebhookPut(cause.put(), isNew).answer(state, moment, Optional.of(cause.maxConcurrency()));
        }
    }
}
