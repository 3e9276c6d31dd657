package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.state.Payment;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes while money waits. The seller has delivered an order of 100.00, and is entitled to 90.00. */
class WaitingMoneyTest {
    private final Marketplace market = new Marketplace(5, Integer.MAX_VALUE);
    private final Shop shop = market.shop;

    @BeforeEach
    void sellAndDeliver() {
        market.seller("s1", 10, "acct_old");
        sell("p-1", 10_000);
    }

    private void sell(String id, long cents) {
        market.stripe.advance(market.debit(id, "s1", cents), true);
        market.learn();
        assertHas(market.deliver(id), "DELIVERED", "'fee':'" + Shop.DOLLAR.format(cents / 10));
    }

    private void passHours(int hours) {
        market.work(Duration.ofHours(hours), 1);
        market.work(Duration.ofSeconds(5), 6);
    }

    private void waitForFunds() {
        market.lackFunds();
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        market.refusal = Optional.empty();
    }

    private String stuck() {
        return shop.call("GET /v1/payments/stuck");
    }

    private List<Object> destinations() {
        return market.transfers().stream().map(one -> one.get("destination")).toList();
    }

    @Test
    void aWaitingPayoutFollowsTheSellersAccount() {
        waitForFunds();
        market.seller("s1", 10, "acct_new");
        passHours(1);
        assertEquals(List.of("acct_new"), destinations());
    }

    @Test
    void aRefundStopsAWaitingPayoutAndItsScheduleSendsTheRest() {
        market.schedule("s1", "weekly", 0);
        market.lackFunds();
        passHours(72);
        shop.refund("p-1", "p-1", "r-1", "50.00");
        market.refusal = Optional.empty();
        passHours(1);
        assertHas(shop.balance(), "'payable':'0.00','paid_out':'45.00'");
    }

    @Test
    void aWaitingPayoutStaysWhileTheEntriesAreUnreadable() {
        waitForFunds();
        shop.pass(Duration.ofMinutes(10));
        shop.answer("feed", CallResult.failed("lost"));
        shop.pass(Duration.ofHours(1));
        assertHas(market.cancel("out-1"), "FAILED");
    }

    @Test
    void aCancelledPayoutIsPayableAgain() {
        waitForFunds();
        assertHas(market.cancel("out-1"), "FAILED", "'last_result':'cancelled'");
        assertHas(market.cancel("out-1"), "FAILED");
        assertHas(market.cancel("out-2"), "payout-not-found");
        passHours(1);
        assertHas(shop.balance(), "'payable':'90.00'");
        assertEquals(List.of(), destinations());
    }

    @Test
    void aTransferThatMayHaveLeftIsNeitherCancelledNorRedirected() {
        market.network = Marketplace.Network.LOSES_REQUESTS;
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        assertHas(market.cancel("out-1"), "payout-sent");

        market.seller("s1", 10, "acct_new");
        market.network = Marketplace.Network.SOUND;
        passHours(1);
        assertHas(stuck(), "no longer has the account acct_old");
        passHours(20);
        assertHas(shop.balance(), "'payable':'90.00'");
        assertEquals(List.of(), destinations());
    }

    @Test
    void aPayoutThatWaitsForFundsIsStuckAnHourAfterItsRequest() {
        waitForFunds();
        assertHas(stuck(), "'payouts':[]");
        market.lackFunds();
        passHours(1);
        assertHas(stuck(), "balance_insufficient','due_since':'2027-01-15T09:03");
        assertHas(shop.balance(), "'paying_out':'90.00'");
    }

    @Test
    void aRefusedScheduleIsStuckWithStripesMessageUntilItIsPaid() {
        market.refusal = Optional.of(CallResult.of(
                400,
                new JsonMembers(Map.of(
                        "error", Map.of("type", "invalid_request_error", "message", "No transfers with sk_test_1")))));
        market.schedule("s1", "weekly", 0);
        passHours(72);
        passHours(24);
        assertHas(stuck(), "'amount':'90.00'", "(No transfers with ***)", "'due_since':'2027-01-18");

        market.refusal = Optional.empty();
        passHours(24);
        assertHas(stuck(), "'schedules':[]");
        assertEquals(List.of("acct_old"), destinations());
    }

    @Test
    void aRefundIsStuckAfterAnHourAndItsFailureKeepsItsCause() {
        market.network = Marketplace.Network.LOSES_REQUESTS;
        shop.refund("p-1", "p-1", "r-1", "10.00");
        passHours(1);
        assertHas(stuck(), "'refund_id':'r-1'");

        market.network = Marketplace.Network.SOUND;
        passHours(1);
        market.failRefund(market.stripe.find("refund", "currency", "usd").get(0), false);
        passHours(1);
        assertHas(stuck(), "'due_since':'2027-01-15T12:", "'cause':'lost_or_stolen_card'");
    }

