package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Event;
import java.util.List;

/** A feature that has events for webhooks and streams. */
public interface PublishingFeature<S> extends Feature<S> {
    /** The names of the events that it sends to webhooks, which clients cannot announce. */
    List<String> webhookEvents();

    /** The names of its business events, see {@link Event#businessEvents}. */
    default List<String> businessEvents() {
        return List.of();
    }
}
