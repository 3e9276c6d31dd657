package io.windlass.features.hotel;

import static io.windlass.features.hotel.Inn.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines and the balance of a stay. */
class BillsTest {
    final Inn inn = new Inn(0);

    private static void has(Answer answer, String... parts) {
        House.has(JsonText.of(answer), parts);
    }

    private String book(int from, int to, long rooms, Object... more) {
        String payment = inn.draft(from, to, rooms, more) + "-1";
        inn.pay("return_url", Inn.URL);
        inn.charge(payment);
        return payment;
    }

    private void pass(int days) {
        inn.client.node.pass(Duration.ofDays(days));
    }

    private List<String> webhooks() {
        Hotels rows = (Hotels) inn.client.node.hosts.get(2).committed;
        return rows.webhooks.due(Deadlines.at(Long.MAX_VALUE - 1), 10).stream()
                .map(one -> one.event() + JsonText.of(one.announcement(rows).data()))
                .toList();
    }

    @Seeds(200)
    void guestAndHotelEndWithWhatTheyAreEntitledTo(long seed) {
        assertEquals(Optional.empty(), StayRun.of(seed).failure());
    }

    @ParameterizedTest
    @ValueSource(longs = {2515, 3181})
    void aChangeDuringADisputeMakesNoDebtOfTheHotelsOwnRefund(long seed) {
        assertEquals(Optional.empty(), StayRun.of(seed).failure());
    }

    @Test
    void aFreeStayIsPaidAtOnce() {
        inn.rate("double", 0);
        inn.draft(0, 1, 1);
        has(inn.pay("account_id", "ann"), "CREATED", "'status':'PAID'");
        assertEquals(Inn.MONEY, inn.posted("ann"));
    }

    @Test
    void neitherShrinkingNorPostponingEvadesThePolicy() {
        book(0, 10, 3);
        has(inn.act("change/simulate", "check_in", day(20), "check_out", day(21)), "'difference':'300.00'");
        has(inn.act("change", "change_id", "a", "rooms", 1L, "check_out", day(1)), "'difference':'0.00'");
        has(inn.show(), "'change_fees':'2900.00'");
        has(inn.act("cancel", "reason", "ill"), "'refund':'0.00'");
        has(inn.act("cancel", "by", "hotel"), "'refund':'3000.00'");
        has(inn.show(), "'balance':'0.00'", "'cancelled_by':'guest','reason':'ill'");
    }

    @Test
    void aChangeBeforeTheLastNightConcernsOnlyThatNight() {
        book(0, 5, 2);
        pass(4);
        has(inn.act("change", "change_id", "a", "rooms", 1L, "by", "hotel"), "'difference':'-100.00'");
        has(inn.act("change/simulate", "room_type", "suite"), "'difference':'200.00'");
        inn.act("check-in");
        inn.act("check-out");
        assertEquals(List.of(2L, 2L, 2L, 2L, 0L), inn.taken("double", 5));
    }

    @Test
    void onlyTheFirstClickOnPayHasCreatedThePayment() {
        inn.draft(0, 2, 1);
        has(inn.pay("return_url", Inn.URL), "'created':true");
        has(inn.pay("return_url", Inn.URL), "'created':false", "checkout_url");
    }

    @Test
    void aRefundOfACancellationThatARestoreHasLostMakesNoFreeStay() {
        String payment = book(5, 7, 1);
        inn.ok(
                "POST /v1/payments/{payment_id}/refunds",
                payment,
                "refund_id",
                inn.id + "-c1",
                "order_id",
                payment,
                "amount",
                "200.00");
        has(inn.show(), "'status':'PENDING'", "'balance':'200.00'");
        pass(4);
        has(inn.act("cancel"), "'refund':'200.00'");
        has(inn.pay("account_id", "ann"), "already-cancelled");
    }

