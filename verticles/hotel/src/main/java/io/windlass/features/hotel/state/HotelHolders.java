package io.windlass.features.hotel.state;

import io.windlass.kernel.ports.memory.Holder;
import java.util.Optional;

/** A hotel holds the memory of its catalogue, nights and reservations. */
public final class HotelHolders {
    private static final Holder.Kind HOTEL = new Holder.Kind("hotel", "reset the inventory of its distant nights");

    private HotelHolders() {}

    public static Optional<Holder> of(Hotel.Id id) {
        return Optional.of(HOTEL.of(id.tenant(), id.hotelId()));
    }

    /** The holder of a committed row; empty for the partition's own rows. */
    public static Optional<Holder> ofRow(Hotels committed, Object row) {
        return switch (row) {
            case NightBlock block -> ofRoomType(committed, block.id().roomType());
            case Night night -> ofRoomType(committed, night.id().roomType());
            case Hotel hotel -> of(hotel.id());
            case HotelTerms terms -> of(terms.id());
            case RoomType type -> of(type.id().hotel());
            case UnpaidRooms unpaid -> of(unpaid.id().hotel());
            case Reservation reservation -> of(reservation.id().hotelId());
            case Bill bill -> of(bill.id().hotelId());
            case StayWebhook webhook -> of(webhook.reservation().hotelId());
            default -> committed.older.holder(row);
        };
    }

    private static Optional<Holder> ofRoomType(Hotels committed, int number) {
        return committed.typeInMemory(number).flatMap(type -> of(type.id().hotel()));
    }
}
