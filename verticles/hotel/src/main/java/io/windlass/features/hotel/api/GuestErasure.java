package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.EndUser;
import java.time.Duration;

/**
 * Erases the guest of each reservation of a user, which takes it off the user's list. A token cannot erase a guest whom
 * the hotel still needs to know.
 */
record GuestErasure(EndUser user, Request request) implements Plan<Hotels> {
    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        return Plan.each(ListGuestReservations.routes(partitions), this::erase).map(any -> OK);
    }

    private Step<Hotels, Answer> erase(Route route) {
        return ListGuestReservations.newestOf(user.tenant(), user.userId(), route)
                .then(found -> found.isEmpty()
                        ? Plan.done(OK)
                        : Plan.each(found, one -> erase(route, one)).then(() -> erase(route)));
    }

    private Step<Hotels, Answer> erase(Route route, Booking one) {
        if (request.principal().kind() == Principal.Kind.TOKEN && isOpen(one)) {
            String detail = "the reservation " + one.id().reservationId()
                    + " is not over or has overdue money: cancel or settle it first, or erase with an API key";
            return Plan.refuse(new Malformed(Malformed.FORBIDDEN, "user_id", detail));
        }
        return Plan.submit(route, new BillCommand.EraseGuest(one.id()));
    }

    /** Not every hotel records a check-out, so a stay also ends with its last day in UTC. */
    private boolean isOpen(Booking one) {
        boolean isPast = one.stay().checkOut().toEpochDay()
                < Duration.ofNanos(request.timeNanos()).toDays();
        return (one.status().isPaid() && one.status().holdsRooms() && !isPast)
                || one.bill()
                        .overdue()
                        .filter(money -> !money.equals("commission"))
                        .isPresent();
    }
}
