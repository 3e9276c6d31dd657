package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;

/**
 * A type of room.
 *
 * @param number its number in the keys of nights
 * @param hotel the number of its hotel; negated once the type is deleted
 * @param rate the price of a night, minor units
 */
public record RoomType(Id id, int number, int hotel, Description description, long rate) {
    static final RecordTable<Id, RoomType> ROWS = RecordTable.of("room-types", Id.class, RoomType.class);

    /** Names a type of room. */
    public record Id(
            @Tenant int tenant,

            @PartitionKey @Property(value = "The hotel.", example = "h1")
            String hotelId,

            @Property(value = "The type of room.", example = "double", min = 1, max = 64)
            String roomType) {
        public Hotel.Id hotel() {
            return new Hotel.Id(tenant, hotelId);
        }
    }

    /** The owner's description. */
    public record Description(
            @Property(value = "Its name.", example = "Double", min = 1, max = 200)
            String name,

            @Property(value = "The number of rooms.", example = "2", max = 1_000_000)
            int rooms,

            @Property(value = "The guests per room.", example = "2", min = 1, max = 20)
            int guests) {}

    /** A type of room as its owner reads it. */
    public record Told(
            Id id,
            Description description,

            @Property(value = "The price of a night.", example = "120.00", type = AmountType.class)
            String rate)
            implements RecordDocument {}

    public boolean isDeleted() {
        return hotel < 0;
    }

    public RoomType deleted() {
        return new RoomType(id, number, -hotel, description, rate);
    }

    public Told told(Denomination money) {
        return new Told(id, description, money.format(rate));
    }
}
