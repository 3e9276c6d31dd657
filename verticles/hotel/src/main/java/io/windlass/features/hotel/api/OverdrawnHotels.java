package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the first {@code count} hotels whose account is negative. No row has that fact, so it reads them in rounds. */
record OverdrawnHotels(int tenant, int count, int partitions) {
    private static final int ROUND_HOTELS = 1_000;

    /** A hotel that has refunded or withdrawn more than accounts have paid it. */
    record Overdrawn(
            Hotel.Id id,

            @Property(value = "Its account.", example = "hotel:h1")
            String accountId,

            @Property(value = "The missing amount.", example = "255.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency) {}

    Step<Hotels, List<Overdrawn>> after(Optional<String> cursor) {
        return after(cursor, new ArrayList<>());
    }

    private Step<Hotels, List<Overdrawn>> after(Optional<String> cursor, List<Overdrawn> found) {
        return Plan.readAll(partitions, new NextHotels(tenant, cursor)).then(parts -> {
            List<HotelMoney> next = Pages.joined(parts, one -> one.id.hotelId()).stream()
                    .limit(ROUND_HOTELS)
                    .toList();
            return Plan.read(Route.of(tenant, Hotel.ACCOUNT), new ReadAccounts(next))
                    .then(overdrawn -> {
                        found.addAll(overdrawn);
                        return next.size() < ROUND_HOTELS || found.size() >= count
                                ? Plan.done(found)
                                : after(
                                        Optional.of(
                                                next.get(ROUND_HOTELS - 1).id.hotelId()),
                                        found);
                    });
        });
    }

    private record HotelMoney(Hotel.Id id, Denomination money) {}

    private record NextHotels(int tenant, Optional<String> cursor) implements RowLookup<Hotels, List<HotelMoney>> {
        @Override
        public List<HotelMoney> read(Hotels committed, Moment now) {
            return committed
                    .names
                    .after(tenant, Optional.empty(), cursor)
                    .limit(ROUND_HOTELS)
                    .map(hotel -> new HotelMoney(hotel.id(), hotel.money()))
                    .toList();
        }
    }

    private record ReadAccounts(List<HotelMoney> hotels) implements RowLookup<Hotels, List<Overdrawn>> {
        @Override
        public List<Overdrawn> read(Hotels committed, Moment now) {
            return hotels.stream()
                    .flatMap(hotel -> committed
                            .accounts
                            .find(hotel.id.tenant(), hotel.id.account())
                            .filter(funds -> funds.posted() < 0)
                            .map(funds -> new Overdrawn(
                                    hotel.id,
                                    hotel.id.account(),
                                    hotel.money.format(-funds.posted()),
                                    hotel.money.code()))
                            .stream())
                    .toList();
        }
    }
}
