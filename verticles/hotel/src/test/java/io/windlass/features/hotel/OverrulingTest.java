package io.windlass.features.hotel;

import static io.windlass.features.hotel.Inn.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The hotel's own decisions about a stay, and the money that follows them. */
class OverrulingTest {
    private final Inn inn = new Inn(0);
    private final StayPartition node = inn.client.node;

    private static void has(Answer answer, String... parts) {
        House.has(JsonText.of(answer), parts);
    }

    private void book(int from, int to) {
        inn.draft(from, to, 1);
        inn.pay("account_id", "ann");
    }

    private Answer change(Object... fields) {
        return inn.act("change", Inn.before(fields, "change_id", "c" + node.log.size(), "by", "hotel"));
    }

    @Test
    void anUpgradeIsFreeIfTheHotelSaysSo() {
        book(0, 2);
        has(inn.act("change/simulate", "by", "hotel", "room_type", "suite"), "'difference':'400.00'");
        has(change("room_type", "suite", "free_upgrade", true), "CHANGED", "'difference':'0.00'");
        assertEquals(List.of(1L, 1L), inn.taken("suite", 2));
    }

    @Test
    void onlyTheHotelSetsARate() {
        book(0, 2);
        has(inn.act("change/simulate", "rate", "1.00"), "invalid-field");
        assertFalse(change("rate", "1.001") instanceof Answer.Accepted);
        has(change("rate", "80.00"), "'difference':'-40.00'");
        change("rate", "90.00", "account_id", "ann");
        assertEquals(Inn.MONEY - 18_000, inn.posted("ann"));
    }

    @Test
    void theHotelOverrulesItsRestrictionsButNotItsCapacity() {
        book(5, 8);
        inn.ok(
                "POST /v1/hotels/{hotel_id}/inventory",
                "h1",
                "changes",
                List.of(Map.of("room_type", "double", "from", day(5), "to", day(9), "min_stay", 3L)));
        has(inn.act("change", "change_id", "a", "check_out", day(6)), "min_stay");
        has(change("check_out", day(6)), "CHANGED");
        has(change("rooms", 12L), "sold-out");
    }

    @Test
    void aCheckOutIsUndone() {
        book(0, 2);
        inn.act("check-in");
        inn.act("check-out");
        has(inn.act("no-show"), "wrong-status");
        has(inn.act("check-in"), "CHECKED_IN");
        assertEquals(List.of(1L, 1L), inn.taken("double", 2));
    }

    @Test
    void theUnsleptNightsOfAGuestWhoLeftEarlyAreWaivedDaysLater() {
        book(0, 5);
        inn.act("check-in");
        node.pass(Duration.ofDays(2));
        inn.act("check-out");
        node.pass(Duration.ofDays(9));
        has(change("check_out", day(1)), "invalid-stay");
        has(change("check_out", day(2)), "'difference':'-300.00'");
        assertEquals(List.of(1L, 1L, 0L), inn.taken("double", 3));
    }

    @Test
    void theRoomOfANoShowIsSoldAgainAfterMidnight() {
        book(0, 1);
        node.pass(Duration.ofHours(17));
        inn.act("no-show");
        book(0, 1);
        has(change("room_type", "suite", "free_upgrade", true), "CHANGED");
        has(inn.act("check-in"), "CHECKED_IN");
        inn.act("check-out");
        assertEquals(List.of(List.of(0L), List.of(1L)), List.of(inn.taken("double", 1), inn.taken("suite", 1)));
    }

    @Test
    void aStayThatIsPostponedInTimeHasTheDeadlineOfItsNewArrival() {
        book(2, 9);
        inn.act("change", "change_id", "a", "check_in", day(5), "check_out", day(12));
        node.pass(Duration.ofDays(1));
        has(inn.act("cancel"), "'refund':'700.00'");
    }

    @Test
    void aLateCancellationRefundsTheCityTax() {
        inn.taxes();
        book(0, 2);
        has(inn.act("cancel"), "'refund':'4.00'");
    }

    @Test
    void inFormat5TheCommissionFollowsTheMoneyOfAccountsAlsoAfterARefusal() {
        node.format = 5;
        inn.commission(15);
        book(5, 7);
        assertEquals(17_000, inn.posted("hotel:h1"));
        inn.commission(50);
        inn.ok("POST /v1/accounts/{account_id}/freeze", "hotel:commission:USD", "direction", "debit");
        change("check_out", day(6));
        assertTrue(inn.isStuck());
        has(inn.show(), "'overdue':'commission'");
        has(inn.act("end-debt", "reason", "agreed"), "invalid-field");
        inn.ok("POST /v1/accounts/{account_id}/unfreeze", "hotel:commission:USD");
        node.pass(Duration.ofMinutes(1));
        assertEquals(List.of(8_500L, 1_500L), List.of(inn.posted("hotel:h1"), inn.posted("hotel:commission:USD")));
        assertFalse(inn.isStuck());
    }

    @Test
    void aClosedSellerSellsNoStayToAnAccount() {
        inn.commission(15);
        book(5, 7);
        inn.ok("POST /v1/sellers/{seller_id}/close", "hotel:h1");
        has(inn.pay("account_id", "ann"), "'status':'PAID'");

        inn.draft(8, 9, 1);

        has(inn.pay("account_id", "ann"), "seller-closed");
        assertEquals(17_000, inn.posted("hotel:h1"));
    }

