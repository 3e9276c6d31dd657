package io.windlass.features.webhooks;

import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;

/**
 * A business event that a cursor has read.
 *
 * @param before the place just before it
 * @param data a JSON object
 */
record LogMessage(Place before, long timeNanos, String event, String data) {
    /** The announcement by which format 3 passes on this event of the wallet. */
    WebhooksCommand.Announce copy(int tenant) {
        Moment moment = new Moment(before.partition(), before.sequence() + 1, timeNanos);
        return new WebhooksCommand.Announce(
                tenant, CommandId.of(Subscribers.copyId(moment, before.rows())), event, data);
    }
}
