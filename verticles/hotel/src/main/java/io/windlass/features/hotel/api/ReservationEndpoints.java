package io.windlass.features.hotel.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.get;

import io.windlass.features.hotel.billing.DraftForUser;
import io.windlass.features.hotel.rules.MakeDraft;
import io.windlass.features.hotel.rules.MakeDraftOnce;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The endpoints of guests. */
public final class ReservationEndpoints {
    private static final String ALL_PATH = "/v1/reservations";
    static final String PATH = ALL_PATH + "/{reservation_id}";
    private static final String DRAFT_PATH = ALL_PATH + "/draft";

    private static final RecordRequest<MakeDraft> DRAFT =
            RecordRequest.of(MakeDraft.class, Endpoint.Method.POST, DRAFT_PATH);
    private static final Field<String> KEY =
            Field.optional("idempotency_key", FieldTypes.name(FieldType.INVALID_FIELD), "click-1");
    private static final Field<String> USER = Field.optional("user", FieldTypes.name(FieldType.INVALID_FIELD), "ann");

    /** All endpoints, with card payments at the provider of {@code payments}. */
    public static List<Endpoint<Hotels>> all(
            PaymentSettings payments, Function<Verb.Intent<Hotels>, Plan<Hotels>> plans) {
        return List.of(
                new Endpoint<>(
                        621,
                        Endpoint.Method.POST,
                        DRAFT_PATH,
                        WRITE,
                        "Holds rooms and locks their price",
                        with(DRAFT.fields(), KEY, USER),
                        Optional.of(KEY),
                        new Verb.Submit<>(
                                RecordEndpoint.result(HotelDocuments.Draft.class),
                                List.of(Success.CREATED),
                                request -> draft(request, payments))),
                Checkouts.endpoint(ALL_PATH, payments, plans),
                get(623, PATH, READ, "Reads a reservation")
                        .serves(
                                Reservation.Id.class,
                                form -> new Verb.Ask<Hotels>(
                                        RecordEndpoint.result(Booking.class),
                                        request -> DeskQuestion.ShowReservation.of(form.read(request), request))),
                ReservationWatcher.endpoint(PATH + "/live"),
                Cancellations.ENDPOINT,
                ListStuckRefunds.ENDPOINT,
                list(),
                EndUser.erasure(
                        RecordEndpoint.post(
                                649,
                                EndUser.PATH + "/erase-guest",
                                Endpoint.Scope.OPERATE,
                                "Erases the guest in all reservations of a user"),
                        GuestErasure::new));
    }

    private ReservationEndpoints() {}

    static List<Field<?>> with(List<Field<?>> fields, Field<?>... more) {
        return Stream.concat(fields.stream(), Stream.of(more)).toList();
    }

    private static Read<Verb.Intent<Hotels>> draft(Request request, PaymentSettings payments) {
        MakeDraft draft = DRAFT.read(request);
        Route route = Route.of(request.tenant(), draft.stay().hotelId());
        if (request.find(USER).isPresent() || request.principal().user().isPresent()) {
            String key = request.find(KEY)
                    .orElseGet(() -> payments.ticket(request.tenant()).token());
            // No name has a line break, so each user has keys of its own.
            return Senders.user(request, request.find(USER))
                    .then(user -> Read.good(
                            new Verb.Intent<>(route, new DraftForUser(CommandId.of(user + "\n" + key), user, draft))));
        }
        return Read.good(request.find(KEY)
                .map(key -> new Verb.Intent<>(route, new MakeDraftOnce(CommandId.of(key), draft)))
                .orElseGet(() -> new Verb.Intent<>(route, draft)));
    }

    private static Endpoint<Hotels> list() {
        return ListSearch.of(
                get(627, ALL_PATH, READ, "Lists all reservations, or those of a guest")
                        .serves(
                                ListGuestReservations.Asked.class,
                                form -> new Verb.Ask<Hotels>(
                                        RecordEndpoint.result(ListGuestReservations.GuestReservations.class),
                                        request -> ListGuestReservations.of(form.read(request), request))),
                "reservation_id",
                "guest");
    }
}
