package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.hotel.state.Stay;
import io.windlass.kernel.field.FieldType;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rooms, nights, prices and drafts. */
class HotelTest {
    private static final String FIRST = "2027-03-01";
    private static final String THIRD = "2027-03-03";
    private static final String FOURTH = "2027-03-04";

    private final House house = House.with(2, "1000", "alice");

    @Test
    void theLastRoomIsSoldOnce() {
        house.draft(FIRST, FOURTH);
        house.draft(THIRD, FOURTH);
        assertEquals("sold-out {\"date\":\"2027-03-03\",\"rooms_left\":0}", house.draft("2027-03-02", "2027-03-05"));
        assertTrue(house.draft(FIRST, THIRD).startsWith("h1:"), "a free room is not sold");
    }

    @Test
    void aDraftAfterARestoreDoesNotGetTheIdOfALostOne() {
        House restored = House.with(2, "1000", "alice");
        restored.called().pass(Duration.ofSeconds(1));

        assertNotEquals(house.draft(FIRST, THIRD), restored.draft(FIRST, THIRD));
    }

    @Test
    void aHotelSellsMoreRoomsThanItHas() {
        house.rooms(20, "100");
        String put = "PUT /v1/hotels/{hotel_id}";
        assertTrue(house.hotel(put, "hotel_id", "h1", "name", "Quay", "currency", "USD")
                .contains("\"overbooking_percent\":0"));
        house.hotel(put, "hotel_id", "h1", "name", "Harbour", "currency", "USD", "overbooking_percent", FieldType.NULL);
        assertTrue(house.draft(FIRST, THIRD, "rooms", 22L).startsWith("h1:"));
        assertTrue(house.draft(FIRST, THIRD).startsWith("sold-out"));
    }

    @Test
    void anExpiredDraftGivesItsRoomsBack() {
        String draft = house.draft(FIRST, THIRD, "rooms", 2L, "hold_seconds", 60L);
        assertTrue(house.draft(FIRST, THIRD).startsWith("sold-out"));
        house.called().pass(Duration.ofSeconds(61));
        assertTrue(house.draft(FIRST, THIRD).startsWith("h1:"));
        assertEquals("draft-expired {}", house.pay(draft, "alice"));
        assertTrue(house.show(draft).contains("EXPIRED"));
        house.called().pass(Duration.ofDays(1));
        assertEquals("reservation-not-found {}", house.show(draft));
    }

    @Test
    void theSecondClickGetsTheFirstAnswer() {
        String first = house.draft(FIRST, THIRD, "idempotency_key", "click-1");
        assertEquals(first, house.draft(FIRST, THIRD, "idempotency_key", "click-1"));
        assertTrue(house.draft(FIRST, FOURTH, "idempotency_key", "click-1").startsWith("idempotency-mismatch"));
        assertTrue(availability().contains("\"rooms_left\":1,"));
    }

    @Test
    void aResetFreesNightsAndKeepsTheirTakenRooms() {
        house.draft(FIRST, THIRD);
        String before = availability();
        change(Map.of("rate", "150.00", "min_stay", 2L, "from", FIRST, "to", "2028-03-01"));
        assertEquals(12, house.committed().nights.blocks.count());

        String answer = house.hotel(
                "DELETE /v1/hotels/{hotel_id}/room-types/{room_type}/inventory",
                "hotel_id",
                "h1",
                "room_type",
                "double",
                "from",
                FIRST,
                "to",
                "2028-03-01");

        assertEquals("DONE {\"hotel_id\":\"h1\",\"nights\":366}", answer);
        assertEquals(before, availability());
        assertEquals(1, house.committed().nights.blocks.count());
    }

    @Test
    void nightsHaveTermsOfTheirOwn() {
        change(Map.of("rate", "150.00", "rooms", 1L, "min_stay", 2L));
        assertTrue(availability().contains("\"rooms_left\":1,\"total\":\"400.00\""));
        assertEquals("restricted {\"rule\":\"min_stay\",\"date\":\"2027-03-01\"}", house.draft(FIRST, "2027-03-02"));
        change(Map.of("closed_to_departure", true));
        assertTrue(house.draft(FIRST, "2027-03-02").contains("closed_to_departure"));
        change(Map.of("stop_sell", true));
        assertTrue(house.draft(FIRST, FOURTH).contains("stop_sell"));
        House.has(availability(), "'restricted':'stop_sell'");
    }

    @Test
    void aBatchOfNightsIsAllOrNone() {
        String answer = house.hotel(
                "POST /v1/hotels/{hotel_id}/inventory",
                "hotel_id",
                "h1",
                "changes",
                List.of(
                        Map.of("room_type", "double", "from", FIRST, "to", THIRD, "rate", "9"),
                        Map.of("room_type", "suite", "from", FIRST, "to", THIRD)));
        assertEquals("room-type-not-found {\"room_type\":\"suite\"}", answer);
        assertTrue(availability().contains("\"total\":\"300.00\""));
    }

    @Test
    void pricesFollowTheTakenRooms() {
        List<Object> steps = List.of(Map.of("occupancy_percent", 50L, "factor_percent", 125L));
        house.draft(FIRST, "2027-03-02");
        assertEquals(
                "DONE {\"nights\":[{\"date\":\"2027-03-01\",\"room_type\":\"double\","
                        + "\"rate\":\"125.00\"},{\"date\":\"2027-03-02\",\"room_type\":\"double\","
                        + "\"rate\":\"100.00\"}]}",
                house.hotel(
                        "POST /v1/hotels/{hotel_id}/pricing/simulate",
                        "hotel_id",
                        "h1",
                        "steps",
                        steps,
                        "from",
                        FIRST,
                        "to",
                        THIRD));
        assertTrue(availability().contains("\"total\":\"300.00\""), "a simulation has an effect");
        house.hotel("PUT /v1/hotels/{hotel_id}/pricing", "hotel_id", "h1", "steps", steps);
        assertTrue(availability().contains("\"total\":\"325.00\""));
    }

    @Test
    void thePriceOfADraftIsLocked() {
        String draft = house.draft(FIRST, THIRD);
        house.rooms(2, "900");
        assertTrue(house.pay(draft, "alice").startsWith("PENDING"));
        assertEquals("800.00", house.balance("alice"));
    }

    @Test
    void wrongDaysAreToldWithTheirField() {
        assertEquals("invalid-stay check_out", house.draft(FIRST, FIRST));
        assertEquals("invalid-stay check_out", house.draft(FIRST, "9999-12-31"));
        assertEquals("invalid-stay check_in", house.draft("2026-12-01", FIRST));
        LocalDate day = LocalDate.parse(FIRST);
        assertEquals(
                "check_out must be 1 to " + Stay.NIGHTS_MAX + " days after check_in",
                new Stay("h1", "double", day, day, 1, null)
                        .wrong(day)
                        .orElseThrow()
                        .detail());
    }

    private void change(Map<String, Object> terms) {
        Map<String, Object> change = new TreeMap<>(Map.of("room_type", "double", "from", FIRST, "to", THIRD));
        change.putAll(terms);
        house.hotel("POST /v1/hotels/{hotel_id}/inventory", "hotel_id", "h1", "changes", List.of(change));
    }

    private String availability() {
        return house.hotel("GET /v1/hotels/{hotel_id}/availability", "hotel_id", "h1", "from", FIRST, "to", FOURTH);
    }
}
