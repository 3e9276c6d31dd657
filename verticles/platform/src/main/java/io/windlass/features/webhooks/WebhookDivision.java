package io.windlass.features.webhooks;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.split.Division;

/** The rules by which the tables of webhooks divide in a split. */
interface WebhookDivision extends Feature<Webhooks> {
    /** All webhooks live in the lowest partition, and only it is asked for the id of a message. */
    @Override
    default Division<Webhooks> division() {
        return new Division<Webhooks>()
                .inherited(
                        Webhook.ROWS,
                        Webhook.Book.ROWS,
                        Delivery.ROWS,
                        Webhooks.Line.ROWS,
                        Standing.ROWS,
                        Cursor.ROWS,
                        Tally.ROWS)
                .copied(Webhooks.IDS)
                .by((state, fork) -> state.all()
                        .forEach(webhook -> state.cursors
                                .find(webhook.id())
                                .ifPresent(cursor -> state.cursors.put(cursor.in(fork.generation())))));
    }
}
