package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.api.PaymentTotals;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Debts;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Owed, held and scheduled money. The run begins on a Friday at 08:00. */
class DebtsTest {
    private Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    @Seeds(40)
    void eachPartyEndsWithWhatItIsEntitledTo(long seed) {
        new EntitlementRun(seed, seed % 2 == 0 ? 0 : Integer.MAX_VALUE).play();
    }

    private void deliver(String order) {
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", order);
    }

    private String schedule(String interval, String anchor, String delay) {
        return shop.call(
                "POST /v1/sellers/{seller_id}/schedule",
                "seller_id",
                "s1",
                "interval",
                interval,
                "anchor",
                Long.valueOf(anchor),
                "delay_days",
                Long.valueOf(delay));
    }

    private String payOut() {
        return shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00");
    }

    private String refundTo(String account) {
        return shop.call(
                "POST /v1/payments/{payment_id}/refunds",
                "payment_id",
                "p-1",
                "refund_id",
                "r-2",
                "order_id",
                "o-1",
                "amount",
                "10.00",
                "to_account",
                account);
    }

    private long count(String kind) {
        return PaymentTotals.of(shop.committed(), Deadlines.at(shop.node.nowNanos()))
                .get(kind);
    }

    @Test
    void aDebtIsListedAndCountedUntilAnAccountHasIt() {
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "ann", "currency", "USD");
        shop.sell("p-1", "o-1");
        shop.simulate("refunds_fail");
        shop.refund("p-1", "o-1", "r-1", "10.00");
        assertHas(shop.call("GET /v1/payments/stuck"), "'amount':'10.00','currency':'USD','last_result':'owed'");
        assertEquals(1, count("debts"));
        assertHas(refundTo("payments:fees:USD"), "invalid-field");
        assertHas(refundTo("nobody"), "destination-not-found");
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "eve", "currency", "EUR");
        assertHas(refundTo("eve"), "currency-mismatch");
        refundTo("ann");
        shop.book();
        assertHas(refundTo("ann"), "SUCCEEDED", "'to_account':'ann'");
        assertHas(refundTo("ben"), "refund-exists-different");
        assertEquals(0, count("debts"));
        assertHas(
                shop.page("POST /v1/reconciliations", Map.of("date", "2027-01-15"), "reference,amount\np-1,30.00"),
                "'mismatches':0");
    }

    private void sellWithAnotherSeller() {
        shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "s2", "name", "Maps", "currency", "USD");
        shop.call(
                "POST /v1/payments",
                "payment_id",
                "p-1",
                "buyer",
                "u1",
                "return_url",
                "http://127.0.0.1/",
                "orders",
                Stream.of(1, 2)
                        .map(i -> Map.of(
                                "order_id", "o-" + i, "seller_id", "s" + i, "amount", "30.00", "currency", "USD"))
                        .toList());
        shop.sell("p-1", "o-1");
        deliver("o-1");
    }

    @Test
    void anOperatorBearsAClaimAndGetsItBackIfItIsWon() {
        sellWithAnotherSeller();
        shop.simulate("dispute_opens", "amount", "20.00");
        assertHas(shop.endDebt("p-1", "accepted"), "'unassigned':'0.00'", "debt accepted: agreed");
        assertHas(shop.balance(), "'payable':'27.00'", "'held':'0.00'");
        assertHas(shop.simulate("dashboard_refund", "amount", "5.00"), "'unassigned':'5.00'");
        assertHas(shop.simulate("dispute_won"), "'unassigned':'5.00'");

        shop.book();
        assertEquals(-500, shop.node.posted("unallocated:USD"));
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void aWaivedRefundAtTheProviderHoldsNoSeller() {
        sellWithAnotherSeller();
        shop.simulate("dashboard_refund", "amount", "5.00");
        shop.simulate(
                "refund_fails",
                "refund_id",
                shop.call("GET /v1/refunds").replaceAll(".*?refund_id.:.([^\"]+).*", "$1"));
        assertHas(shop.show("p-1"), "'owed':'5.00','unassigned':'5.00'");
        assertHas(shop.endDebt("p-1", "waived"), "'owed':'0.00','unassigned':'0.00'");
        assertHas(payOut(), "CREATED");
    }

    @Test
    void theMeterCountsMoreThanAThousandRows() {
        for (int i = 0; i < 1_001; i++) {
            shop.committed()
                    .books
                    .payments
                    .put(PaymentStanding.of(Shop.id("p-" + i), new Accounts(0, Psp.SANDBOX, false))
                            .with(Debts.NONE.with(1, 0)));
        }
        assertEquals(1_001, count("debts"));
    }

    @Test
    void anOrderMayBeAGiftButAPaymentMayNot() {
        assertHas(openWithGift("0", "s1"), "invalid-field");
        assertHas(openWithGift("30.00", "s1"), "CREATED");
        shop.sell("p-1", "o-1");
        deliver("gift");
        assertHas(shop.simulate("dispute_opens"), "'amount':'0.00','status':'DELIVERED'", "'disputed':'30.00'");
    }

    @Test
    void aGiftOfAnotherSellerLeavesNoClaimUnassigned() {
        shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "s2", "name", "Gifts", "currency", "USD");
        openWithGift("30.00", "s2");
        shop.sell("p-1", "o-1");
        assertHas(shop.simulate("dispute_opens", "amount", "20.00"), "'unassigned':'0.00'");
        assertHas(shop.balance(), "'disputed':'20.00'");
    }

    @Test
    void aResolutionForAnotherKindOfDebtIsRefused() {
        shop.sell("p-1", "o-1");
        shop.simulate("refunds_fail");
        shop.refund("p-1", "o-1", "r-1", "10.00");
        assertHas(shop.endDebt("p-1", "accepted"), "debt-different");
    }

    private String openWithGift(String amount, String giver) {
        List<Map<String, String>> orders = List.of(
                Map.of("order_id", "o-1", "seller_id", "s1", "amount", amount, "currency", "USD"),
                Map.of("order_id", "gift", "seller_id", giver, "amount", "0.00", "currency", "USD"));
        return shop.call(
                "POST /v1/payments", "payment_id", "p-1", "buyer", "u1", "return_url", "app://a", "orders", orders);
    }

    @Test
    void aDisputeOfAPartHoldsPayoutsUntilItIsAssigned() {
        sellWithAnotherSeller();
        assertHas(shop.simulate("dispute_opens", "amount", "20.00"), "'unassigned':'20.00'");
        assertHas(shop.balance(), "'payable':'27.00'", "'held':'20.00'");
        assertEquals(1, count("disputes"));
        assertHas(payOut(), "claim-unassigned");
        assertHas(shop.refund("p-1", "o-2", "r-1", "30.00"), "claim-unassigned");
        assign("o-1", "20.00");
        assertHas(assign("o-2", "20.00"), "share-too-large");
        assign("o-1", "0");
        assign("o-2", "20.00");
        shop.simulate("dispute_lost");
        assertHas(payOut(), "CREATED");
    }

    private String assign(String order, String amount) {
        return shop.call(
                "POST /v1/payments/{payment_id}/assign",
                "payment_id",
                "p-1",
                "order_id",
                order,
                "claim",
                "disputed",
                "amount",
                amount);
    }

    @Test
    void deliveriesOfFormat4KeepTheirDelayAfterTheUpgrade() {
        shop = Shop.inFormat(4, PaymentSettings.Stripe.NONE);
        assertHas(schedule("weekly", "8", "0"), "invalid-field");
        schedule("weekly", "1", "2");
        assertHas(shop.seller("10.5"), "'interval':'weekly'");
        shop.seller("10");
        shop.sell("p-1", "o-1");
        shop.sell("p-2", "o-2");
        deliver("o-1");
        shop.pass(Duration.ofDays(1));
        deliver("o-2");
        assertHas(shop.balance(), "'payable':'54.00'", "'next_payout_at':'2027-01-18T00");
        shop.node.format = 5;
        shop.pass(Duration.ofDays(2));
        assertHas(shop.balance(), "'payable':'27.00'");
        shop.pass(Duration.ofDays(7));
        assertHas(shop.balance(), "'payable':'0.00'");
        schedule("monthly", "31", "0");
        shop.pass(Duration.ofDays(7));
        assertHas(shop.balance(), "2027-02-28T00");
    }

    @Test
    void aLiveTenantNeverFallsBackToTheSandbox() {
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "ann", "currency", "USD");
        shop.sell("p-1", "o-1");
        shop.open("p-2", "o-2");
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_live_1");
        assertHas(shop.call("DELETE /v1/psp/stripe"), "'provider':'none'");
        assertHas(shop.open("p-3", "o-3"), "no-provider");
        assertHas(
                shop.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-2", "card", "pays"),
                "sandbox-off");
        assertHas(refundTo("ann"), "refund-of-test-money");
    }

    @Test
    void aRefusedScheduleIsStuck() {
        schedule("delivery", "1", "0");
        shop.sell("p-1", "o-1");
        deliver("o-1");
        shop.submit(new PayoutCommand.RunSchedule(new Seller.Id(0, "s1"), Psp.NONE));
        assertHas(shop.call("GET /v1/payments/stuck"), "'last_result':'no-provider'");
        shop.pass(Duration.ofMinutes(10));
        assertEquals(0, count("schedules"));
        assertHas(shop.balance(), "'payable':'0.00'");
    }

    @Test
    void aBlockedBuyerIsBlockedInAnyCase() {
        shop.call("PUT /v1/risk/rules", "blocked_buyers", List.of("U1"));
        assertHas(shop.open("p-1", "o-1"), "risk-rejected");
    }

    @Test
    void aReturnUrlOpensAnAppButRunsNoScript() {
        assertEquals(
                List.of("https", "myapp", "receipt"),
                Stream.of("https", "myapp", "receipt", "javascript", "JavaScripT")
                        .filter(scheme -> (scheme + "://a/").matches(PaymentSettings.RETURN_PATTERN))
                        .toList());
    }

    @Test
    void aPaymentWithTheLongestIdsAndDescriptionsIsPaidAndRefunded() {
        Shop archiving = new Shop(Shop.newFeature(PaymentSettings.Stripe.NONE, Optional.empty(), 0));
        assertHas(
                archiving.call(
                        "POST /v1/payments",
                        "payment_id",
                        "p-1",
                        "buyer",
                        "u1",
                        "return_url",
                        "http://127.0.0.1/",
                        "orders",
                        IntStream.range(0, 50)
                                .mapToObj(i -> Map.of(
                                        "order_id",
                                        "o".repeat(250) + i,
                                        "seller_id",
                                        "s1",
                                        "amount",
                                        "1",
                                        "currency",
                                        "USD",
                                        "description",
                                        "€".repeat(250)))
                                .toList()),
                "REQUIRES_ACTION");
        archiving.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-1", "card", "pays");
        for (int round = 0; round < 3; round++) {
            archiving.book();
            archiving.pass(Duration.ofMinutes(2));
        }
        assertHas(archiving.refund("p-1", "o".repeat(250) + 49, "r-1", "1"), "SUCCEEDED");
    }

    @Test
    void anAcceptedClaimIsNotRefundedAgain() {
        sellWithAnotherSeller();
        shop.simulate("dashboard_refund", "amount", "20.00");
        shop.endDebt("p-1", "accepted");
        assertHas(shop.refund("p-1", "o-1", "r-1", "30.00"), "SUCCEEDED");
        assertHas(shop.refund("p-1", "o-2", "r-2", "10.01"), "refund-too-large");
        assertHas(shop.refund("p-1", "o-2", "r-3", "10.00"), "SUCCEEDED");
    }
}
