package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.hotel.api.DeskWatcher;
import io.windlass.features.hotel.state.Hotel;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Payments, refunds and arrivals. */
class PaidStaysTest {
    private static final String FIRST = "2027-03-01";
    private static final String SECOND = "2027-03-02";
    private static final String THIRD = "2027-03-03";

    private final House house = House.with(2, "250", "alice", "bob");

    @Test
    void aStayIsPaidOnce() {
        String draft = house.draft(FIRST, THIRD);
        assertTrue(house.pay(draft, "alice").startsWith("PENDING"));
        String again = house.pay(draft, "alice");
        assertTrue(again.startsWith("DONE") && again.contains("PAID"), again);
        assertEquals(again, house.pay(draft, "bob"));
        assertEquals("50.00", house.balance("alice"));
        assertEquals("250.00", house.balance("bob"));
        assertEquals("200.00", house.balance("hotel:h1"));
    }

    @Test
    void aDraftStaysPayableAfterARefusal() {
        String draft = house.draft(FIRST, THIRD, "rooms", 2L);
        house.pay(draft, "alice");
        assertTrue(house.show(draft).contains("\"status\":\"DRAFT\""));
        assertEquals("250.00", house.balance("alice"));
        house.bank(
                "POST /v1/transfers",
                "from_account",
                "bob",
                "to_account",
                "alice",
                "amount",
                "200",
                "currency",
                "USD",
                "transaction_id",
                "gift");
        house.pay(draft, "alice");
        assertTrue(house.show(draft).contains("\"status\":\"PAID\""));
        assertEquals("50.00", house.balance("alice"));
    }

    @Test
    void moneyThatIsOnItsWayKeepsTheRooms() {
        String draft = house.draft(FIRST, THIRD, "hold_seconds", 1L);
        house.only("POST /v1/reservations", "reservation_id", draft, "account_id", "alice");
        house.called().pass(Duration.ofSeconds(5));

        house.carry();
        assertTrue(house.show(draft).contains("\"status\":\"PAID\""));
    }

    @Test
    void aCancelledStayGivesMoneyAndRoomsBack() {
        String draft = house.draft(FIRST, THIRD, "rooms", 1L);
        house.pay(draft, "alice");
        String dry = house.hotel(
                "POST /v1/reservations/{reservation_id}/cancel", "reservation_id", draft, "dry_run", "true");
        assertTrue(dry.contains("\"status\":\"PAID\",\"refund\":\"200.00\""), dry);
        house.cancel(draft);
        assertEquals(
                "DONE {\"reservation_id\":\"" + draft + "\",\"status\":\"CANCELLED\"," + "\"refund\":\"200.00\"}",
                house.cancel(draft));
        assertEquals("250.00", house.balance("alice"));
        assertEquals("0.00", house.balance("hotel:h1"));
        assertEquals("already-cancelled {}", house.pay(draft, "alice"));
        assertTrue(house.draft(FIRST, THIRD, "rooms", 2L).startsWith("h1:"));
    }

    @Test
    void theHotelsDaysDecideOnTheRefund() {
        house.hotel(
                "PUT /v1/hotels/{hotel_id}",
                "hotel_id",
                "h1",
                "name",
                "Harbour",
                "currency",
                "USD",
                "time_zone",
                "Pacific/Auckland",
                "cancellation",
                List.of(
                        Map.of("days_before", 1L, "refund_percent", 50L),
                        Map.of("days_before", 10L, "refund_percent", 100L)));
        String draft = house.draft(FIRST, THIRD);
        house.pay(draft, "alice");
        // 45 days and 16 hours lie between the first moment and the midnight before the arrival.
        house.called().pass(Duration.ofDays(44).plusHours(1));
        assertTrue(dryRun(draft).contains("\"refund\":\"100.00\""));
        house.called().pass(Duration.ofHours(3));
        assertTrue(dryRun(draft).contains("\"refund\":\"0.00\""));
    }

    @Test
    void stuckRefundsComeInPages() {
        List<String> drafts = Stream.of(house.draft(FIRST, SECOND), house.draft(SECOND, THIRD))
                .sorted()
                .toList();
        drafts.forEach(draft -> house.pay(draft, "alice"));
        freeze("freeze", "direction", "credit");
        drafts.forEach(house::cancel);

        String first = house.hotel("GET /v1/reservations/stuck", "limit", "1");
        String second = house.hotel("GET /v1/reservations/stuck", "cursor", drafts.get(0));

        assertTrue(first.contains("\"next_cursor\":\"" + drafts.get(0)) && !first.contains(drafts.get(1)), first);
        assertTrue(second.contains(drafts.get(1)) && !second.contains(drafts.get(0)), second);
    }

    @Test
    void aRefundThatIsRefusedIsTriedAgain() {
        String draft = house.draft(FIRST, THIRD);
        house.pay(draft, "alice");
        freeze("freeze", "direction", "credit");
        house.cancel(draft);
        assertEquals("50.00", house.balance("alice"));
        assertTrue(house.hotel("GET /v1/reservations/stuck").contains("\"refund_status\":\"OPEN\""));
        freeze("unfreeze");
        house.called().pass(Duration.ofSeconds(1));
        house.called().pass(Duration.ofMinutes(1));
        house.carry();
        assertEquals("250.00", house.balance("alice"));
        house.cancel(draft);
        assertEquals("250.00", house.balance("alice"));
    }

    @Test
    void theCheapestArrivalIsMovedFromAFullHouse() {
        String cheap = house.draft(FIRST, "2027-03-02");
        String dear = house.draft(FIRST, THIRD);
        house.pay(cheap, "alice");
        house.pay(dear, "bob");
        house.rooms(1, "100.00");
        String day = house.hotel("GET /v1/hotels/{hotel_id}/arrivals", "hotel_id", "h1", "date", FIRST);
        String moved = day.substring(day.indexOf("over_capacity"));
        assertTrue(day.contains(dear) && moved.contains(cheap) && !moved.contains(dear), day);
    }

    @Test
    void theDeskHearsWhatBecomesOfANight() {
        DeskWatcher desk = new DeskWatcher(new Hotel.Id(0, "h1"), LocalDate.parse(FIRST));
        assertEquals(List.of("night 0"), heard(desk));
        String draft = house.draft(FIRST, THIRD);
        assertEquals(List.of("DRAFT", "night 1"), heard(desk));
        house.pay(draft, "alice");
        house.cancel(draft);
        assertEquals(List.of("CANCELLED", "night 0"), heard(desk));
        house.draft(THIRD, "2027-03-04");
        assertEquals(List.of(), heard(desk));
    }

    private List<String> heard(DeskWatcher desk) {
        return desk.news(house.committed()).stream()
                .map(one -> one instanceof DeskWatcher.Sum sum
                        ? "night " + sum.rooms()
                        : ((DeskWatcher.News) one).status().name())
                .toList();
    }

    private String dryRun(String id) {
        return house.hotel("POST /v1/reservations/{reservation_id}/cancel", "reservation_id", id, "dry_run", "true");
    }

    private void freeze(String action, Object... fields) {
        Object[] all = new Object[fields.length + 2];
        all[0] = "account_id";
        all[1] = "alice";
        System.arraycopy(fields, 0, all, 2, fields.length);
        house.bank("POST /v1/accounts/{account_id}/" + action, all);
    }
}
