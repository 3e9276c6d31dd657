package io.windlass.features.webhooks;

import io.windlass.base.retry.Backoff;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The row that tracks the delivery of one message to one webhook.
 *
 * @param id the key of the row
 * @param webhook the number of the webhook
 * @param news the message
 * @param status the state of the delivery
 * @param result a description of the last attempt's result; empty before the first
 * @param retry the attempt count and schedule
 * @param before the place in the log just before its event; empty in format 3
 * @param chars the length of the payload, for the index, which sees no texts
 * @param deliveredBefore the {@link Tally#delivered} of its webhook at its last attempt
 * @param refusals the failed attempts that count against the message; see {@link #after}
 */
record Delivery(
        Id id,
        long webhook,
        News news,
        Status status,
        String result,
        Retry retry,
        @Since(4) Optional<Place> before,
        @Since(4) int chars,
        @Since(4) long deliveredBefore,
        @Since(4) int refusals) {
    /** With the pauses of {@link WebhooksEvent#PLAN}, so many refusals take three days. */
    static final int REFUSALS_MAX = 30;

    /** The results that a message itself can cause, unlike those of a receiver that is broken or away. */
    private static final Set<String> REJECTIONS = Set.of("status 400", "status 409", "status 413", "status 422");

    private static final Set<String> OVERLOADS = Set.of("status 429", "status 502", "status 503", "status 504");

    private static final Backoff WHILE_ABSENT = new Backoff(5_000, 600_000);

    static final RecordTable<Id, Delivery> ROWS = RecordTable.of("webhook-deliveries", Id.class, Delivery.class);

    /** The longest result that is kept. */
    static final int RESULT_CHARS_MAX = 80;

    /** Identifies a delivery. */
    record Id(
            @Tenant int tenant,

            @Property(value = "The webhook.", example = "w1", code = "invalid-id")
            String webhookId,

            @Property(value = "The delivery.", example = "1")
            long deliveryId) {
        Webhook.Id webhook() {
            return new Webhook.Id(tenant, webhookId);
        }
    }

    /**
     * The content of a message.
     *
     * @param message the number of a message of format 3, the same for all webhooks
     * @param timeNanos when it was announced
     * @param data a JSON object
     */
    record News(
            long message,
            long timeNanos,
            String event,
            @Property(value = "", max = DataType.CHARS_MAX) String data) {}

    /** The header {@code webhook-id}. It names the time too, since a restored node uses positions again. */
    String messageId() {
        return "msg_"
                + before.map(at ->
                                news.timeNanos() + "_" + at.partition() + "_" + (at.sequence() + 1) + "_" + at.rows())
                        .orElse(Long.toString(news.message()));
    }

    /** The state of a delivery. */
    enum Status implements StoredCode {
        /** Waiting for its first attempt or a retry. */
        @Code(1)
        PENDING,
        /** The webhook has answered with a status of 200 to 299. */
        @Code(2)
        DELIVERED,
        /** The retries are exhausted. */
        @Code(3)
        FAILED
    }

    /** A delivery as clients see it. */
    record Shown(
            @Property(value = "The delivery.", example = "1")
            long deliveryId,

            @Property(value = "The header webhook-id of the message.", example = "msg_1")
            String messageId,

            @Property(value = "The event.", example = "payment.succeeded")
            String event,

            @Property("The delivery status.") Status status,

            @Property(value = "The number of attempts.", example = "1")
            int attempts,

            @Property(value = "The result of the last attempt.", example = "status 500")
            Optional<String> lastResult,

            @Property(value = "The time of the event.", example = "2027-01-01T09:00:00Z")
            long createdAtNanos,

            @Property(value = "The time of the next attempt.", example = "2027-01-01T09:00:05Z")
            Optional<Long> nextAttemptAtNanos)
            implements RecordDocument {}

    Shown shown() {
        return new Shown(
                id.deliveryId(),
                messageId(),
                news.event(),
                status,
                retry.attempts(),
                result.isEmpty() ? Optional.empty() : Optional.of(result),
                news.timeNanos(),
                retry.isOver() ? Optional.empty() : Optional.of(retry.nextNanos()));
    }

    /** Whether its last attempt got no answer, or one that asks for less load. */
    boolean hasMetOverload() {
        return !result.startsWith("status ") || OVERLOADS.contains(result);
    }

    boolean isPending() {
        return status == Status.PENDING;
    }

    /** Returns a copy updated after an attempt or a resend. */
    Delivery with(Status newStatus, String newResult, Retry newRetry) {
        return new Delivery(
                id, webhook, news, newStatus, newResult, newRetry, before, chars, deliveredBefore, refusals);
    }

    /**
     * Returns a copy after an attempt. Only a receiver that accepts other messages can make this one fail, or one that
     * rejects it while the {@code waiting} deliveries leave no room for others.
     */
    Delivery after(WebhooksCommand.NoteRefusal answer, long delivered, int waiting, long nowNanos) {
        String words = answer.attempt().result();
        if (answer.attempt().isDone()) {
            return with(Status.DELIVERED, words, retry.done());
        }
        boolean isRefusal = delivered > deliveredBefore
                || (Subscription.isFull(waiting, (long) waiting * chars) && REJECTIONS.contains(words));
        int count = refusals + (isRefusal ? 1 : 0);
        if (count >= REFUSALS_MAX) {
            return with(Status.FAILED, words, retry.done());
        }
        int attempts = retry.attempts() + 1;
        long pause = isRefusal ? WebhooksEvent.PLAN.backoff().nanos(count) : WHILE_ABSENT.nanos(attempts);
        Retry next = new Retry(attempts, retry.firstNanos(), nowNanos + pause)
                .notBefore(nowNanos + Duration.ofSeconds(answer.pauseSeconds()).toNanos());
        return new Delivery(id, webhook, news, status, words, next, before, chars, delivered, count);
    }
}
