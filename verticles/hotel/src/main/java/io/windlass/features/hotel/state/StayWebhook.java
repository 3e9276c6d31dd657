package io.windlass.features.hotel.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * An undelivered webhook about a reservation.
 *
 * @param sequence the sequence of the event that caused it
 * @param event the event name
 */
public record StayWebhook(
        long sequence,
        Reservation.Id reservation,
        String event,
        Retry retry,
        @Since(4) Optional<Snapshot> snapshot,
        @Since(5) List<Long> taxAmounts,
        @Since(6) @Property(max = Credit.COUNT_MAX) List<Credit> credits)
        implements WebhookOutbox.Pending<StayWebhook> {
    static final RecordTable<Long, StayWebhook> ROWS =
            RecordTable.of("reservation-tidings", Long.class, StayWebhook.class);

    /** The reservation as the event has left it. */
    public record Snapshot(Reservation reservation, BillCopy bill) {}

    /** The components that a {@link Bill} has in format 4, since a record inside a row cannot grow. */
    public record BillCopy(
            Reservation.Id id,
            String user,
            List<Tax> taxes,
            Charges charges,
            @Property(max = Bill.TENDERS_MAX) List<Tender> tenders,
            @Property(max = Bill.TENDERS_MAX) List<Movement> refunds,
            int movements,
            boolean isConfirmed,
            long writtenOff,
            long recovered,
            Optional<Bill.Proposal> pending,
            Optional<TransferOrder.Party> successor,
            Optional<Bill.Annulment> annulment,
            Folio.Schedule schedule) {
        static BillCopy of(Bill bill) {
            return new BillCopy(
                    bill.id(),
                    bill.user(),
                    bill.taxes(),
                    bill.charges(),
                    bill.tenders(),
                    bill.refunds(),
                    bill.movements(),
                    bill.isConfirmed(),
                    bill.writtenOff(),
                    bill.recovered(),
                    bill.pending(),
                    bill.successor(),
                    bill.annulment(),
                    bill.schedule());
        }

        Bill with(List<Long> taxAmounts, List<Credit> credits) {
            return new Bill(
                    id,
                    user,
                    taxes,
                    charges,
                    tenders,
                    refunds,
                    movements,
                    isConfirmed,
                    writtenOff,
                    recovered,
                    pending,
                    successor,
                    annulment,
                    schedule,
                    taxAmounts,
                    Optional.empty(),
                    0,
                    credits,
                    Optional.empty(),
                    List.of());
        }
    }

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

    static StayWebhook of(Reservation one, Optional<Bill> bill, String event, Moment moment) {
        return new StayWebhook(
                moment.sequence(),
                one.id(),
                event,
                Retry.now(moment.timeNanos()),
                bill.map(stored -> new Snapshot(one, BillCopy.of(stored))),
                bill.map(Bill::taxAmounts).orElse(List.of()),
                bill.map(Bill::credits).orElse(List.of()));
    }

    /** The webhook. One that format 3 has queued has the reservation as it is committed. */
    public Announcement announcement(Hotels committed) {
        return new Announcement(reservation.tenant(), messageId(), event, booking(committed));
    }

    private Document booking(Hotels committed) {
        return snapshot.map(then -> Booking.of(
                        then.reservation,
                        committed.older.withTaxAmounts(then.bill.with(taxAmounts, credits)),
                        committed.money(reservation),
                        true))
                .orElseGet(() -> committed.older.announced(reservation));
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
    public StayWebhook with(Retry next) {
        return new StayWebhook(sequence, reservation, event, next, snapshot, taxAmounts, credits);
    }
}
