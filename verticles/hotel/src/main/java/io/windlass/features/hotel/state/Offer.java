package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Hotel.PriceStep;
import java.util.List;

/** The current availability and price of a night. */
public record Offer(Hotel hotel, RoomType type, Night night) {
    private static final int PERCENT = 100;

    /** The number of usable rooms. */
    public int rooms() {
        return night.terms().rooms().orElse(type.description().rooms());
    }

    /** The rooms left to sell; negative if the capacity was cut below the bookings. */
    public int left() {
        int percent = PERCENT + hotel.profile().overbookingPercent();
        return rooms() * percent / PERCENT - night.taken();
    }

    /** Rooms as guests see them. */
    public int shown() {
        return night.terms().stopSell() ? 0 : Math.max(0, left());
    }

    public long price() {
        return price(hotel.steps());
    }

    /** The price of a room if it followed these steps, rounded half up. */
    public long price(List<PriceStep> steps) {
        long occupancy = rooms() == 0 ? PERCENT : (long) night.taken() * PERCENT / rooms();
        int factor = PERCENT;
        for (PriceStep step : steps) {
            factor = step.occupancyPercent() <= occupancy ? step.factorPercent() : factor;
        }
        long rate = night.terms().rate().orElse(type.rate());
        return (rate * factor + PERCENT / 2) / PERCENT;
    }
}
