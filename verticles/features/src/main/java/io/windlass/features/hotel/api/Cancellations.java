package io.windlass.features.hotel.api;

import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;

import io.windlass.features.hotel.rules.CancelReservation;
import io.windlass.features.hotel.rules.CancelReservation.Terms;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Stay;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.time.ZoneId;
import java.util.Comparator;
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

    private static final Field<String> BY =
            Field.optional("by", FieldTypes.choice(List.of("guest", "hotel"), word -> word), "guest");

    static final Endpoint<Hotels> ENDPOINT = new Endpoint<>(
            624,
            Endpoint.Method.POST,
            ReservationEndpoints.PATH + "/cancel",
            new Access.Raised(
                    WRITE, Endpoint.Scope.OPERATE, List.of(new Access.Condition<>(BY, "hotel"::equals, "hotel"))),
            "Cancels and refunds a reservation",
            List.of(CANCELLED_ID, REASON, DRY_RUN, BY),
            Optional.empty(),
            new Verb.Run<>(
                    RecordEndpoint.result(HotelDocuments.Cancellation.class),
                    List.of(Answer.Success.DONE),
                    Cancellations::cancel));

    private Cancellations() {}

    private static Read<Plan<Hotels>> cancel(Request request) {
        Reservation.Id id = new Reservation.Id(request.tenant(), request.get(CANCELLED_ID));
        Route route = Route.of(request.tenant(), id.reservationId());
        TermsQuestion question = new TermsQuestion(id);
        boolean isDryRun = request.find(DRY_RUN).equals(Optional.of("true"));
        boolean isByHotel = request.find(BY).equals(Optional.of("hotel"));
        String reason = request.find(REASON).orElse("");
        return Read.good(partitions -> Plan.ask(route, question)
                .then(() -> Plan.submit(
                        route,
                        new CancelReservation(id, reason, isDryRun, isByHotel ? Terms.OF_HOTEL : question.terms))));
    }

    /** Computes the refund deadlines in the hotel's time zone. */
    private static final class TermsQuestion implements Question<Hotels> {
        private final Reservation.Id id;
        private List<Terms> terms = List.of();

        TermsQuestion(Reservation.Id id) {
            this.id = id;
        }

        @Override
        public Finding<Hotels> ask(Hotels committed, Moment now) {
            Optional<Reservation> found = committed.reservations.find(id);
            if (found.isEmpty()) {
                return new Finding.Found<>(Answer.rejected(HotelRejection.RESERVATION_NOT_FOUND));
            }
            Hotel hotel = committed.hotels.find(id.hotelId()).orElseThrow();
            ZoneId zone = ZoneId.of(hotel.profile().timeZone());
            terms = found.get().cancellation().stream()
                    .sorted(Comparator.comparingInt(Hotel.RefundStep::daysBefore)
                            .reversed())
                    .map(step -> terms(found.get().stay(), step, zone))
                    .toList();
            return new Finding.Found<>(Answer.done());
        }

        /** A step applies until the end of its last day. */
        private static Terms terms(Stay stay, Hotel.RefundStep step, ZoneId zone) {
            long end = stay.checkIn()
                    .minusDays(step.daysBefore() - 1L)
                    .atStartOfDay(zone)
                    .toEpochSecond();
            return new Terms(end * 1_000_000_000, step.refundPercent());
        }
    }
}
