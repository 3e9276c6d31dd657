package io.windlass.features.webhooks;

import io.windlass.base.wire.Timestamps;
import io.windlass.base.wire.Urls;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.webhook.StandardWebhooks;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A URL subscribed to events.
 *
 * @param number identifies the webhook in its deliveries
 * @param secret the signing key
 */
record Webhook(Id id, Wish wish, long number, String secret) {
    static final RecordTable<Id, Webhook> ROWS = RecordTable.of("webhooks", Id.class, Webhook.class);

    static final int CONCURRENCY_DEFAULT = 200;

    /** The fields that are sealed. */
    static final String URL = "webhook url";

    private static final String SECRET = "webhook secret";

    /** The setting {@code max_concurrency}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @Property(
            value = "The most requests in flight: " + CONCURRENCY_DEFAULT
                    + " until it is set. A PUT without it keeps it.",
            example = "16",
            min = 1,
            max = Subscription.WINDOW,
            omitted = true)
    @interface Concurrency {}

    /** Identifies a webhook. */
    record Id(
            @Tenant int tenant,

            @Property(value = "The webhook.", example = "w1", code = "invalid-id")
            String webhookId) {
        /** Draws a signing secret, in the form in which it is stored. */
        String newSecret(Entropy entropy, Sealing sealing) {
            return sealing.seal(tenant, SECRET, StandardWebhooks.secret(entropy));
        }

        /** A new secret for its one answer. That must not fail, since the event is logged. */
        String shown(String stored, Sealing sealing) {
            return sealing.tryOpen(tenant, SECRET, stored).orElse(stored);
        }
    }

    /** The subscription: a URL and event patterns. */
    record Wish(
            @Property(
                    value = "The endpoint URL; answers mask the password of" + " user:password@.",
                    example = "https://shop.example/hooks",
                    max = 500,
                    pattern = "^https?://" + Urls.HOST_AND_PATH + "|" + Urls.WITH_LOGIN)
            String url,

            @Property(
                    value = "The subscribed event types, as the manual lists them;"
                            + " payment.* matches all with that prefix.",
                    example = "payment.succeeded",
                    max = 50)
            List<String> events) {

        Wish masked() {
            return new Wish(Urls.masked(url), events);
        }

        boolean wants(String event) {
            return events.stream().anyMatch(one -> isMatch(one, event));
        }

        static boolean isMatch(String wanted, String event) {
            return wanted.endsWith("*")
                    ? event.startsWith(wanted.substring(0, wanted.length() - 1))
                    : event.equals(wanted);
        }
    }

    /**
     * A webhook as its owner sees it.
     *
     * @param secret present only in the response that creates the webhook
     */
    record Shown(
            Id id,
            Wish wish,
            @Concurrency Optional<Integer> maxConcurrency,

            @Property(
                    value = "The signing secret: whsec_ and base64. It is returned"
                            + " only when the webhook is created.",
                    example = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
                    omitted = true)
            Optional<String> secret,

            @Property(value = "The event types that look misspelt.", example = "did you mean hold.placed?")
            List<String> warnings)
            implements RecordDocument {}

    Shown shown(Webhooks state, boolean hasSecret, Optional<Integer> maxConcurrency) {
        return new Shown(
                id,
                wish.masked(),
                maxConcurrency,
                hasSecret ? Optional.of(id.shown(secret, state.sealing)) : Optional.empty(),
                state.own.warnings(wish));
    }

    /** The names of a tenant's webhooks, in the order in which they were added. */
    record Book(int tenant, List<String> webhookIds) {
        /** The maximum number of webhooks per tenant. */
        static final int COUNT_MAX = 100;

        static final RecordTable<Integer, Book> ROWS = RecordTable.of("webhook-books", Integer.class, Book.class);

        Book with(String webhookId) {
            List<String> more = new ArrayList<>(webhookIds);
            more.add(webhookId);
            return new Book(tenant, List.copyOf(more));
        }

        Book without(String webhookId) {
            return new Book(
                    tenant,
                    webhookIds.stream().filter(one -> !one.equals(webhookId)).toList());
        }
    }

    /** The signed request that makes an attempt at this time. */
    HttpCall request(Delivery delivery, Standing standing, Sealing sealing, long nowNanos) {
        Delivery.News news = delivery.news();
        String body = "{\"type\":"
                + JsonText.quoted(news.event())
                + ",\"timestamp\":\""
                + Timestamps.format(news.timeNanos())
                + "\",\"data\":"
                + news.data()
                + "}";
        // One secret of an overlap suffices. If none opens, the error names the key of the current one.
        List<String> secrets = standing.secrets(secret, nowNanos).stream()
                .flatMap(stored -> sealing.tryOpen(id.tenant(), SECRET, stored).stream())
                .toList();
        return StandardWebhooks.post(
                id.tenant(),
                sealing.openPassword(id.tenant(), URL, wish.url()),
                secrets.isEmpty() ? List.of(sealing.open(id.tenant(), SECRET, secret)) : secrets,
                delivery.messageId(),
                nowNanos / 1_000_000_000,
                body);
    }
}
