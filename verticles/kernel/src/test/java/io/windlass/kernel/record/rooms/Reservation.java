package io.windlass.kernel.record.rooms;

import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.CommandId;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;

/** A reservation: a row and the body of answers. */
record Reservation(
        Id id,
        Stay stay,

        @Property(value = "The price of all nights.", example = "241", places = 2)
        long total,

        @Property("Its state.") Status status,

        @Property(value = "When it ends unless it is cancelled.", example = "2027-02-01T12:00:00Z")
        long expiresAtNanos)
        implements RecordDocument {
    static final RecordTable<Id, Reservation> ROWS = RecordTable.of("reservations", Id.class, Reservation.class);

    /** Names a reservation of a hotel. */
    record Id(
            @Tenant int tenant,

            @PartitionKey @Property(value = "The hotel.", example = "harbour")
            String hotelId,

            @Property(value = "Chosen by the client.", example = "r-1")
            CommandId reservationId) {}

    /** The reserved rooms and their guest. */
    record Stay(
            @Property(value = "The type of room.", example = "double")
            String roomType,

            @Property(value = "The first night.", example = "2027-03-01")
            LocalDate firstNight,

            @Property(value = "How many nights.", example = "2", min = 1, max = 30)
            int nights,

            @Property("The person who stays.") Guest guest) {

        Stream<Room.NightId> nights(Id id) {
            Room.Id room = new Room.Id(id.tenant, id.hotelId, roomType);
            return firstNight.datesUntil(firstNight.plusDays(nights)).map(date -> new Room.NightId(room, date));
        }
    }

    /** A person. */
    record Guest(
            @Property(value = "The name.", example = "Ann Lee")
            String name,

            @Property(value = "Where news go.", example = "ann@example.org")
            Optional<String> email) {}

    /** The state of a reservation. */
    enum Status implements StoredCode {
        /** The rooms are held. */
        HELD(1),
        /** The guest has cancelled. */
        CANCELLED(2),
        /** The hold has expired. */
        EXPIRED(3);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    Reservation with(Status other) {
        return new Reservation(id, stay, total, other, expiresAtNanos);
    }
}
