package io.windlass.features.hotel.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.util.HexFormat;
import java.util.Optional;

/**
 * An undelivered webhook about a reservation.
 *
 * @param sequence the sequence of the event that caused it
 * @param event the event name
 */
public record Tidings(
        long sequence,
        Reservation.Id reservation,
        String event,
        Retry retry,
        @Since(4) Optional<Snapshot> snapshot) implements WebhookOutbox.Pending<Tidings> {
    static final RecordTable<Long, Tidings> ROWS = RecordTable.of("reservation-tidings", Long.class, Tidings.class);

    /** The reservation as the event has left it. */
    public record Snapshot(Reservation reservation, Bill bill) {}

    /** The name of the event for a new status. */
    public static Optional<String> event(Reservation.Status status) {
        return switch (status) {
            case PAID -> Optional.of(HotelWebhooks.PAID);
            case CANCELLED -> Optional.of(HotelWebhooks.CANCELLED);
            case CHECKED_IN -> Optional.of(HotelWebhooks.CHECKED_IN);
            case CHECKED_OUT -> Optional.of(HotelWebhooks.CHECKED_OUT);
            case NO_SHOW -> Optional.of(HotelWebhooks.NO_SHOW);
            case DRAFT, PENDING, EXPIRED -> Optional.empty();
        };
    }

    static Tidings of(Reservation.Id id, String event, Moment moment, Optional<Snapshot> snapshot) {
        return new Tidings(moment.sequence(), id, event, Retry.now(moment.timeNanos()), snapshot);
    }

    /** Whether it tells of a cancellation whose refund by card may still turn out lower. */
    public boolean awaitsRefund(Hotels committed) {
        if (!event.equals(HotelWebhooks.CANCELLED)) {
            return false;
        }
        Reservation now = committed.reservations.find(reservation).orElseThrow();
        return (now.isOnline() && now.money().giving() == Reservation.Giving.OPEN)
                || committed
                        .folio(reservation)
                        .cancellation()
                        .anyMatch(one -> one.isByCard() && one.state() == Movement.State.ORDERED);
    }

    /** The webhook. One that format 3 has queued has the reservation as it is committed. */
    public Announcement announcement(Hotels committed) {
        return new Announcement(reservation.tenant(), messageId(), event, booking(committed));
    }

    private Document booking(Hotels committed) {
        return snapshot.map(then -> Booking.of(then.reservation, then.bill, committed.money(reservation), true))
                .orElseGet(() -> {
                    Reservation now = committed.reservations.find(reservation).orElseThrow();
                    return committed
                            .bills
                            .find(reservation)
                            .map(bill -> Booking.of(now, bill, committed.money(reservation), true))
                            .orElseGet(() -> Booking.unbilled(now, committed, BillView.NONE));
                });
    }

    /** Hashes the reservation id, which may be too long for a message id. */
    private String messageId() {
        boolean happensOnce =
                (event.equals(HotelWebhooks.PAID) && snapshot.isEmpty()) || event.equals(HotelWebhooks.CANCELLED);
        HexFormat hex = HexFormat.of();
        Id128 hash = reservation.hash();
        return hex.toHexDigits(hash.high())
                + hex.toHexDigits(hash.low())
                + "-"
                + event
                + (happensOnce ? "" : "-" + sequence);
    }

    @Override
    public Tidings with(Retry next) {
        return new Tidings(sequence, reservation, event, next, snapshot);
    }
}
