package io.windlass.features.hotel.api;

import io.windlass.features.hotel.billing.Amendment;
import io.windlass.features.hotel.rules.OwnPrice;
import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.features.hotel.state.Tax;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** The endpoint that previews the price of a change. */
final class ChangeQuotes {
    static final Endpoint<Hotels> ENDPOINT = RecordEndpoint.post(
                    629,
                    ReservationEndpoints.PATH + "/change/simulate",
                    Endpoint.Scope.READ,
                    "Previews the price of a change")
            .<Hotels, Simulating>asks(
                    Simulating.class,
                    Quote.class,
                    (asked, request) -> (committed, now) -> new Finding.Found<>(
                            quote(committed, asked, Math.max(now.timeNanos(), request.timeNanos()))));

    /** A request to price a change. */
    private record Simulating(
            Reservation.Id id,
            Rebooking.Wish wish,

            @Property(example = "guest", pattern = "^(guest|hotel)$")
            Optional<String> by,

            OwnPrice price) {}

    /** The price of a change. */
    record Quote(
            Reservation.Id id,

            @Property(value = "The price after the change.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The rise of the price; negative if it falls.", example = "-120.00")
            String difference,

            @Property(
                    value = "The part of a fall that the guest has not paid, or has got back already.",
                    example = "20.00",
                    omitted = true)
            Optional<String> notRefunded,

            @Property("The price of each night.") List<HotelDocuments.NightRate> nights,
            Tax.Lines lines,

            @Property(value = "The part of the total that the policy keeps of cancelled nights.", example = "0.00")
            String changeFees)
            implements RecordDocument {}

    private ChangeQuotes() {}

    private static Answer quote(Hotels committed, Simulating asked, long nowNanos) {
        boolean isHotel = asked.by.equals(Optional.of("hotel"));
        Read<Optional<OwnPrice>> price = Senders.byHotel(isHotel, asked.price);
        if (price instanceof Read.Bad<Optional<OwnPrice>> bad) {
            return bad.why();
        }
        Optional<Reservation> now = committed.reservations.find(asked.id);
        if (now.isEmpty()) {
            return Answer.rejected(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Bill bill = committed.bill(now.get());

        StayRules rules = committed.rules();
        Rebooking rebooking = new Rebooking(committed, rules, now.get(), asked.wish, price.orElseThrow(), nowNanos);
        Optional<Answer> refusal = rebooking.refusal();
        if (refusal.isPresent()) {
            return refusal.get();
        }

        Amendment next = Amendment.of(committed, now.get(), rebooking, rules, isHotel);
        List<Long> taxAmounts = rules.taxAmounts(bill, next.charges());
        long total = next.charges().total(taxAmounts);
        if (!next.fits(bill, total)) {
            return Answer.rejected(HotelRejection.TOO_MANY_CHANGES);
        }

        Denomination money = committed.money(asked.id);
        return Answer.done(new Quote(
                asked.id,
                money.format(total),
                money.format(bill.difference(total)),
                Optional.of(bill.notRefunded(total)).filter(units -> units > 0).map(money::format),
                HotelDocuments.rates(next.target().nights(), money),
                Tax.lines(bill.taxes(), next.charges().price(), taxAmounts, money),
                money.format(next.charges().fees())));
    }
}
