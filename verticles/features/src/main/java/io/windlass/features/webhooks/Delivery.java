package io.windlass.features.webhooks;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/**
 * The row that tracks the delivery of one message to one webhook.
 *
 * @param id the key of the row
 * @param webhook the number of the webhook
 * @param news the message
 * @param status the state of the delivery
 * @param result a description of the last attempt's result; empty before the first
 * @param retry the attempt count and schedule
 */
record Delivery(Id id, long webhook, News news, Status status, String result, Retry retry) {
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
     * @param message the number of the message, the same for all webhooks
     * @param timeNanos when it was announced
     * @param data a JSON object
     */
    record News(
            long message,
            long timeNanos,
            String event,
            @Property(value = "", max = DataType.CHARS_MAX) String data) {
        String messageId() {
            return "msg_" + message;
        }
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
                news.messageId(),
                news.event(),
                status,
                retry.attempts(),
                result.isEmpty() ? Optional.empty() : Optional.of(result),
                news.timeNanos(),
                retry.isOver() ? Optional.empty() : Optional.of(retry.nextNanos()));
    }

    boolean isPending() {
        return status == Status.PENDING;
    }

    /** Returns a copy updated after an attempt or a resend. */
    Delivery with(Status newStatus, String newResult, Retry newRetry) {
        return new Delivery(id, webhook, news, newStatus, newResult, newRetry);
    }
}
