package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.billing.CancelStay;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** The endpoint that cancels a reservation. */
final class Cancellations {
    private static final int REASON_MAX = 200;
    private static final Field<String> CANCELLED_ID =
            Field.path("reservation_id", FieldTypes.name(FieldType.INVALID_FIELD), "h1:1k9x");
    private static final Field<String> REASON = Field.optional("reason", FieldTypes.words(REASON_MAX), "ill");
    private static final Field<String> DRY_RUN =
            Field.optionalQuery("dry_run", FieldTypes.choice(List.of("true", "false"), word -> word), "true");

    static final Endpoint<Hotels> ENDPOINT = new Endpoint<>(
            624,
            Endpoint.Method.POST,
            ReservationEndpoints.PATH + "/cancel",
            Senders.GUEST_OR_HOTEL,
            "Cancels and refunds a reservation",
            List.of(CANCELLED_ID, REASON, DRY_RUN, Senders.BY),
            Optional.empty(),
            new Verb.Run<>(
                    RecordEndpoint.result(HotelDocuments.Cancellation.class),
                    List.of(Answer.Success.DONE, Answer.Success.PENDING),
                    request -> Senders.user(request, Optional.empty()).then(user -> cancel(request, user))));

    private Cancellations() {}

    private static Read<Plan<Hotels>> cancel(Request request, String user) {
        Reservation.Id id = new Reservation.Id(request.tenant(), request.get(CANCELLED_ID));
        Route route = Route.of(request.tenant(), id.reservationId());

        boolean isDryRun = request.find(DRY_RUN).equals(Optional.of("true"));
        boolean isByHotel = Senders.isHotel(request);
        String reason = request.find(REASON).orElse("");
        if (isByHotel && !user.isEmpty()) {
            return Senders.forbidden("by");
        }
        BillCommand first = isDryRun
                ? new BillCommand.CheckCards(id, user, false)
                : new CancelStay(id, user, isByHotel, reason, false);
        // The dry run of a cancelled stay tells how its refund stands.
        return Read.good(partitions -> Plan.submit(route, first)
                .then(() -> Plan.submit(route, new CancelStay(id, user, isByHotel, reason, true))));
    }
}
