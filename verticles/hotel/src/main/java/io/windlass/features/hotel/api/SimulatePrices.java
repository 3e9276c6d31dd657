package io.windlass.features.hotel.api;

import io.windlass.features.hotel.rules.OwnerCommand;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotel.PriceStep;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Asks what nights would cost if their prices followed other steps. */
record SimulatePrices(
        Hotel.Id id,
        @Property(value = "The steps to try.", max = 20) List<PriceStep> steps,

        @Property(value = "The first night.", example = "2027-03-01")
        LocalDate from,

        @Property(value = "The day after the last night.", example = "2027-03-04")
        LocalDate to)
        implements Question<Hotels> {
    /** The answer. */
    record Told(
            @Property("Each night, in each type of room.") List<Night> nights) implements RecordDocument {}

    /** A night. */
    record Night(
            @Property(value = "The night.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "The type of room.", example = "double")
            String roomType,

            @Property(value = "The simulated rate.", example = "187.50", type = AmountType.class)
            String rate) {}

    @Override
    public Finding<Hotels> ask(Hotels committed, Moment now) {
        Optional<Hotel> hotel = committed.hotel(id);
        if (hotel.isEmpty()) {
            return new Finding.Found<>(Answer.rejected(HotelRejection.HOTEL_NOT_FOUND));
        }
        Optional<Malformed> wrong = Stay.wrong("to", from, to, Stay.NIGHTS_MAX);
        return new Finding.Found<>(
                wrong.isPresent() ? wrong.get() : Answer.done(new Told(nights(committed, hotel.get()))));
    }

    private List<Night> nights(Hotels committed, Hotel hotel) {
        List<PriceStep> sorted = OwnerCommand.SetRoomPrices.sorted(steps);
        List<RoomType> types = Availability.roomTypes(committed, hotel);
        return from.datesUntil(to)
                .flatMap(date -> types.stream().map(type -> committed.offer(hotel, type, date)))
                .map(offer -> new Night(
                        offer.night().id().date(),
                        offer.type().id().roomType(),
                        hotel.money().format(offer.price(sorted))))
                .toList();
    }
}
