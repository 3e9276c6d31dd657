package io.windlass.features.hotel.api;

import io.windlass.features.hotel.rules.OwnerCommand;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Night;
import io.windlass.features.hotel.state.Offer;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Questions that read back what the owner has written. */
sealed interface CatalogueQuestion extends Question<Hotels> {
    /** Asks for the document that a command edits, so that both see the same entity tag. */
    static Question<Hotels> shown(Edit<Hotels> edit, Function<Hotels, HotelRejection> missing) {
        return (committed, now) -> Finding.found(edit.edited(committed), missing.apply(committed));
    }

    /** Asks for a page of room types. */
    record ListRoomTypes(
            Hotel.Id id,
            @Pages.Limit int limit,
            @Pages.Cursor Optional<String> cursor) implements CatalogueQuestion {
        @Override
        public Finding<Hotels> ask(Hotels committed, Moment now) {
            return Finding.found(
                    committed.hotel(id).map(hotel -> page(committed, hotel)), HotelRejection.HOTEL_NOT_FOUND);
        }

        private RoomTypeList page(Hotels committed, Hotel hotel) {
            Function<RoomType, String> name = type -> type.id().roomType();
            List<RoomType> all = Availability.roomTypes(committed, hotel).stream()
                    .filter(type -> name.apply(type).compareTo(cursor.orElse("")) > 0)
                    .sorted(Comparator.comparing(name))
                    .toList();
            return new RoomTypeList(
                    all.stream()
                            .limit(limit)
                            .map(type -> type.told(hotel.money()))
                            .toList(),
                    Pages.next(all, limit, name));
        }
    }

    /** A page of room types. */
    record RoomTypeList(
            @Property("The room types, by id.") List<RoomType.Told> roomTypes,
            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    /** Asks for the rates, rooms and restrictions of nights. */
    record ListInventory(
            RoomType.Id id,

            @Property(value = "The first night.", example = "2027-03-01")
            LocalDate from,

            @Property(value = "The day after the last night.", example = "2027-03-08")
            LocalDate to,

            @Pages.Limit int limit,

            @Property(value = "The next_cursor of the previous page.", example = "2027-03-02")
            Optional<LocalDate> cursor)
            implements CatalogueQuestion {
        @Override
        public Finding<Hotels> ask(Hotels committed, Moment now) {
            Optional<RoomType> type = committed.roomType(id);
            if (type.isEmpty()) {
                return new Finding.Found<>(Answer.rejected(committed.missing(id)));
            }
            Optional<Malformed> wrong = Stay.wrong("to", from, to, OwnerCommand.NIGHTS_MAX);
            if (wrong.isPresent()) {
                return new Finding.Found<>(wrong.get());
            }
            Hotel hotel = committed.hotel(id.hotel()).orElseThrow();
            LocalDate first = cursor.filter(from::isBefore).orElse(from);
            Optional<LocalDate> next = Optional.of(first.plusDays(limit)).filter(to::isAfter);
            return new Finding.Found<>(Answer.done(new Inventory(
                    committed.nights.between(type.get().number(), first, next.orElse(to)).stream()
                            .map(night -> InventoryNight.of(new Offer(hotel, type.get(), night)))
                            .toList(),
                    next.map(LocalDate::toString))));
        }
    }

    /** A page of nights. */
    record Inventory(
            @Property("Each night.") List<InventoryNight> nights,
            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    /** The terms of a night. */
    record InventoryNight(
            @Property(value = "The night.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "The price before price steps and taxes.", example = "150.00", type = AmountType.class)
            String rate,

            @Property(value = "The number of usable rooms.", example = "18")
            int rooms,

            @Property(value = "The held or paid rooms.", example = "3")
            int taken,

            @Property(value = "The shortest stay that may start on this day.", example = "2")
            int minStay,

            @Property("Whether sales are stopped.") boolean stopSell,
            @Property("Whether arrivals are forbidden.") boolean closedToArrival,
            @Property("Whether departures are forbidden.") boolean closedToDeparture) {
        static InventoryNight of(Offer offer) {
            Night night = offer.night();
            Night.Terms terms = night.terms();
            return new InventoryNight(
                    night.id().date(),
                    offer.hotel().money().format(offer.price(List.of())),
                    offer.rooms(),
                    night.taken(),
                    terms.minStay(),
                    terms.stopSell(),
                    terms.closedToArrival(),
                    terms.closedToDeparture());
        }
    }
}
