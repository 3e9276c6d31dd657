package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.billing.ChangeStay;
import io.windlass.features.hotel.billing.CreditCommand;
import io.windlass.features.hotel.billing.PayBill;
import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.OwnPrice;
import io.windlass.features.hotel.rules.RequestedChange;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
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
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import java.util.List;
import java.util.Optional;

/** The endpoints that change a reservation, follow its stay, and repeat its refunds. */
public final class StayEndpoints {
    private static final String PATH = ReservationEndpoints.PATH;
    private static final RecordRequest<Changing> CHANGE =
            RecordRequest.of(Changing.class, Endpoint.Method.POST, PATH + "/change");

    /** A request to change a stay. */
    private record Changing(RequestedChange asked, OwnPrice price) {}

    /** A request to repeat refused refunds. */
    private record Repeating(
            Reservation.Id id,

            @Property(value = "The account that gets the refused refunds.", example = "alice")
            Optional<String> accountId) {}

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
                        new Verb.Run<>(
                                RecordEndpoint.result(HotelDocuments.ChangedStay.class),
                                successes,
                                request -> change(request, payments))),
                ChangeQuotes.ENDPOINT,
                ShowFolio.ENDPOINT,
                RecordEndpoint.post(652, PATH + "/credits", Endpoint.Scope.OPERATE, "Gives the guest a credit")
                        .submits(
                                CreditCommand.GiveCredit.class,
                                Booking.class,
                                Answer.Success.CREATED,
                                Answer.Success.DONE),
                RecordEndpoint.post(653, PATH + "/credits/{credit_id}/void", Endpoint.Scope.OPERATE, "Voids a credit")
                        .submits(CreditCommand.VoidCredit.class, Booking.class),
                RecordEndpoint.post(651, PATH + "/end-debt", Endpoint.Scope.OPERATE, "Waives the guest's debt")
                        .submits(BillCommand.WaiveDebt.class, Booking.class),
                attendance(630, "/check-in", "Checks the guest in", Reservation.Status.CHECKED_IN),
                attendance(631, "/check-out", "Checks the guest out", Reservation.Status.CHECKED_OUT),
                attendance(632, "/no-show", "Records that the guest has not come", Reservation.Status.NO_SHOW),
                RecordEndpoint.post(
                                633,
                                PATH + "/refund",
                                Endpoint.Scope.OPERATE,
                                "Repeats refused refunds, also to another account, and books those of cash")
                        .serves(
                                Repeating.class,
                                form -> new Verb.Run<>(
                                        RecordEndpoint.result(HotelDocuments.RepeatedRefund.class),
                                        successes,
                                        request -> repeat(form.read(request), request))),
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
                        (id, request) -> Read.good(attend(id, status)));
    }

    private static Plan<Hotels> attend(Reservation.Id id, Reservation.Status status) {
        Route route = Route.of(id.tenant(), id.reservationId());
        Plan<Hotels> attend = partitions -> Plan.submit(route, new BillCommand.AttendStay(id, status));
        return status == Reservation.Status.CHECKED_IN
                ? partitions -> Plan.submit(route, new BillCommand.CheckCards(id, "", true))
                        .then(() -> attend.begin(partitions))
                : attend;
    }

    private static Read<Plan<Hotels>> change(Request request, PaymentSettings payments) {
        Changing changing = CHANGE.read(request);
        RequestedChange asked = changing.asked;

        Reservation.Id id = asked.reservation();
        if (asked.accountId().isPresent() && asked.returnUrl().isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, "account_id", "send either account_id or return_url");
        }
        PaymentSettings.Ticket ticket =
                asked.returnUrl().isPresent() ? payments.ticket(id.tenant()) : PayBill.NO_TICKET;
        return Senders.byHotel(Senders.isHotel(request), changing.price).then(price -> {
            Verb.Intent<Hotels> intent = Checkouts.intent(
                    id,
                    asked.accountId().orElse(PaymentOrder.HOME),
                    place -> new ChangeStay(
                            new ChangeReservation(asked, ticket, place, request.find(Preconditions.IF_MATCH)), price));
            return Checkouts.forAccount(
                    id,
                    asked.accountId(),
                    request,
                    Checkouts.withCommission(id, asked.accountId(), request, partitions -> Plan.submit(intent)));
        });
    }

    private static Read<Plan<Hotels>> repeat(Repeating asked, Request request) {
        Verb.Intent<Hotels> intent =
                Checkouts.intent(asked.id, asked.accountId.orElse(asked.id.reservationId()), place -> {
                    Optional<TransferOrder.Party> account =
                            asked.accountId.map(name -> new TransferOrder.Party(name, place));
                    return new BillCommand.RefundAgain(asked.id, account);
                });
        return Checkouts.forAccount(asked.id, asked.accountId, request, partitions -> Plan.submit(intent));
    }
}
