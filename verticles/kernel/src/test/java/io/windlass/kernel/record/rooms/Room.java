package io.windlass.kernel.record.rooms;

import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.time.LocalDate;
import java.util.Optional;

/** A type of room: a row, the body of requests and of answers. */
record Room(
        Id id,

        @Property(value = "How many there are.", example = "2", max = 10_000)
        int count,

        @Property(value = "The price of a night.", example = "120.5", places = 2, max = 100_000)
        long price,

        @Property(value = "A sentence for guests.", example = "Sea view", max = 200)
        Optional<String> note)
        implements RecordDocument {
    static final RecordTable<Id, Room> ROWS = RecordTable.of("rooms", Id.class, Room.class);

    /** Names a type of room. */
    record Id(
            @Tenant int tenant,

            @PartitionKey @Property(value = "The hotel.", example = "harbour")
            String hotelId,

            @Property(value = "The type of room.", example = "double")
            String roomType) {}

    /** Names a night in a type of room. */
    record NightId(Id room, LocalDate date) {}

    /** A night in which rooms are taken. */
    record Night(NightId id, int taken) {
        static final RecordTable<NightId, Night> ROWS = RecordTable.of("nights", NightId.class, Night.class);
    }
}