    @Test
    void aDelayHoldsOnlyItsOwnOrderAndOutlastsAPause() {
        market.schedule("s1", "daily", 30);
        sell("p-2", 50_000);
        shop.refund("p-2", "p-2", "r-1", "400.00");
        market.schedule("s1", "manual", 0);
        market.deliver("p-2");
        market.schedule("s1", "daily", 0);
        passHours(48);
        assertHas(shop.balance(), "'pending':'100.00','payable':'0.00','paid_out':'90.00'");
        assertHas(shop.show("p-2"), "DELIVERED");

        passHours(29 * 24);
        assertHas(shop.balance(), "'pending':'0.00','payable':'0.00','paid_out':'180.00'");
    }

    private String writeOff(String seller, String amount) {
        return shop.call(
                "POST /v1/sellers/{seller_id}/end-debt",
                "seller_id",
                seller,
                "amount",
                amount,
                "reason",
                "€".repeat(200));
    }

    @Test
    void aSellersDebtFromFormat4IsListedWithoutItsStart() {
        Marketplace older = new Marketplace(4, Integer.MAX_VALUE);
        older.seller("s1", 10, "acct_old");
        older.stripe.advance(older.debit("p-1", "s1", 10_000), true);
        older.learn();
        older.deliver("p-1");
        older.payOut("out-1", "s1", 9_000);
        older.work(Duration.ofSeconds(5), 7);
        older.shop.refund("p-1", "p-1", "r-1", "50.00");
        older.shop.node.format = 5;

        assertHas(
                older.shop.call("GET /v1/payments/stuck"),
                "'sellers':[{'seller_id':'s1','amount':'45.00','currency':'USD','due_since':null");
    }

    @Test
    void aSellersDebtIsWrittenOffOnceAndLaterSalesAreItsOwn() {
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        shop.refund("p-1", "p-1", "r-1", "50.00");
        assertHas(stuck(), "'sellers':[{'seller_id':'s1','amount':'45.00','currency':'USD','due_since':'2027-01-15");
        assertHas(writeOff("s2", "45.00"), "seller-not-found");
        assertHas(writeOff("s1", "50.00"), "debt-different");
        assertHas(writeOff("s1", "45.00"), "'closed'");
        assertHas(writeOff("s1", "45.00"), "'closed'");
        assertHas(stuck(), "'sellers':[]");

        sell("p-2", 1_000);
        passHours(1);
        assertHas(shop.balance(), "'payable':'9.00','paid_out':'90.00'");
        assertHas(
                shop.wallet("GET /v1/accounts/{account_id}", "account_id", "payments:written-off:s1"),
                "'posted':'-45.00'");
        assertHas(shop.wallet("GET /v1/accounts/{account_id}", "account_id", "payments:payable:s1"), "'posted':'9.00'");
    }

    private void payOutAndRefund() {
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        shop.refund("p-1", "p-1", "r-1", "100.00");
        passHours(0);
    }

    private void cancelRefund(String id) {
        market.failRefund(
                market.stripe.find("refund", "metadata[refund_id]", id).get(0), true);
        passHours(1);
    }

