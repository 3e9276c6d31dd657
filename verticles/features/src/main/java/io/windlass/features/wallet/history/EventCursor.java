package io.windlass.features.wallet.history;

import io.windlass.kernel.endpoint.Request;
import java.util.Optional;

/**
 * A cursor over the events of all partitions.
 *
 * @param after the last events that were read; empty to skip all that have happened
 * @param end the last events to read; empty for the latest at the time of the first page
 */
public record EventCursor(Optional<EventCut> after, Optional<EventCut> end) {
    private static final String BETWEEN = "-";

    public EventCursor(EventCut after, Optional<EventCut> end) {
        this(Optional.of(after), end);
    }

    /** Returns the request's cursor, or {@code first} if it has none. */
    public static EventCursor of(Request request, EventCursor first) {
        return request.find(HistoryFields.EVENTS_CURSOR).map(EventCursor::read).orElse(first);
    }

    private static EventCursor read(String text) {
        String[] cuts = text.split(BETWEEN, -1);
        return new EventCursor(EventCut.of(cuts[0]), Optional.of(EventCut.of(cuts[1])));
    }

    String text() {
        return after.orElseThrow().text() + BETWEEN + end.map(EventCut::text).orElseThrow();
    }
}
