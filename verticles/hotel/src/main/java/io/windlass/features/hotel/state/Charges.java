package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The price of a stay, as lines that keep the terms of their sale.
 *
 * @param lines by night, and within a night by their sale
 * @param fees the minor units that the policy has kept of lines that changes cancelled
 */
public record Charges(List<RoomNight> lines, long fees) {
    /** A line has up to 303 bytes, and a row 65,535 for all. */
    public static final int LINES_MAX = 200;

    private static final int PERCENT = 100;

    /**
     * Rooms of one type that were sold together for a night.
     *
     * @param typeNumber the number of the room type
     * @param rate minor units for each room
     * @param isHeld whether the night counts its rooms as taken
     */
    public record RoomNight(
            LocalDate date,
            int typeNumber,
            @Property(max = 64) String roomType,
            int rooms,
            long rate,
            Policy policy,
            boolean isHeld) {
        public RoomNight with(int otherRooms, boolean holds) {
            return new RoomNight(date, typeNumber, roomType, otherRooms, rate, policy, holds);
        }

        public Night.Id night() {
            return new Night.Id(typeNumber, date);
        }
    }

    /** The cancellation policy of a sale. */
    public record Policy(
            @Property(value = "The arrival that the steps count from.", example = "2027-03-01")
            LocalDate arrival,

            @Property(value = "The refund steps at the sale.", max = 10)
            List<Hotel.RefundStep> cancellation) {
        private int refundPercent(LocalDate today) {
            return cancellation.stream()
                    .filter(step -> !today.plusDays(step.daysBefore()).isAfter(arrival))
                    .max(Comparator.comparingInt(Hotel.RefundStep::daysBefore))
                    .map(Hotel.RefundStep::refundPercent)
                    .orElse(0);
        }
    }

    /** A part of a line that the guest gives up; {@code price} is in minor units, without taxes. */
    public record Part(Policy policy, long price, int rooms) {}

    /** The lines of a stay that was sold at once. */
    public static Charges of(Folio.Target sold, List<Hotel.RefundStep> steps, boolean isHeld) {
        Stay stay = sold.stay();
        Policy policy = new Policy(stay.checkIn(), steps);
        return new Charges(
                sold.nights().stream()
                        .map(night -> new RoomNight(
                                night.date(),
                                sold.roomType(),
                                stay.roomType(),
                                stay.rooms(),
                                night.rate(),
                                policy,
                                isHeld))
                        .toList(),
                0);
    }

    /** The price with taxes and fees, in minor units. */
    public long total(List<Tax> taxes) {
        return Tax.total(taxes, price(), roomNights()) + fees;
    }

    public Tax.Lines taxLines(List<Tax> taxes, Denomination money) {
        return Tax.lines(taxes, price(), roomNights(), money);
    }

    /** The minor units that the policies forgive if all lines are cancelled. */
    public long refundable(List<Tax> taxes, LocalDate today) {
        List<Part> all = lines.stream()
                .map(line -> new Part(line.policy, line.rate * line.rooms, line.rooms))
                .toList();
        return total(taxes) - fees - fee(all, taxes, today);
    }

    /** The minor units that the policies keep of some parts with their taxes. Each percentage is rounded once. */
    public long fee(List<Part> parts, List<Tax> taxes, LocalDate today) {
        Map<Integer, Long> byPercent = new TreeMap<>();
        long price = price();
        int rooms = roomNights();
        for (Part part : parts) {
            long before = Tax.total(taxes, price, rooms);
            price -= part.price;
            rooms -= part.rooms;
            byPercent.merge(part.policy.refundPercent(today), before - Tax.total(taxes, price, rooms), Long::sum);
        }
        return byPercent.entrySet().stream()
                .mapToLong(one -> one.getValue() - share(one.getValue(), one.getKey()))
                .sum();
    }

    /** A percentage of an amount, rounded down. No product overflows. */
    public static long share(long amount, long percent) {
        return amount / PERCENT * percent + amount % PERCENT * percent / PERCENT;
    }

    /** The rooms that it takes in a night. */
    public int held(Night.Id night) {
        return lines.stream()
                .filter(line -> line.isHeld && line.night().equals(night))
                .mapToInt(RoomNight::rooms)
                .sum();
    }

    /** A copy that takes or frees its rooms from a night on. */
    public Charges holding(boolean holds, LocalDate from) {
        return new Charges(
                lines.stream()
                        .map(line -> line.date.isBefore(from) ? line : line.with(line.rooms, holds))
                        .toList(),
                fees);
    }

    private long price() {
        return lines.stream().mapToLong(line -> line.rate * line.rooms).sum();
    }

    private int roomNights() {
        return lines.stream().mapToInt(RoomNight::rooms).sum();
    }
}
