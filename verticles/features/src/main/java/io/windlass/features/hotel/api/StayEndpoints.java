package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.AmendStay;
import io.windlass.features.hotel.billing.Amendment;
import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.billing.PayBill;
import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.rules.RequestedChange;
import io.windlass.features.hotel.rules.StayCommand;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tax;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The endpoints that change a reservation, follow its stay, and repeat its refunds. */
public final class StayEndpoints {
    private static final String PATH = ReservationEndpoints.PATH;
    private static final RecordRequest<RequestedChange> CHANGE =
            RecordRequest.of(RequestedChange.class, Endpoint.Method.POST, PATH + "/change");

    /** A request to repeat refused refunds. */
    private record Repeating(
            Reservation.Id id,

            @Property(value = "The account that gets the refused refunds.", example = "alice")
            Optional<String> accountId) {}

    /** A request to price a change. */
    private record Simulating(
            Reservation.Id id,
            Rebooking.Wish wish,

            @Property(example = "guest", pattern = "^(guest|hotel)$")
            Optional<String> by) {}

    /** The price of a change. */
    record Quote(
            Reservation.Id id,

            @Property(value = "The price after the change.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The rise of the price; negative if it falls.", example = "-120.00")
            String difference,

            @Property("The price of each night.") List<HotelDocuments.NightRate> nights,
            Tax.Lines lines,

            @Property(value = "The part of the total that the policy keeps of cancelled nights.", example = "0.00")
            String changeFees)
            implements RecordDocument {}

    private StayEndpoints() {}

    /** All endpoints, with card payments at the provider of {@code payments}. */
    public static List<Endpoint<Hotels>> all(PaymentSettings payments) {
        List<Answer.Success> successes = List.of(Answer.Success.DONE, Answer.Success.PENDING);
        return List.of(
                new Endpoint<>(
                        628,
                        Endpoint.Method.POST,
                        PATH + "/change",
                        Senders.GUEST_OR_HOTEL,
                        "Changes dates, rooms or guest, and pays or refunds the difference",
                        ReservationEndpoints.with(CHANGE.fields(), Preconditions.IF_MATCH, Senders.BY),
                        CHANGE.id(),
                        new Verb.Submit<>(
                                RecordEndpoint.result(HotelDocuments.ChangedStay.class),
                                successes,
                                request -> change(request, payments))),
                RecordEndpoint.post(
                                629, PATH + "/change/simulate", Endpoint.Scope.READ, "Previews the price of a change")
                        .<Hotels, Simulating>asks(
                                Simulating.class,
                                Quote.class,
                                (asked, request) -> (committed, now) -> new Finding.Found<>(quote(
                                        committed,
                                        asked,
                                        Math.max(now.timeNanos(), request.timeNanos()),
                                        request.writes(Bill.FORMAT)))),
                attendance(630, "/check-in", "Checks the guest in", Reservation.Status.CHECKED_IN),
                attendance(631, "/check-out", "Checks the guest out", Reservation.Status.CHECKED_OUT),
                attendance(632, "/no-show", "Records that the guest has not come", Reservation.Status.NO_SHOW),
                RecordEndpoint.post(
                                633,
                                PATH + "/refund",
                                Endpoint.Scope.OPERATE,
                                "Repeats refused refunds, also to another account")
                        .serves(
                                Repeating.class,
                                form -> new Verb.Submit<>(
                                        RecordEndpoint.result(HotelDocuments.RepeatedRefund.class),
                                        successes,
                                        request -> repeat(form.read(request), request.writes(Bill.FORMAT)))),
                RecordEndpoint.post(
                                636,
                                PATH + "/erase-guest",
                                Endpoint.Scope.OPERATE,
                                "Erases the guest's name and address")
                        .submits(BillCommand.EraseGuest.class, HotelDocuments.Attendance.class));
    }

    private static Endpoint<Hotels> attendance(int number, String action, String summary, Reservation.Status status) {
        return RecordEndpoint.post(number, PATH + action, Endpoint.Scope.WRITE, summary)
                .runs(
                        Reservation.Id.class,
                        RecordEndpoint.result(HotelDocuments.Attendance.class),
                        Answer.Success.DONE,
                        (id, request) -> Read.good(attend(id, status, request)));
    }

    private static Plan<Hotels> attend(Reservation.Id id, Reservation.Status status, Request request) {
        Route route = Route.of(id.tenant(), id.reservationId());
        if (!request.writes(Bill.FORMAT)) {
            return partitions -> Plan.submit(route, new StayCommand.NoteAttendance(id, status));
        }
        Plan<Hotels> attend = partitions -> Plan.submit(route, new BillCommand.AttendStay(id, status));
        return status == Reservation.Status.CHECKED_IN
                ? partitions -> Plan.submit(route, new BillCommand.CheckCards(id, "", true))
                        .then(() -> attend.begin(partitions))
                : attend;
    }

    private static Read<Verb.Intent<Hotels>> change(Request request, PaymentSettings payments) {
        RequestedChange asked = CHANGE.read(request);
        Reservation.Id id = asked.reservation();
        if (asked.accountId().isPresent() && asked.returnUrl().isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, "account_id", "send either account_id or return_url");
        }
        PaymentSettings.Ticket ticket =
                asked.returnUrl().isPresent() ? payments.ticket(id.tenant()) : PayBill.NO_TICKET;
        return Checkouts.intent(id, asked.accountId().orElse(PaymentOrder.HOME), place -> {
            ChangeReservation change =
                    new ChangeReservation(asked, ticket, place, request.find(Preconditions.IF_MATCH));
            return request.writes(Bill.FORMAT) || Senders.isHotel(request)
                    ? new AmendStay(change, Senders.isHotel(request))
                    : change;
        });
    }

    private static Read<Verb.Intent<Hotels>> repeat(Repeating asked, boolean hasBills) {
        return Checkouts.intent(asked.id, asked.accountId.orElse(asked.id.reservationId()), place -> {
            Optional<TransferOrder.Party> account = asked.accountId.map(name -> new TransferOrder.Party(name, place));
            return hasBills
                    ? new BillCommand.RefundAgain(asked.id, account)
                    : new StayCommand.RepeatRefunds(asked.id, account);
        });
    }

    private static Answer quote(Hotels committed, Simulating asked, long nowNanos, boolean hasBills) {
        Optional<Reservation> now = committed.reservations.find(asked.id);
        if (now.isEmpty()) {
            return Answer.rejected(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Bill bill = committed.bill(now.get());
        LocalDate today = committed.today(asked.id, nowNanos);
        Rebooking rebooking = new Rebooking(
                committed, now.get(), asked.wish, hasBills ? Amendment.firstOpen(bill, today) : LocalDate.EPOCH);
        Optional<Answer> refusal = rebooking.refusal(nowNanos);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Folio.Target target = rebooking.target();
        Amendment next = hasBills
                ? Amendment.of(committed, now.get(), target, today, asked.by.equals(Optional.of("hotel")))
                : new Amendment(target, Charges.of(target, List.of(), true));
        long total = next.charges().total(bill.taxes());
        Denomination money = committed.money(asked.id);
        return Answer.done(new Quote(
                asked.id,
                money.format(total),
                money.format(total - bill.total()),
                HotelDocuments.rates(next.target().nights(), money),
                next.charges().taxLines(bill.taxes(), money),
                money.format(next.charges().fees())));
    }
}
