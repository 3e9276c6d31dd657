package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Night;
import io.windlass.features.hotel.state.Offer;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.features.hotel.state.Selling;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.record.Property;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks and prices a change of a reservation. Reads rows by key, and changes nothing. */
public final class Rebooking {
    private final Hotels state;
    private final Reservation now;
    private final Hotel hotel;
    private final Bill bill;
    private final long nowNanos;
    private final LocalDate tonight;
    private final LocalDate firstOpen;
    private final StayRules rules;
    private final OwnPrice price;
    private final boolean isOverruling;
    private final Stay stay;
    private final Optional<RoomType> type;

    /** The members of a stay that change; the others keep their values. */
    public record Wish(
            @Property(value = "The type of room.", example = "double")
            Optional<String> roomType,

            @Property(value = "The first night.", example = "2027-03-01")
            Optional<LocalDate> checkIn,

            @Property(value = "The check-out date.", example = "2027-03-04")
            Optional<LocalDate> checkOut,

            @Property(value = "The number of rooms.", example = "1", min = 1, max = 100)
            Optional<Integer> rooms,

            @Property("The guest, who is replaced as a whole.")
            Optional<Stay.Guest> guest) {}

    /** A change; with the price {@code byHotel} it is the hotel's. */
    public Rebooking(
            Hotels state, StayRules rules, Reservation now, Wish wish, Optional<OwnPrice> byHotel, long nowNanos) {
        Stay old = now.stay();
        this.state = state;
        this.bill = state.bill(now);
        this.now = bill.asPaid(now);
        this.hotel = state.hotel(now.id());
        this.rules = rules;
        this.price = byHotel.orElse(OwnPrice.NONE);
        this.isOverruling = byHotel.isPresent() && rules.isOverrulable();
        this.nowNanos = nowNanos;
        this.tonight = rules.tonight(hotel, nowNanos);
        LocalDate first = rules.firstOpen(hotel, now, nowNanos);
        this.firstOpen = bill.firstOpen(
                now.status().holdsRooms() ? first : bill.charges().firstFreed(first));
        this.stay = new Stay(
                old.hotelId(),
                wish.roomType.orElse(old.roomType()),
                wish.checkIn.orElse(old.checkIn()),
                wish.checkOut.orElse(old.checkOut()),
                wish.rooms.orElse(old.rooms()),
                wish.guest.orElse(old.guest()));
        this.type = state.roomTypes.find(new RoomType.Id(now.id().tenant(), stay.hotelId(), stay.roomType()));
    }

    public LocalDate today() {
        return hotel.today(nowNanos);
    }

    /** The first night that can change. */
    public LocalDate firstOpen() {
        return firstOpen;
    }

    /** See {@link OwnPrice#of}. */
    public long rate(long usual, long sold) {
        return price.of(usual, sold, hotel.money());
    }

    /** The reason why the change is not possible. The other methods need it to be empty. */
    public Optional<Answer> refusal() {
        return price.refusal(hotel.money())
                .or(this::ofStatus)
                .or(() -> ofDates(bill.isConfirmed() ? firstOpen : tonight))
                .or(this::ofRooms);
    }

    /** The stay after the change. Nights that need more rooms have today's price. */
    public Folio.Target target() {
        List<Reservation.Price> prices = new ArrayList<>();
        for (Offer night : selling().nights()) {
            LocalDate date = night.night().id().date();
            prices.add(
                    needsMore(night)
                            ? new Reservation.Price(date, rate(night.price(), night.price()))
                            : now.nights().get((int)
                                    ChronoUnit.DAYS.between(now.stay().checkIn(), date)));
        }
        return new Folio.Target(type.orElseThrow().number(), stay, List.copyOf(prices));
    }

