package io.windlass.features.hotel.state;

import io.windlass.kernel.record.RecordTable;
import java.time.LocalDate;
import java.util.Optional;

/**
 * A night in a type of room.
 *
 * @param taken the held or paid rooms
 */
public record Night(Id id, int taken, Terms terms) {
    static final RecordTable<Id, Night> ROWS = RecordTable.of("hotel-nights", Id.class, Night.class);

    /** Names a night by the number of the type of room. */
    public record Id(int roomType, LocalDate date) {}

    /**
     * The terms on which the night is sold.
     *
     * @param rate minor units; empty for the room type's rate
     * @param rooms the usable rooms; empty for the room type's count
     * @param minStay the shortest stay that may start on this day
     * @param stopSell whether sales are stopped
     * @param closedToArrival whether arrivals are forbidden
     * @param closedToDeparture whether departures are forbidden
     */
    public record Terms(
            Optional<Long> rate,
            Optional<Integer> rooms,
            int minStay,
            boolean stopSell,
            boolean closedToArrival,
            boolean closedToDeparture) {
        static final Terms USUAL = new Terms(Optional.empty(), Optional.empty(), 1, false, false, false);
    }

    public Night plus(int rooms) {
        return new Night(id, taken + rooms, terms);
    }

    public Night with(Terms other) {
        return new Night(id, taken, other);
    }
}
