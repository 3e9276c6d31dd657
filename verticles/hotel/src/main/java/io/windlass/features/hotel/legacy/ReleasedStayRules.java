package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.features.hotel.state.Tax;
import io.windlass.features.hotel.state.Tender;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The rules of stays up to 0.4.0. */
final class ReleasedStayRules extends StayRules {
    static final ReleasedStayRules ONLY = new ReleasedStayRules();

    private static final long WHOLE = 1_000_000;
    private static final int PERCENT = 100;

    @Override
    public List<Long> taxAmounts(List<Tax> taxes, long price, int roomNights) {
        return taxes.stream()
                .map(tax -> price / WHOLE * tax.millionths()
                        + (price % WHOLE * tax.millionths() + WHOLE / 2) / WHOLE
                        + tax.perNight() * roomNights)
                .toList();
    }

    @Override
    public long fee(Bill bill, List<Charges.Part> parts, LocalDate firstOpen, LocalDate today) {
        Map<Integer, Long> byPercent = new TreeMap<>();
        long price = bill.charges().price();
        int rooms = bill.charges().roomNights();
        for (Charges.Part part : parts) {
            long before = total(bill.taxes(), price, rooms);
            price -= part.price();
            rooms -= part.rooms();
            byPercent.merge(
                    part.line().policy().refundPercent(today), before - total(bill.taxes(), price, rooms), Long::sum);
        }
        return byPercent.entrySet().stream()
                .mapToLong(one -> one.getValue() - share(one.getValue(), one.getKey()))
                .sum();
    }

    /** A percentage of an amount, rounded down. No product overflows. */
    static long share(long amount, long percent) {
        return amount / PERCENT * percent + amount % PERCENT * percent / PERCENT;
    }

    @Override
    public boolean isBookedAnew(Charges.Policy policy, LocalDate today) {
        return false;
    }

    @Override
    public boolean isOverrulable() {
        return false;
    }

    @Override
    public boolean isOver(Stay stay, LocalDate firstOpen) {
        return false;
    }

    @Override
    public LocalDate tonight(Hotel hotel, long nowNanos) {
        return hotel.today(nowNanos);
    }

    @Override
    public boolean countsReversals() {
        return false;
    }

    /** Format 4 has no tax amounts, and marks only refunds as stuck. */
    @Override
    public Bill stored(Bill bill) {
        Folio.Schedule work = bill.schedule();
        return with(
                bill,
                bill.charges(),
                new Folio.Schedule(
                        work.retryNanos(), work.releaseNanos(), work.isReleased(), bill.has(Tender::isStuck)),
                List.of());
    }

    /** A copy of a bill of format 4, which does not date its debt. */
    static Bill with(Bill bill, Charges charges, Folio.Schedule work, List<Long> taxAmounts) {
        return new Bill(
                bill.id(),
                bill.user(),
                bill.taxes(),
                charges,
                bill.tenders(),
                bill.refunds(),
                bill.movements(),
                bill.isConfirmed(),
                bill.writtenOff(),
                bill.recovered(),
                bill.pending(),
                bill.successor(),
                bill.annulment(),
                work,
                taxAmounts,
                bill.fee(),
                0,
                List.of(),
                Optional.empty(),
                List.of());
    }
}