    @Test
    void aStayOutlivesItsFailedDebit() {
        String payment = inn.draft(0, 6, 1) + "-1";
        inn.pay("return_url", Inn.URL);
        inn.simulate(payment, "debit_starts");
        has(inn.client.call("GET /v1/hotels/{hotel_id}/arrivals", "h1", "date", day(0)), inn.id);
        has(inn.show(), "'payment_status':'PROCESSING'");
        inn.simulate(payment, "charge_fails");
        pass(2);
        pass(2);
        has(inn.show(), "'status':'PENDING'", "'balance':'600.00'", "'payment_status':'FAILED'");
        inn.pay("account_id", "ann");
        has(inn.show(), "'status':'PAID'");
        House.has(webhooks().get(0), "reservation.payment_failed", "'balance':'600.00'");
    }

    @Test
    void testMoneyBuysNoRoomOfALiveTenant() {
        book(0, 2, 1);
        inn.ok("PUT /v1/psp/stripe", "secret_key", "sk_live_1", "webhook_secret", "whsec_1");
        pass(0);
        has(inn.act("check-in"), "paid-with-test-money");
        has(inn.show(), "'mode':'test'", "'balance':'200.00'");
        inn.pay("account_id", "ann");
        has(inn.act("check-in"), "CHECKED_IN");
    }

    @Test
    void aNoShowIsUndoneUnlessTheRoomsAreResold() {
        book(0, 2, 1);
        String late = inn.id;
        inn.act("no-show");
        inn.draft(1, 2, 11);
        inn.id = late;
        has(inn.act("check-in"), "sold-out");
        pass(1);
        has(inn.act("check-in"), "CHECKED_IN");
    }

    @Test
    void aCheckInLeavesTheChangeThatIsBeingPaid() {
        book(0, 2, 1);
        inn.act("change", "change_id", "a", "rooms", 2L, "return_url", Inn.URL);
        inn.act("check-in");
        inn.charge(inn.id + "-c1");
        has(inn.show(), "CHECKED_IN", "'total':'400.00'");
    }

    @Test
    void theRefundOfAClosedCardGoesToAnAccountOnce() {
        inn.simulate(book(5, 7, 1), "refunds_fail");
        has(inn.act("cancel"), "DONE", "'refund_status':'FAILED'");
        has(inn.show(), "'balance':'-200.00'");
        inn.act("refund", "account_id", "ann");
        inn.act("refund", "account_id", "ann");
        has(inn.show(), "'balance':'0.00'", "'refund_status':'SUCCEEDED'");
        assertEquals(Inn.MONEY + 20_000, inn.posted("ann"));
    }

    @Test
    void theDryRunOfAnOlderStayCountsItsRefundsAtTheProvider() {
        inn.client.node.format = 3;
        inn.simulate(book(5, 7, 1), "dashboard_refund", "amount", "30.00");
        inn.act("change", "change_id", "a", "rooms", 2L, "account_id", "ann");
        inn.client.node.format = 4;
        has(inn.act("cancel", "dry_run", "true"), "'status':'PAID','refund':'370.00'");
        has(inn.act("cancel"), "'refund':'370.00'");
    }

    @Test
    void theHotelWaivesTheFeeOfAnOlderCancellationIfItsPaymentIsKnown() {
        inn.client.node.format = 3;
        inn.draft(0, 2, 1);
        inn.pay("account_id", "ann");
        inn.act("cancel");
        String unknown = inn.id;
        book(0, 2, 1);
        inn.act("cancel");
        inn.client.node.format = 4;
        has(inn.act("cancel", "by", "hotel"), "'refund':'200.00'");
        inn.id = unknown;
        has(inn.act("cancel", "by", "hotel"), "payment-unknown");
    }

