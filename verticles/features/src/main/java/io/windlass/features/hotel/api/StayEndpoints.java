package io.windlass.features.hotel.api;

import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.rules.RequestedChange;
import io.windlass.features.hotel.rules.StayCommand;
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
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;

/** The endpoints that change a reservation, follow its stay, and repeat its refunds. */
public final class StayEndpoints {
    private static final String PATH = ReservationEndpoints.PATH;
    private static final RecordRequest<RequestedChange> CHANGE =
            RecordRequest.of(RequestedChange.class, Endpoint.Method.POST, PATH + "/change");
    private static final RecordRequest<Repeating> REFUND =
            RecordRequest.of(Repeating.class, Endpoint.Method.POST, PATH + "/refund");

    /** A request to repeat refused refunds. */
    private record Repeating(
            Reservation.Id id,

            @Property(value = "The account that gets what the wallet has refused.", example = "alice")
            Optional<String> accountId) {}

    /** A request to price a change. */
    private record Simulating(Reservation.Id id, Rebooking.Wish wish) {}

    /** The price of a change. */
    record Quote(
            Reservation.Id id,

            @Property(value = "The price after the change.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The rise of the price; negative if it falls.", example = "-120.00")
            String difference,

            @Property("The price of each night.") List<HotelDocuments.NightRate> nights,
            Tax.Lines lines)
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
                        Endpoint.Scope.WRITE,
                        "Changes dates, rooms or guest, and pays or refunds the difference",
                        Preconditions.withIfMatch(CHANGE.fields()),
                        CHANGE.id(),
                        new Verb.Submit<>(
                                RecordEndpoint.result(HotelDocuments.ChangedStay.class),
                                successes,
                                request ->
                                        change(CHANGE.read(request), request.find(Preconditions.IF_MATCH), payments))),
                RecordEndpoint.post(
                                629, PATH + "/change/simulate", Endpoint.Scope.READ, "Previews the price of a change")
                        .<Hotels, Simulating>asks(
                                Simulating.class,
                                Quote.class,
                                (asked, request) -> (committed, now) ->
                                        new Finding.Found<>(quote(committed, asked, request.timeNanos()))),
                attendance(630, "/check-in", "Checks the guest in", Reservation.Status.CHECKED_IN),
                attendance(631, "/check-out", "Checks the guest out", Reservation.Status.CHECKED_OUT),
                attendance(632, "/no-show", "Records that the guest has not come", Reservation.Status.NO_SHOW),
                new Endpoint<>(
                        633,
                        Endpoint.Method.POST,
                        PATH + "/refund",
                        Endpoint.Scope.OPERATE,
                        "Repeats refused refunds, also to another account",
                        REFUND.fields(),
                        Optional.empty(),
                        new Verb.Submit<>(
                                RecordEndpoint.result(HotelDocuments.RepeatedRefund.class),
                                successes,
                                request -> repeat(REFUND.read(request)))));
    }

    private static Endpoint<Hotels> attendance(int number, String action, String summary, Reservation.Status status) {
        return RecordEndpoint.post(number, PATH + action, Endpoint.Scope.WRITE, summary)
                .submits(
                        Reservation.Id.class,
                        HotelDocuments.Attendance.class,
                        (id, request) -> Read.<Command<Hotels>>good(new StayCommand.NoteAttendance(id, status)));
    }

    private static Read<Verb.Intent<Hotels>> change(
            RequestedChange asked, Optional<String> tags, PaymentSettings payments) {
        Reservation.Id id = asked.reservation();
        if (asked.accountId().isPresent() && asked.returnUrl().isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, "account_id", "send either account_id or return_url");
        }
        PaymentSettings.Ticket ticket = asked.returnUrl().isPresent()
                ? payments.ticket(id.tenant())
                : new PaymentSettings.Ticket("", "", false);
        return Checkouts.intent(
                id,
                asked.accountId().orElse(PaymentOrder.HOME),
                place -> new ChangeReservation(asked, ticket, place, tags));
    }

    private static Read<Verb.Intent<Hotels>> repeat(Repeating asked) {
        return Checkouts.intent(
                asked.id,
                asked.accountId.orElse(asked.id.reservationId()),
                place -> new StayCommand.RepeatRefunds(
                        asked.id, asked.accountId.map(account -> new TransferOrder.Party(account, place))));
    }

    private static Answer quote(Hotels committed, Simulating asked, long nowNanos) {
        Optional<Reservation> now = committed.reservations.find(asked.id);
        if (now.isEmpty()) {
            return Answer.rejected(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Rebooking rebooking = new Rebooking(committed, now.get(), asked.wish);
        Optional<Answer> refusal = rebooking.refusal(nowNanos);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Folio.Target target = rebooking.target();
        List<Tax> taxes = committed.folio(asked.id).taxes();
        int rooms = target.stay().rooms();
        long total = Tax.total(taxes, target.nights(), rooms);
        Denomination money = committed.money(asked.id);
        return Answer.done(new Quote(
                asked.id,
                money.format(total),
                money.format(total - committed.total(now.get())),
                HotelDocuments.rates(target.nights(), money),
                Tax.lines(taxes, target.nights(), rooms, money)));
    }
}
