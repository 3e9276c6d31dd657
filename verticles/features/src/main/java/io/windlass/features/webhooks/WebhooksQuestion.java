package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Questions to committed rows. */
sealed interface WebhooksQuestion extends Question<Webhooks> {
    /** Asks for a webhook. */
    record ShowWebhook(Webhook.Id webhook) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            return Finding.found(
                    committed.webhooks.find(webhook).map(one -> Entry.of(one, committed)),
                    WebhooksRejection.WEBHOOK_NOT_FOUND);
        }
    }

    /** Asks for all webhooks. */
    record ListWebhooks(@Tenant int tenant) implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            return new Finding.Found<>(
                    Answer.done(
                            new All(
                                    committed.book(tenant).webhookIds().stream()
                                            .map(id -> new Webhook.Id(tenant, id))
                                            .map(id -> committed.webhooks.find(id).orElseThrow())
                                            .map(one -> Entry.of(one, committed))
                                            .toList())));
        }
    }

    /** A webhook without its secret. */
    record Entry(
            @Property(value = "The webhook.", example = "w1") String webhookId,
            Webhook.Wish wish,
            @Property("Whether it has answered 410; a PUT enables it again.") boolean disabled)
            implements RecordDocument {
        static Entry of(Webhook webhook, Webhooks state) {
            return new Entry(
                    webhook.id().webhookId(),
                    webhook.wish().masked(),
                    state.standing(webhook.id()).isDisabled());
        }
    }

    /** The answer to {@link ListWebhooks}. */
    record All(@Property("In the order in which they were added.") List<Entry> webhooks)
            implements RecordDocument {}

    /** Asks for the newest deliveries of a webhook. */
    record ListDeliveries(
            Webhook.Id webhook,
            @Property(
                            value = "The maximum number of deliveries.",
                            example = "100",
                            min = 1,
                            max = 1_000,
                            defaultValue = "100")
                    int limit)
            implements WebhooksQuestion {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now) {
            Optional<Webhook> found = committed.webhooks.find(webhook);
            return Finding.found(
                    found.map(
                            one ->
                                    new Newest(
                                            committed.index.newest(one.number(), limit).stream()
                                                    .map(Delivery::shown)
                                                    .toList())),
                    WebhooksRejection.WEBHOOK_NOT_FOUND);
        }
    }

    /** The answer to {@link ListDeliveries}. */
    record Newest(@Property("The newest first.") List<Delivery.Shown> deliveries)
            implements RecordDocument {}
}
