package io.windlass.features.webhooks;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Optional;

/**
 * The state of a webhook beside its subscription. Without a row it is enabled and has one secret.
 *
 * @param isDisabled whether it has answered 410, and gets no new messages
 * @param oldSecret the secret before the last rotation; empty if there was none
 * @param oldUntilNanos the time until which messages are signed with that secret too
 * @param maxConcurrency empty unless its owner has set it
 */
record Standing(
        Webhook.Id webhook,
        boolean isDisabled,
        String oldSecret,
        long oldUntilNanos,
        @Since(5) Optional<Integer> maxConcurrency) {
    static final RecordTable<Webhook.Id, Standing> ROWS =
            RecordTable.of("webhook-standings", Webhook.Id.class, Standing.class);

    Standing with(boolean disabled) {
        return new Standing(webhook, disabled, oldSecret, oldUntilNanos, maxConcurrency);
    }

    Standing rotated(String secret, long untilNanos) {
        return new Standing(webhook, isDisabled, secret, untilNanos, maxConcurrency);
    }

    Standing limitedTo(int requests) {
        return new Standing(webhook, isDisabled, oldSecret, oldUntilNanos, Optional.of(requests));
    }

    /** The secrets that sign a message at this time, the current one first. */
    List<String> secrets(String current, long nowNanos) {
        return nowNanos < oldUntilNanos ? List.of(current, oldSecret) : List.of(current);
    }
}
