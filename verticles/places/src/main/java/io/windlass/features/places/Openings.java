package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.TimeZoneMap;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells whether businesses are open, and remembers it for all with the same hours and zones. */
final class Openings {
    private static final int KNOWN_MAX = 100_000;
    private static final int ENTRY_BYTES = 110;
    private static final long NANOS_PER_MINUTE = 60_000_000_000L;

    private final Map<Long, Known> known = new HashMap<>();

    private record Known(Opening state, long fromNanos, long untilNanos) {}

    /**
     * A number that businesses share if they are always open at the same times; 0 without hours.
     *
     * @param hoursNumber see {@link Business}
     */
    static long key(long hoursNumber, Coordinates place) {
        return hoursNumber == 0 ? 0 : hoursNumber + 1 + TimeZoneMap.WORLD.region(place);
    }

    /**
     * The state of a business with this {@link #key}; it is read only if the state is not known.
     */
    Opening at(long timeNanos, long key, Supplier<Business> business, Effort effort) {
        if (key == 0) {
            return Opening.UNKNOWN;
        }
        Known last = known.get(key);
        if (last != null && last.fromNanos <= timeNanos && timeNanos < last.untilNanos) {
            return last.state;
        }
        if (!effort.allowsMore()) {
            return Opening.UNKNOWN;
        }
        if (known.size() >= KNOWN_MAX) {
            known.clear();
        }
        Business.Details details = business.get().details();
        effort.spendOnHours(details.hours().orElseThrow());
        Known next = evaluate(details, timeNanos);
        known.put(key, next);
        return next.state;
    }

    /** Drops a state, since the last business with this key may have left. */
    void forget(long key) {
        known.remove(key);
    }

    long memoryBytes() {
        return (long) known.size() * ENTRY_BYTES;
    }

    /** The time zones that the hours may be in: several near a border, none at sea. */
    static List<ZoneId> zones(Business.Details details) {
        return details.timeZone().isPresent()
                ? details.timeZone().flatMap(TimeZoneType::zone).stream().toList()
                : TimeZoneMap.WORLD.zones(details.place());
    }

    private static Known evaluate(Business.Details details, long timeNanos) {
        List<ZoneId> zones = zones(details);
        Optional<OpeningHours> hours = details.openingHours();
        if (hours.isEmpty()) {
            return new Known(Opening.UNKNOWN, Long.MIN_VALUE, Long.MAX_VALUE);
        }
        long minute = timeNanos - timeNanos % NANOS_PER_MINUTE;
        return new Known(
                hours.get().at(minute, zones), minute, minute + hours.get().steadyNanos(minute, zones));
    }
}
