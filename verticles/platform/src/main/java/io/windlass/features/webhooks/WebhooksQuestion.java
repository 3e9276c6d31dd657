package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Questions to committed rows. */
sealed interface WebhooksQuestion extends Question<Webhooks> {
    /** Asks for a webhook. */
    record ShowWebhook(Webhook.Id webhook) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            return Finding.found(Entry.find(webhook, committed), WebhooksRejection.WEBHOOK_NOT_FOUND);
        }
    }

    /** Asks for a page of webhooks. Their numbers rise in the order of the book. */
    record ListWebhooks(
            @Tenant int tenant,
            @Pages.Limit int limit,
            @Pages.NumberCursor Optional<String> cursor) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            long last = cursor.map(Long::parseLong).orElse(0L);
            List<Webhook> rest = committed.book(tenant).webhookIds().stream()
                    .map(id -> new Webhook.Id(tenant, id))
                    .map(id -> committed.webhooks.find(id).orElseThrow())
                    .filter(one -> one.number() > last)
                    .toList();
            List<Entry> page = rest.stream()
                    .limit(limit)
                    .map(one -> Entry.of(one, committed))
                    .toList();
            Optional<String> next = Pages.next(rest, limit, one -> Long.toString(one.number()));
            return new Finding.Found<>(Answer.done(new All(page, next)));
        }
    }

    /** A webhook without its secret. */
    record Entry(
            @Property(value = "The webhook.", example = "w1")
            String webhookId,

            Webhook.Wish wish,
            @Webhook.Concurrency Optional<Integer> maxConcurrency,

            @Property("Whether it has answered 410; a PUT enables it again.")
            boolean disabled)
            implements RecordDocument {
        static Optional<Document> find(Webhook.Id id, Webhooks state) {
            return state.webhooks.find(id).map(one -> of(one, state));
        }

        static Entry of(Webhook webhook, Webhooks state) {
            return new Entry(
                    webhook.id().webhookId(),
                    webhook.wish().masked(),
                    state.standing(webhook.id()).maxConcurrency(),
                    state.standing(webhook.id()).isDisabled());
        }
    }

    /** The answer to {@link ListWebhooks}. */
    record All(
            @Property("In the order in which they were added.")
            List<Entry> webhooks,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** Asks for the newest deliveries of a webhook. */
    record ListDeliveries(
            Webhook.Id webhook,

            @Pages.Limit int limit,

            @Pages.NumberCursor Optional<String> cursor) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            long before = cursor.map(Long::parseLong).orElse(Long.MAX_VALUE);
            return Finding.found(
                    committed
                            .webhooks
                            .find(webhook)
                            .map(one -> page(committed.index.newest(one.number(), before, limit + 1))),
                    WebhooksRejection.WEBHOOK_NOT_FOUND);
        }

        private Newest page(List<Delivery> found) {
            return new Newest(
                    found.stream().limit(limit).map(Delivery::shown).toList(),
                    Pages.next(found, limit, one -> Long.toString(one.id().deliveryId())));
        }
    }

    /** The answer to {@link ListDeliveries}. */
    record Newest(
            @Property("The newest first.") List<Delivery.Shown> deliveries,
            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    /** Asks how far a webhook is. The newest event of a quiet log is long before {@code askedAtNanos}. */
    record ShowProgress(Webhook.Id webhook, long askedAtNanos) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            return Finding.found(
                    committed.webhooks.find(webhook).map(one -> progress(one, committed, now)),
                    WebhooksRejection.WEBHOOK_NOT_FOUND);
        }

        private Progress progress(Webhook found, Webhooks state, Moment now) {
            long nowNanos = Math.max(askedAtNanos, now.timeNanos());
            var pending = state.index.pending(found.number());
            Cursor cursor = state.cursor(webhook)
                    .backTo(Place.in(
                            Lineage.generation(now.partition()),
                            pending.stream()
                                    .flatMap(one -> one.before().stream())
                                    .toList()));
            long lagNanos = nowNanos - state.index.oldestNanos(found.number()).orElse(nowNanos);
            Tally tally = state.tally(webhook);
            return new Progress(
                    webhook,
                    Place.cut(cursor.places()),
                    Duration.ofNanos(Math.max(0, lagNanos)).toSeconds(),
                    pending.size(),
                    tally.delivered(),
                    tally.failed(),
                    tally.failures(),
                    Optional.of(tally.lastError()).filter(error -> !error.isEmpty()),
                    cursor.expired(),
                    state.own.warnings(found.wish()));
        }
    }

    /** The answer to {@link ShowProgress}. */
    record Progress(
            Webhook.Id webhook,

            @Property(
                    value = "The cut up to which no event is outstanding.",
                    example = "1:18",
                    max = Place.CUT_CHARS_MAX)
            String position,

            @Property(value = "The age of the oldest pending event.", example = "0")
            long lagSeconds,

            @Property(value = "The pending deliveries; more events may wait in the log.", example = "0")
            int pending,

            @Property(value = "The messages that the receiver has accepted.", example = "7")
            long delivered,

            @Property(value = "The messages that it kept refusing while it accepted others.", example = "0")
            long failed,

            @Property(value = "The failed attempts since the last success.", example = "0")
            long consecutiveFailures,

            @Property(value = "The result of the last failed attempt.", example = "status 500")
            Optional<String> lastError,

            @Property(value = "The log events that retention deleted before they were read.", example = "0")
            long expired,

            @Property(value = "The event types that look misspelt.", example = "did you mean hold.placed?")
            List<String> warnings)
            implements RecordDocument {}
}