    @Test
    void eachPaymentOfAnAccountHasTheCommissionOfItsDay() {
        book(5, 6);
        inn.commission(10);
        change("check_out", day(7), "account_id", "ann");
        inn.commission(30);
        change("check_out", day(8), "account_id", "ann");
        assertEquals(26_000, inn.posted("hotel:h1"));

        change("check_out", day(7));

        assertEquals(1_000, inn.posted("hotel:commission:USD"));
    }

    @Test
    void theIdOfAPaidChangeTakesNoOtherRate() {
        book(0, 1);
        Object[] change = {"change_id", "a", "by", "hotel", "account_id", "ann"};
        inn.act("change", Inn.before(change, "rate", "130.00"));

        has(inn.act("change", Inn.before(change, "rate", "130.00")), "'total':'130.00'");
        has(inn.act("change", Inn.before(change, "rate", "150.00")), "idempotency-mismatch");
    }

    @Test
    void aStayThatMovesInTimeGetsALaterDeadlineOfToday() {
        book(3, 7);
        inn.policy(Map.of(1, 100));
        inn.act("change", "change_id", "a", "check_in", day(4), "check_out", day(8), "account_id", "ann");
        node.pass(Duration.ofDays(3));

        has(inn.act("cancel"), "'refund':'400.00'");
    }

    @Test
    void aStayThatIsExtendedInTimeKeepsABetterPolicy() {
        book(3, 5);
        inn.policy(Map.of(0, 0));
        inn.act("change", "change_id", "a", "check_out", day(6), "account_id", "ann");

        has(inn.act("cancel"), "'refund':'200.00'");
    }

    @Test
    void aListByStatusLooksBeyondTheNewestReservations() {
        book(0, 1);
        String paid = inn.id;
        node.pass(Duration.ofSeconds(1));
        for (int night = 0; night < 210; night++) {
            inn.draft(night, night + 1, 1);
        }
        for (Map<String, Object> page : List.of(
                inn.ok("GET /v1/reservations", "status", "PAID"),
                inn.ok("GET /v1/hotels/{hotel_id}/reservations", "h1", "date", day(0), "status", "PAID"))) {
            assertEquals(List.of(paid), ids(page));
        }
        Object cursor =
                inn.ok("GET /v1/reservations", "status", "DRAFT", "limit", 205L).get("next_cursor");
        assertEquals(
                5,
                ids(inn.ok("GET /v1/reservations", "status", "DRAFT", "cursor", cursor))
                        .size());
    }

    @Test
    void tonightsRoomChangesAfterMidnight() {
        node.pass(Duration.ofHours(17));
        book(0, 1);
        has(inn.act("change/simulate", "room_type", "suite", "rooms", 3L), "'difference':'800.00'");
        inn.act("check-in");
        change("room_type", "suite", "free_upgrade", true);
        assertEquals(List.of(List.of(0L), List.of(1L)), List.of(inn.taken("double", 1), inn.taken("suite", 1)));

        node.pass(Duration.ofHours(6));
        has(change("rate", "1.00"), "stay-ended");
    }

    @Test
    void tonightIsAddedAndCancelledAfterMidnight() {
        inn.taxes();
        book(1, 2);
        node.pass(Duration.ofHours(17));
        change("check_in", day(0), "account_id", "ann");
        assertEquals(List.of(1L, 1L), inn.taken("double", 2));
        has(inn.act("cancel"), "'refund':'4.00'");
        assertEquals(List.of(0L, 0L), inn.taken("double", 2));
    }

    @Test
    void aStayThatMovesKeepsThePriceOfTheNightsThatItStillHas() {
        book(5, 8);
        inn.rate("double", 6_000);
        has(inn.act("change", "change_id", "a", "check_in", day(6), "check_out", day(9)), "'total':'260.00'");
    }

    @Test
    void aWaivedDebtRefundsNothing() {
        book(0, 3);
        String debit = (String)
                Inn.members(change("check_out", day(4), "return_url", Inn.URL)).get("payment_id");
        inn.simulate(debit, "debit_starts");
        has(inn.act("end-debt", "reason", "gone"), "payment-pending");
        inn.simulate(debit, "charge_fails");
        assertTrue(inn.isStuck());
        has(inn.show(), "'overdue':'payment'");

        has(inn.act("end-debt", "reason", "gone"), "'status':'PAID'");
        assertFalse(inn.isStuck());
        assertEquals(30_000, inn.posted("hotel:h1"));
    }

    @Test
    void theNightsSinceAMistakenCheckOutWereSlept() {
        book(0, 5);
        inn.act("check-in");
        inn.act("check-out");
        node.pass(Duration.ofDays(2));
        inn.act("check-in");
        inn.act("check-out");
        has(change("rate", "0"), "'difference':'-300.00'");
    }

    @Test
    void theChargedBackFeeOfACancelledStayIsPaid() {
        inn.draft(0, 2, 1);
        inn.pay("return_url", Inn.URL);
        inn.charge(inn.id + "-1");
        inn.act("cancel");
        inn.simulate(inn.id + "-1", "dispute_opens");
        inn.simulate(inn.id + "-1", "dispute_lost");
        has(inn.pay("account_id", "ann"), "'total':'200.00'");
        assertEquals(Inn.MONEY - 20_000, inn.posted("ann"));
    }

    private static List<?> ids(Map<String, Object> page) {
        return ((List<?>) page.get("reservations"))
                .stream().map(one -> ((Map<?, ?>) one).get("reservation_id")).toList();
    }
}
