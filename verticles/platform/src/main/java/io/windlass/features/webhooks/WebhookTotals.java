package io.windlass.features.webhooks;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Consumer;

/**
 * The state of all webhooks, for meters.
 *
 * @param oldestNanos the time of the oldest pending event; {@link Long#MAX_VALUE} if there is none
 * @param failing the webhooks whose last attempt has failed
 * @param lost the failed deliveries and expired events
 * @param version rises when a cursor starts or goes back
 */
public record WebhookTotals(long oldestNanos, int failing, long lost, long version) {
    public static final WebhookTotals NONE = new WebhookTotals(Long.MAX_VALUE, 0, 0, 0);

    /** Asks the lowest partition for them. */
    public static List<Read<Verb.Inquiry<Webhooks>>> inquiry(Consumer<WebhookTotals> receiver) {
        return List.of(Read.good(new Verb.Inquiry<>(Route.at(0), new Sum().into(receiver))));
    }

    private record Sum() implements Lookup<Webhooks, WebhookTotals> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<WebhookTotals> found) {
            return Lookup.done(found, of(committed));
        }
    }

    public static WebhookTotals of(Webhooks committed) {
        WebhookTotals sum = NONE;
        for (Webhook webhook : committed.all()) {
            sum = sum.plus(webhook, committed);
        }
        return sum;
    }

    private WebhookTotals plus(Webhook webhook, Webhooks state) {
        Tally tally = state.tally(webhook.id());
        Cursor cursor = state.cursor(webhook.id());
        return new WebhookTotals(
                Math.min(oldestNanos, state.index.oldestNanos(webhook.number()).orElse(oldestNanos)),
                failing + Long.signum(tally.failures()),
                lost + tally.failed() + cursor.expired(),
                Math.max(version, Math.max(webhook.number(), cursor.version())));
    }
}
