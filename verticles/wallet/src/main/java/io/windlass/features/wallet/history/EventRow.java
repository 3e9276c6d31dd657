package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * An event as a row of a listing.
 *
 * @param tenant the owning tenant; empty for events shared by all tenants
 * @param moment its log position and time
 * @param hasCut whether the row begins with the cut just after the event
 */
public record EventRow(Optional<Integer> tenant, Moment moment, boolean hasCut, Document members) {
    /** A row of {@code /v1/events}. */
    static EventRow of(String type, Optional<Integer> tenant, Moment moment, Document data) {
        return new EventRow(tenant, moment, true, members(type, moment, data));
    }

    Document shown(EventCut cut) {
        return !hasCut
                ? members
                : out -> {
                    out.text("cut", cut.text());
                    members.write(out);
                };
    }

    boolean isFor(int caller) {
        return tenant.map(owner -> owner == caller).orElse(true);
    }

    private static Document members(String type, Moment moment, Document data) {
        String position = moment.position();
        return out -> {
            out.text("position", position);
            out.text("time", Timestamps.format(moment.timeNanos()));
            out.text("type", type);
            out.object("data", data);
        };
    }
}
