package io.windlass.features.payment.state;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.webhook.WebhookOutbox;

/**
 * An outgoing webhook that has not been delivered.
 *
 * @param isFromSandbox true from the sandbox to this node, false from this node to subscribers
 * @param subject the id of the payment, payout or reconciliation
 * @param event the event name
 */
public record PendingWebhook(
        PendingTransfer.Id id, boolean isFromSandbox, int tenant, String subject, String event, Retry retry)
        implements WebhookOutbox.Pending<PendingWebhook> {
    static final RecordTable<PendingTransfer.Id, PendingWebhook> ROWS =
            RecordTable.of("payment-parcels", PendingTransfer.Id.class, PendingWebhook.class);

    @Override
    public PendingWebhook with(Retry next) {
        return new PendingWebhook(id, isFromSandbox, tenant, subject, event, next);
    }
}
