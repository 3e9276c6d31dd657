package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * A hotel.
 *
 * @param number its key in indexes
 * @param money the currency of its prices and its account; it never changes
 * @param accountPartition the partition of its account
 * @param roomTypes the number of its room types
 * @param steps its prices by occupancy, the lowest first
 */
public record Hotel(
        Id id,
        int number,
        Profile profile,
        Denomination money,
        int accountPartition,
        int roomTypes,
        List<PriceStep> steps) {
    static final RecordTable<Id, Hotel> ROWS = RecordTable.of("hotels", Id.class, Hotel.class);

    /** The prefix of its account id. */
    public static final String ACCOUNT = "hotel:";

    /** Names a hotel. */
    public record Id(
            @Tenant int tenant,

            @PartitionKey
            @Property(value = "The hotel.", example = "h1", max = 64, pattern = "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$")
            String hotelId) {
        public String account() {
            return ACCOUNT + hotelId;
        }
    }

    /** The owner's description. */
    public record Profile(
            @Property(value = "Its name.", example = "Harbour", min = 1, max = 200)
            String name,

            @Property(
                    value = "The time zone of its dates.",
                    example = "Europe/Lisbon",
                    defaultValue = "UTC",
                    type = ZoneType.class)
            String timeZone,

            @Property(
                    value = "The rooms sold beyond capacity, in percent.",
                    example = "10",
                    max = 100,
                    defaultValue = "10")
            int overbookingPercent,

            @Property(
                    value = "The refund steps. The default is a full refund until" + " two days before arrival.",
                    max = 10,
                    defaultValue = "[]")
            List<RefundStep> cancellation) {
        private static final List<RefundStep> USUAL = List.of(new RefundStep(2, 100), new RefundStep(0, 0));

        public Profile complete() {
            return cancellation.isEmpty() ? new Profile(name, timeZone, overbookingPercent, USUAL) : this;
        }
    }

    /** The refund for a cancellation at least {@code daysBefore} days before arrival. */
    public record RefundStep(
            @Property(value = "Days before the arrival.", example = "2", max = 365)
            int daysBefore,

            @Property(value = "The refund in percent.", example = "100", max = 100)
            int refundPercent) {}

    /** The price factor from an occupancy on. */
    public record PriceStep(
            @Property(value = "Taken rooms, in percent of all.", example = "80", max = 200)
            int occupancyPercent,

            @Property(value = "The price, in percent of the rate.", example = "125", max = 1_000)
            int factorPercent) {}

    /** A hotel as its owner reads it. */
    public record Told(
            Id id,

            @Property(value = "The currency of its prices.", example = "USD")
            String currency,

            Profile profile) implements RecordDocument {}

    public Told told() {
        return new Told(id, money.code(), profile);
    }

    public TransferOrder.Party account() {
        return new TransferOrder.Party(id.account(), accountPartition);
    }

    public Hotel with(Profile other) {
        return new Hotel(id, number, other, money, accountPartition, roomTypes, steps);
    }

    public Hotel with(List<PriceStep> others) {
        return new Hotel(id, number, profile, money, accountPartition, roomTypes, others);
    }

    public Hotel withRoomTypes(int more) {
        return new Hotel(id, number, profile, money, accountPartition, roomTypes + more, steps);
    }

    /** The date at the hotel. For decisions only: the rules of time zones differ between JDKs. */
    public LocalDate today(long nowNanos) {
        return time(nowNanos).toLocalDate();
    }

    LocalDateTime time(long nowNanos) {
        return LocalDateTime.ofInstant(Instant.EPOCH.plusNanos(nowNanos), ZoneId.of(profile.timeZone()));
    }
}