    @Test
    void anErasedGuestIsInNoAnswer() {
        String payment = book(5, 7, 1, "user", "ann");
        inn.act("cancel", "reason", "Ann is ill");
        pass(1);
        pass(1);
        has(inn.client.call("GET /v1/reservations", "user", "ann"), inn.id);
        inn.act("erase-guest");
        assertEquals(false, JsonText.of(inn.show()).replace(inn.id, "").matches("(?i).*ann.*"));
        has(inn.client.call("GET /v1/payments/{payment_id}", payment), "'buyer':'erased'", "Inn, " + day(5));
        has(inn.client.call("GET /v1/reservations", "email", "ann@example.org"), "'reservations':[]");
        has(inn.client.call("GET /v1/reservations", "user", "ann"), "'reservations':[]");
    }

    /** The hotel refunds two nights in the provider's dashboard by mistake, and the refund fails. */
    private void failMistakenRefund(String payment) {
        inn.simulate(payment, "dashboard_refund", "amount", "200.00");
        List<?> refunds = (List<?>) inn.ok("GET /v1/refunds").get("refunds");
        inn.simulate(payment, "refund_fails", "refund_id", ((Map<?, ?>) refunds.get(0)).get("refund_id"));
    }

    private void waive(String payment) {
        inn.ok("POST /v1/payments/{payment_id}/end-debt", payment, "resolution", "waived", "reason", "a mistake");
    }

    @Test
    void aRefundThatIsTakenBackAtTheProviderIsTheHotelsAgain() {
        String payment = book(1, 3, 1);
        failMistakenRefund(payment);
        waive(payment);

        assertFalse(inn.isStuck());
        has(inn.act("cancel"), "'refund':'0.00'");
        pass(1);
        assertEquals(20_000, inn.posted("payments:payable:hotel:h1"));
    }

    @Test
    void aRefundThatIsTakenBackLeavesTheGuestWhatAChangeHasPromised() {
        String payment = book(5, 7, 1);
        failMistakenRefund(payment);
        inn.act("change", "change_id", "a", "check_out", day(6));
        waive(payment);

        has(inn.show(), "'status':'PAID'", "'balance':'0.00'");
        assertEquals(10_000, inn.posted("payments:pending:hotel:h1"));
    }

    @Test
    void aRefundThatIsTakenBackDuringADisputeIsNotSentAgain() {
        String payment = book(1, 3, 1);
        failMistakenRefund(payment);
        inn.simulate(payment, "dispute_opens", "amount", "10.00");

        waive(payment);
        inn.simulate(payment, "dispute_won");
        has(inn.show(), "'status':'PAID'");
        assertEquals(19_000, inn.posted("payments:pending:hotel:h1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments:payable:hotel:h1", "payments:sandbox:pending:hotel:h1", "payments:owed:USD"})
    void anAccountOfPaymentsNeitherPaysAStayNorGetsItsRefund(String account) {
        String refusal = "invalid-field account_id";
        book(5, 7, 1);

        has(inn.act("change", "change_id", "a", "check_out", day(8), "account_id", account), refusal);
        has(inn.act("refund", "account_id", account), refusal);
        inn.draft(5, 7, 1);
        has(inn.pay("account_id", account), refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments:ann", "payments:payable:ann", "payments:bank:MAIN", "payments:cash:USD"})
    void aClientsAccountWithThePrefixOfPaymentsPaysAStay(String account) {
        book(5, 7, 1);

        assertPaysAndIsRefunded(account);
    }

    @Test
    void aTenantWithoutSellersHasNoAccountOfPayments() {
        assertPaysAndIsRefunded("payments:bank:USD");
    }

    private void assertPaysAndIsRefunded(String account) {
        inn.ok("PUT /v1/accounts/{account_id}", account, "currency", "USD", "kind", "external", "affinity", true);
        inn.draft(5, 7, 1);

        inn.pay("account_id", account);
        inn.act("change", "change_id", "a", "check_out", day(8), "account_id", account);
        assertEquals(-30_000, inn.posted(account));
        inn.act("cancel");
        assertEquals(-30_000, inn.posted(account), "cash waits for the desk");
        inn.act("refund");
        assertEquals(0, inn.posted(account));
        has(inn.act("refund", "account_id", account), "'refund':'0.00'");
    }
}
