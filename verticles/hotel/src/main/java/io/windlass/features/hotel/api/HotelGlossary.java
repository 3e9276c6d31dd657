package io.windlass.features.hotel.api;

import io.windlass.kernel.field.Glossary;

/** Descriptions of the members of hotel requests and answers. */
public final class HotelGlossary {
    public static final Glossary GLOSSARY = Glossary.of("""
                    account_id: The wallet account that pays.
                    arrivals: The reservations that begin on that day.
                    by: Who asks; the hotel waives the policy and needs the scope operate.
                    cancellation: The refund steps, by days before arrival.
                    check_in: The first night.
                    check_out: The morning of departure.
                    currency: The code of the currency.
                    date: The night.
                    days_before: The least number of days before arrival.
                    email: The address for messages to the guest.
                    factor_percent: The price as a percentage of the usual rate.
                    guests: The number of guests per room.
                    held_until: The time until which rooms and price are kept.
                    hotel_id: The id of the hotel.
                    idempotency_key: Your key; repeating it returns the first draft.
                    if_match: The ETag that the document must still have.
                    name: The display name.
                    nights: The nights, each with its rate.
                    occupancy_percent: The occupancy from which the step applies, in percent.
                    over_capacity: The reservations to move to another hotel, cheapest first.
                    overbooking_percent: The rooms sold beyond capacity, in percent.
                    rate: The price of a room for the night.
                    reason: The reason of the cancellation.
                    refund: The money that the guest gets back.
                    refund_percent: The refund in percent.
                    reservation_id: The id of the reservation, made by the server.
                    reservations: The reservations.
                    restricted: The rule that keeps the room type from being booked for these \
                    nights.
                    room_type: The type of the room.
                    room_types: The room types, each with its price.
                    rooms: The number of rooms.
                    rooms_left: The number of rooms that can still be booked, overbooking \
                    included.
                    steps: The steps of the price, by occupancy.
                    time_zone: The time zone of the hotel, which its dates are in.
                    total: The price of all nights and rooms.
                    transaction_id: The id of the transfer that paid it.
                    user: The end user who owns the reservation.
                    HotelInventoryAnswer.nights: The number of nights that were changed.
                    """);

    private HotelGlossary() {}
}
