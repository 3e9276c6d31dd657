package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Charges.RoomNight;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.StayRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A stay and its charges after a change. */
public record Amendment(Folio.Target target, Charges charges) {
    /**
     * Prices a change. Past lines stay, and so do the oldest lines of each night that is still wanted. A room that
     * moves to another type keeps its policy, which then applies to the fall of its price.
     *
     * @param isWaived whether cancelled lines are free
     */
    public static Amendment of(Hotels state, Reservation now, Rebooking rebooking, StayRules rules, boolean isWaived) {
        Folio.Target wanted = rebooking.target();
        LocalDate today = rebooking.today();
        LocalDate arrival = wanted.stay().checkIn();
        boolean changesDates = !arrival.equals(now.stay().checkIn())
                || !wanted.stay().checkOut().equals(now.stay().checkOut());
        Bill bill = state.bill(now);
        LocalDate firstOpen = rebooking.firstOpen();
        List<Hotel.RefundStep> steps =
                bill.isConfirmed() ? state.hotel(now.id()).profile().cancellation() : now.cancellation();
        Map<LocalDate, RoomNight> missing = new TreeMap<>();
        Charges.of(wanted, steps, true).lines().forEach(line -> missing.put(line.date(), line));
        missing.keySet().removeIf(firstOpen::isAfter);
        List<RoomNight> lines = new ArrayList<>();
        List<Charges.Part> cancelled = new ArrayList<>();
        for (RoomNight old : bill.charges().lines()) {
            if (old.date().isBefore(firstOpen)) {
                lines.add(old);
                continue;
            }
            RoomNight next = missing.getOrDefault(old.date(), old.with(0, true));
            int rooms = Math.min(old.rooms(), next.rooms());
            boolean isBookedAnew = changesDates && rules.isBookedAnew(old.policy(), today);

            long rate = rebooking.rate(old.typeNumber() == next.typeNumber() ? old.rate() : next.rate(), old.rate());
            Charges.Policy kept =
                    isBookedAnew ? old.policy().movedTo(new Charges.Policy(arrival, steps)) : old.policy();
            Charges.Policy policy = bill.isConfirmed() ? kept : next.policy();
            lines.add(new RoomNight(old.date(), next.typeNumber(), next.roomType(), rooms, rate, policy, true));
            cancelled.add(new Charges.Part(
                    old, old.rooms() * old.rate() - rooms * Math.min(rate, old.rate()), old.rooms() - rooms));
            missing.put(old.date(), next.with(next.rooms() - rooms, true));
        }
        lines.addAll(missing.values());
        lines.removeIf(line -> line.rooms() == 0);
        lines.sort(Comparator.comparing(RoomNight::date));
        long fee = isWaived || !bill.isConfirmed() ? 0 : rules.fee(bill, cancelled, firstOpen, today);
        return new Amendment(
                withFirstRates(wanted, lines),
                new Charges(List.copyOf(lines), bill.charges().fees() + fee)
                        .holding(now.status().holdsRooms(), firstOpen));
    }

    /** Whether a bill has room for these lines, and for the payment that brings it to {@code total}. */
    public boolean fits(Bill bill, long total) {
        return charges.lines().size() <= Charges.LINES_MAX
                && !(bill.isConfirmed() && bill.rise(total) > 0 && bill.isFull());
    }

    private static Folio.Target withFirstRates(Folio.Target wanted, List<RoomNight> lines) {
        Map<LocalDate, Reservation.Price> rates = new TreeMap<>();
        lines.forEach(line -> rates.putIfAbsent(line.date(), new Reservation.Price(line.date(), line.rate())));
        return new Folio.Target(
                wanted.roomType(),
                wanted.stay(),
                wanted.nights().stream().map(night -> rates.get(night.date())).toList());
    }
}
