package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.EndUser;

/** Erases the guest of each reservation of a user, which takes it off the user's list. */
record GuestErasure(EndUser user) implements Plan<Hotels> {
    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        return Plan.each(ListGuestReservations.routes(partitions), this::erase).map(any -> OK);
    }

    private Step<Hotels, Answer> erase(Route route) {
        return ListGuestReservations.newestOf(user.tenant(), user.userId(), route)
                .then(found -> found.isEmpty()
                        ? Plan.done(OK)
                        : Plan.each(found, id -> Plan.submit(route, new BillCommand.EraseGuest(id)))
                                .then(() -> erase(route)));
    }
}