    private Optional<Answer> ofStatus() {
        if (!isOverruling && now.status().isPaid() && !now.status().holdsRooms()) {
            return Optional.of(HotelRejection.wrongStatus(now.status()));
        }
        return switch (now.status()) {
            case PAID, CHECKED_IN, CHECKED_OUT, NO_SHOW ->
                refusedIf(
                        bill.has(one -> one.payment().state() == Movement.State.ORDERED),
                        HotelRejection.PAYMENT_PENDING);
            case DRAFT -> refusedIf(now.heldUntilNanos() <= nowNanos, HotelRejection.DRAFT_EXPIRED);
            case EXPIRED -> refusedIf(true, HotelRejection.DRAFT_EXPIRED);
            case PENDING -> refusedIf(true, HotelRejection.PAYMENT_PENDING);
            case CANCELLED -> refusedIf(true, HotelRejection.ALREADY_CANCELLED);
        };
    }

    private Optional<Answer> ofDates(LocalDate today) {
        boolean keepsArrival = stay.checkIn().equals(now.stay().checkIn());
        if (now.stay().checkOut().isBefore(today)) {
            return refusedIf(true, HotelRejection.STAY_ENDED);
        }
        if (!keepsArrival && now.status().isPaid() && now.status() != Reservation.Status.PAID) {
            return Optional.of(HotelRejection.wrongStatus(now.status()));
        }
        if (keepsArrival && stay.checkOut().isBefore(today)) {
            return Optional.of(new Malformed(Stay.INVALID, "check_out", "check_out lies in the past"));
        }
        return stay.wrong(keepsArrival ? stay.checkIn() : today).map(Answer.class::cast);
    }

    private Optional<Answer> ofRooms() {
        if (type.isEmpty()) {
            return refusedIf(true, HotelRejection.ROOM_TYPE_NOT_FOUND);
        }
        Stay old = now.stay();
        boolean changesRooms = !stay.roomType().equals(old.roomType())
                || stay.rooms() != old.rooms()
                || price.rate().isPresent();
        if (changesRooms && rules.isOver(stay, firstOpen)) {
            return refusedIf(true, HotelRejection.STAY_ENDED);
        }
        if (!now.status().holdsRooms() && (stay.checkOut().isAfter(old.checkOut()) || stay.rooms() > old.rooms())) {
            return Optional.of(HotelRejection.wrongStatus(now.status()));
        }

        Selling selling = selling();
        RoomType.Id id = type.get().id();
        boolean isOffSale =
                state.roomType(id).isEmpty() && selling.nights().stream().anyMatch(this::needsMore);
        if (isOffSale) {
            return refusedIf(true, state.missing(id));
        }
        return isOverruling
                ? selling.shortage(stay.rooms(), this::needsMore)
                : selling.refusal(stay.rooms(), this::needsMore);
    }

    private static Optional<Answer> refusedIf(boolean isRefused, HotelRejection why) {
        return isRefused ? Optional.of(Answer.rejected(why)) : Optional.empty();
    }

    private boolean needsMore(Offer night) {
        Night.Id id = night.night().id();
        return !id.date().isBefore(firstOpen) && Folio.Target.of(now).rooms(id) < stay.rooms();
    }

    private Selling selling() {
        Selling all = Selling.of(state, hotel, type.orElseThrow(), stay.checkIn(), stay.checkOut());
        return new Selling(all.nights().stream().map(this::forThisGuest).toList(), forThisGuest(all.departure()));
    }

    /** A night without the guest's own rooms, and without the restrictions of what stays. */
    private Offer forThisGuest(Offer offer) {
        Night night = offer.night();
        Stay old = now.stay();
        boolean isOtherType = !stay.roomType().equals(old.roomType());
        boolean isOtherArrival = (isOtherType && !old.checkIn().isBefore(firstOpen))
                || !stay.checkIn().equals(old.checkIn());
        boolean isOtherDeparture = isOtherType || !stay.checkOut().equals(old.checkOut());
        int own = bill.held(night.id());
        Night.Terms terms = night.terms();
        return new Offer(
                hotel,
                offer.type(),
                night.plus(-own)
                        .with(new Night.Terms(
                                terms.rate(),
                                terms.rooms(),
                                isOtherArrival || isOtherDeparture ? terms.minStay() : 1,
                                terms.stopSell() && needsMore(offer),
                                terms.closedToArrival() && isOtherArrival,
                                terms.closedToDeparture() && isOtherDeparture)));
    }
}
