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
                    ?dry_run: Only shows the refund.
                    PUT /v1/hotels/{hotel_id}: An empty cancellation restores the default, as null does.
                    POST /v1/hotels/{hotel_id}/inventory: The members that a change omits keep their values.
                    POST /v1/reservations/draft: Each end user has separate idempotency keys.
                    POST /v1/reservations: Of simultaneous payments from an account, one gets 201 and the others \
                    200. Requests to pay by card share one checkout page. If the card was charged first, an account \
                    is not debited; a later charge is refunded. Each payment keeps the rate of commission of its \
                    day. An account of payments can neither pay a stay nor get its refund.
                    GET /v1/reservations/stuck: It also has the stays whose guest owes money after a failed debit, a \
                    chargeback or a voided credit.
                    POST /v1/reservations/{reservation_id}/change: A guest who has checked in keeps check_in. \
                    Restrictions apply only to what changes, and drafts change for free. Rooms that go are cancelled \
                    newest first. A room that moves to another type keeps its policy. A room that gets the deadlines \
                    of a new booking keeps its price, and its policy if that never refunds less. Without a coming \
                    night, other rooms or rates get stay-ended. After a check-out or a no-show, further nights or \
                    rooms need a check-in first. A pending change is dropped by another change, the end of the stay, \
                    or a check-in that contradicts it.
                    POST /v1/reservations/{reservation_id}/credits: The guest keeps the credit through changes. A \
                    refund that was made elsewhere shows as a credit of the kind refund.
                    POST /v1/reservations/{reservation_id}/credits/{credit_id}/void: The refund of the credit stops \
                    if it still waits or has failed.
                    POST /v1/reservations/{reservation_id}/end-debt: The waiver becomes a line of the folio. A stuck \
                    refund or commission cannot be waived, and gets 400.
                    """);

    private HotelGlossary() {}
}
