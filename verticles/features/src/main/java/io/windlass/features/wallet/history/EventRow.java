package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.LoggedEvents;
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
    /** The row of an event; empty for internal events between partitions. */
    public static Optional<EventRow> of(LoggedEvents.Logged<Wallets> logged, Wallets state) {
        return EventData.of(logged.event(), logged.moment(), state)
                .map(event -> row(logged, event.tenant(), event.data()));
    }

    boolean isFor(int caller) {
        return tenant.map(owner -> owner == caller).orElse(true);
    }

    private static EventRow row(
            LoggedEvents.Logged<Wallets> logged, Optional<Integer> tenant, Document data) {
        Moment moment = logged.moment();
        return new EventRow(tenant, moment, cut -> shown(cut.text(), logged.name(), moment, data));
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
