package io.windlass.features.hotel.state;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The taxes, fees and deadlines of stays. Amounts are minor units. Take the rules from {@link Hotels#rules}. */
public class StayRules {
    private static final int PERCENT = 100;
    private static final LocalTime END_OF_NIGHT = LocalTime.of(6, 0);

    /** The amount of each tax. */
    public List<Long> taxAmounts(List<Tax> taxes, long price, int roomNights) {
        return Tax.amounts(taxes, price, roomNights);
    }

    /** The tax amounts of a bill that gets other charges. They stay as they are while the price does. */
    public final List<Long> taxAmounts(Bill bill, Charges next) {
        return next.price() == bill.charges().price()
                        && next.roomNights() == bill.charges().roomNights()
                ? bill.taxAmounts()
                : taxAmounts(bill.taxes(), next.price(), next.roomNights());
    }

    protected final long total(List<Tax> taxes, long price, int roomNights) {
        return price + Tax.sum(taxAmounts(taxes, price, roomNights));
    }

    /** The amount that the policies forgive if all lines are cancelled. */
    public final long refundable(Bill bill, LocalDate firstOpen, LocalDate today) {
        List<Charges.Part> all = bill.charges().lines().stream()
                .map(line -> new Charges.Part(line, line.rate() * line.rooms(), line.rooms()))
                .toList();
        return bill.total() - bill.charges().fees() - fee(bill, all, firstOpen, today);
    }

    /**
     * The amount that the policies keep of some parts with their taxes. Each percentage is rounded once. A tax for each
     * night is due only before {@code firstOpen}.
     */
    public long fee(Bill bill, List<Charges.Part> parts, LocalDate firstOpen, LocalDate today) {
        Map<Integer, Long> byPercent = new TreeMap<>();
        long price = bill.charges().price();
        int rooms = bill.charges().roomNights();
        for (Charges.Part part : parts) {
            long before = total(bill.taxes(), price, rooms);
            price -= part.price();
            rooms -= part.line().date().isBefore(firstOpen) ? part.rooms() : 0;
            byPercent.merge(
                    part.line().policy().refundPercent(today), before - total(bill.taxes(), price, rooms), Long::sum);
        }
        return byPercent.entrySet().stream()
                .mapToLong(one -> one.getValue() - share(one.getValue(), one.getKey()))
                .sum();
    }

    /** A percentage of an amount, rounded down. No product overflows. */
    private static long share(long amount, long percent) {
        return amount / PERCENT * percent + amount % PERCENT * percent / PERCENT;
    }

    /** Whether a change of dates gives a line the deadlines of a new booking. */
    public boolean isBookedAnew(Charges.Policy policy, LocalDate today) {
        return policy.refundPercent(today) == PERCENT;
    }

    /** Whether the hotel changes a stay despite restrictions, and after its guest has gone. */
    public boolean isOverrulable() {
        return true;
    }

    /** Whether no night of a stay is left whose rooms or price could change. */
    public boolean isOver(Stay stay, LocalDate firstOpen) {
        return !stay.checkOut().isAfter(firstOpen);
    }

    /** The first night that is not past for a stay. That of its arrival lasts until the morning or the check-out. */
    public final LocalDate firstOpen(Hotel hotel, Reservation one, long nowNanos) {
        LocalDate tonight = tonight(hotel, nowNanos);
        return one.stay().checkIn().isBefore(tonight) || one.status() == Reservation.Status.CHECKED_OUT
                ? hotel.today(nowNanos)
                : tonight;
    }

    /** The first night that a hotel sells: until the morning, that of yesterday. */
    public LocalDate tonight(Hotel hotel, long nowNanos) {
        LocalDateTime now = hotel.time(nowNanos);
        return now.toLocalDate().minusDays(now.toLocalTime().isBefore(END_OF_NIGHT) ? 1 : 0);
    }

    /** Whether the wallet checks a refund against the reversals of its payment. */
    public boolean countsReversals() {
        return true;
    }

    /** The row of a bill. */
    public Bill stored(Bill bill) {
        return bill;
    }
}
