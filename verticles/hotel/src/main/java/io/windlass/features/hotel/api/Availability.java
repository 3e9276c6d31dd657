package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Offer;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.features.hotel.state.Selling;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.Tax;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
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

/** Asks for the rooms that a hotel has for a stay. */
record Availability(
        Hotel.Id id,

        @Property(value = "The first night.", example = "2027-03-01")
        LocalDate from,

        @Property(value = "The check-out date.", example = "2027-03-04")
        LocalDate to,

        @Property(value = "The guests per room.", example = "2", min = 1, max = 20, defaultValue = "1")
        int guests)
        implements Question<Hotels> {
    private static final int TYPES_MAX = 200;

    /** The answer. */
    record Told(
            Hotel.Id id,

            @Property(value = "The currency of its prices.", example = "USD")
            String currency,

            @Property("The room types that fit the guests.") List<Room> roomTypes)
            implements RecordDocument {}

    /** A type of room. */
    record Room(
            @Property(value = "The type of room.", example = "double")
            String roomType,

            @Property(value = "Rooms for the whole stay.", example = "20")
            int roomsLeft,

            @Property(value = "The price of one room.", example = "450.00", type = AmountType.class)
            String total,

            @Property(value = "The restriction that forbids this stay.", example = "min_stay", omitted = true)
            Optional<String> restricted,

            @Property("Each night.") List<Free> nights,
            Tax.Lines lines) {}

    /** A night. */
    record Free(
            @Property(value = "The night.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "Rooms for this night.", example = "20")
            int roomsLeft,

            @Property(value = "The price of one room.", example = "150.00", type = AmountType.class)
            String rate) {}

    @Override
    public Finding<Hotels> ask(Hotels committed, Moment now) {
        Optional<Hotel> hotel = committed.hotel(id);
        if (hotel.isEmpty()) {
            return new Finding.Found<>(Answer.rejected(HotelRejection.HOTEL_NOT_FOUND));
        }
        Optional<Malformed> wrong = Stay.wrong("to", from, to, Stay.NIGHTS_MAX);
        if (wrong.isPresent()) {
            return new Finding.Found<>(wrong.get());
        }
        List<Room> rooms = roomTypes(committed, hotel.get()).stream()
                .filter(type -> type.description().guests() >= guests)
                .map(type -> room(committed, hotel.get(), type))
                .toList();
        return new Finding.Found<>(Answer.done(new Told(id, hotel.get().money().code(), rooms)));
    }

    static List<RoomType> roomTypes(Hotels committed, Hotel hotel) {
        return committed.byHotel.between(hotel.number(), 0, Long.MAX_VALUE, TYPES_MAX);
    }

    private Room room(Hotels committed, Hotel hotel, RoomType type) {
        Selling selling = Selling.of(committed, hotel, type, from, to);
        Denomination money = hotel.money();
        List<Tax> taxes = committed.terms(id).taxes();
        List<Reservation.Price> prices = selling.prices();
        long total = Tax.total(taxes, prices, 1);
        return new Room(
                type.id().roomType(),
                selling.nights().stream().mapToInt(Offer::shown).min().orElse(0),
                money.format(total),
                selling.restriction().map(Selling.Rule::word),
                selling.nights().stream()
                        .map(night -> new Free(night.night().id().date(), night.shown(), money.format(night.price())))
                        .toList(),
                Tax.lines(taxes, prices, 1, money));
    }
}
