package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Function;

/**
 * An event as a row of a listing.
 *
 * @param tenant the owning tenant; empty for events shared by all tenants
 * @param moment its log position and time
 * @param shown renders the row, given the cut just after the event
 */
public record EventRow(
        Optional<Integer> tenant, Moment moment, Function<EventCut, Document> shown) {
    /** A row of {@code /v1/events}. */
    static EventRow of(String type, Optional<Integer> tenant, Moment moment, Document data) {
        return new EventRow(tenant, moment, cut -> shown(cut.text(), type, moment, data));
    }

    boolean isFor(int caller) {
        return tenant.map(owner -> owner == caller).orElse(true);
    }

    private static Document shown(String cut, String type, Moment moment, Document data) {
        String position = moment.position();
        return out -> {
            out.text("cut", cut);
            out.text("position", position);
            out.text("time", Timestamps.format(moment.timeNanos()));
            out.text("type", type);
            out.object("data", data);
        };
    }
}
