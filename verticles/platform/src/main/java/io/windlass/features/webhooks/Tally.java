package io.windlass.features.webhooks;

import io.windlass.kernel.record.RecordTable;

/**
 * The outcomes of a webhook's attempts.
 *
 * @param failed the deliveries that were given up
 * @param failures the failed attempts since the last success
 */
record Tally(Webhook.Id webhook, long delivered, long failed, long failures, String lastError) {
    static final RecordTable<Webhook.Id, Tally> ROWS = RecordTable.of("webhook-tallies", Webhook.Id.class, Tally.class);

    Tally after(Delivery attempted) {
        return attempted.status() == Delivery.Status.DELIVERED
                ? new Tally(webhook, delivered + 1, failed, 0, lastError)
                : new Tally(
                        webhook, delivered, failed + (attempted.isPending() ? 0 : 1), failures + 1, attempted.result());
    }
}