    @Test
    void aRefundThatIsCancelledAfterAWriteOffRepaysItButOneOfALaterSaleDoesNot() {
        payOutAndRefund();
        writeOff("s1", "90.00");
        sell("p-2", 1_000);
        shop.refund("p-2", "p-2", "r-2", "10.00");
        passHours(0);
        cancelRefund("r-2");
        assertHas(shop.balance(), "'payable':'9.00'");

        cancelRefund("r-1");
        assertHas(shop.balance(), "'payable':'9.00','paid_out':'90.00'");
        assertEquals(0, shop.node.posted("written-off:s1"));
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void aTransferThatIsReversedAfterAWriteOffRepaysIt() {
        payOutAndRefund();
        writeOff("s1", "90.00");
        for (long cents : List.of(3_000L, 6_000L)) {
            market.reverse(market.transfers().get(0), cents);
            passHours(1);
            assertHas(shop.balance(), "'payable':'0.00'");
        }
        assertEquals(0, shop.node.posted("written-off:s1"));
    }

    @Test
    void aDisputeThatIsWonAfterAWriteOffRepaysIt() {
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        Object intent =
                market.stripe.find("payment_intent", "currency", "usd").get(0).get("id");
        Map<String, Object> dispute = market.stripe.create(
                "dispute", Map.of("payment_intent", intent, "status", "needs_response", "amount", 10_000L));
        market.stripe.enter("dispute", dispute, -1, 0);
        passHours(1);
        assertHas(writeOff("s1", "90.00"), "'closed'");

        market.stripe.advance(dispute, true);
        passHours(1);
        assertHas(shop.balance(), "'payable':'0.00','paid_out':'90.00','disputed':'0.00'");
    }

    @Test
    void aKeyWithoutPermissionIsStuckWithStripesMessage() {
        market.refusal = Optional.of(CallResult.of(
                403,
                new JsonMembers(Map.of(
                        "error",
                        Map.of("type", "invalid_request_error", "message", "rk_live_1 lacks transfer_write")))));
        market.payOut("out-1", "s1", 9_000);
        passHours(0);
        passHours(1);
        assertHas(stuck(), "status 403 (*** lacks transfer_write)");
    }

    @Test
    void aPageOfRefundsOfLargePaymentsIsBookedInSeveralEvents() {
        List<Map<String, Object>> intents = IntStream.range(0, 11)
                .mapToObj(i -> market.debit("cart-" + i, "s1", 100, Payment.ORDERS_MAX))
                .toList();
        intents.forEach(one -> market.stripe.advance(one, true));
        market.learn();
        intents.forEach(one -> market.stripe.refund(Map.of("payment_intent", one.get("id"), "amount", 5_000L)));
        market.work(Duration.ofHours(1), 1);
        assertHas(shop.balance(), "'pending':'50.00'");

        market.work(Duration.ofSeconds(1), 1);
        assertHas(shop.balance(), "'pending':'0.00'");
    }

    @Test
    void aWriteOffNeverCoversAWaitingPayout() {
        waitForFunds();
        shop.refund("p-1", "p-1", "r-1", "50.00");
        assertHas(writeOff("s1", "45.00"), "'closed'");
        passHours(1);
        assertEquals(List.of(), destinations());
        assertHas(shop.balance(), "'payable':'45.00'");
        assertEquals(0, shop.node.posted("written-off:s1"));
    }

    private static Marketplace deliveredInFormat4() {
        Marketplace old = new Marketplace(4, Integer.MAX_VALUE);
        old.seller("s1", 10, "acct_old");
        old.schedule("s1", "daily", 30);
        old.stripe.advance(old.debit("p-1", "s1", 10_000), true);
        old.learn();
        old.deliver("p-1");
        return old;
    }

    @Test
    void aDelayOfFormat4OutlastsAPause() {
        Marketplace old = deliveredInFormat4();
        old.shop.node.format = 5;
        old.schedule("s1", "manual", 0);
        old.schedule("s1", "daily", 30);
        old.work(Duration.ofDays(1), 9);
        assertHas(old.shop.balance(), "'payable':'90.00'");
    }

    @Test
    void aRefundOfFormat4ThatIsCancelledLaterReturnsToTheSeller() {
        Marketplace old = deliveredInFormat4();
        old.shop.refund("p-1", "p-1", "r-1", "100.00");
        old.learn();
        old.shop.node.format = 5;
        old.failRefund(old.stripe.find("refund", "currency", "usd").get(0), true);
        old.learn();
        assertHas(old.shop.balance(), "'payable':'90.00'");
    }

    @Test
    void payoutsBehindUnansweredTransfersCanStillBeCancelled() {
        for (int i = 0; i < 15; i++) {
            market.payOut("out-" + i, "s1", 100);
        }
        market.learn();
        assertHas(market.cancel("out-0"), "payout-sent");
        assertHas(market.cancel("out-14"), "FAILED");
        passHours(0);
        assertEquals(14, destinations().size());
    }

    @Test
    void anOperatorEndsADelayEarly() {
        market.schedule("s1", "daily", 90);
        sell("p-2", 1_000);
        assertHas(shop.show("p-2"), "'payable_at':'2027-04-16");
        assertHas(shop.call("GET /v1/sellers/{seller_id}/statement", "seller_id", "s1"), "'payable_at':'2027-04-16");
        for (int click = 0; click < 2; click++) {
            assertHas(
                    shop.call("POST /v1/payments/{payment_id}/end-delay", "payment_id", "p-2", "order_id", "p-2"),
                    "DELIVERED");
        }
        assertHas(shop.balance(), "'pending':'0.00','payable':'99.00'");
    }

    @Test
    void aSaleThatWasPendingAtAWriteOffRepaysIt() {
        market.schedule("s1", "monthly", 2);
        sell("p-2", 30_000);
        payOutAndRefund();
        writeOff("s1", "90.00");
        passHours(72);

        assertHas(shop.balance(), "'pending':'0.00','payable':'180.00'");
        assertEquals(0, shop.node.posted("written-off:s1"));
    }
}
