package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Order;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The payable account is the only record of a seller's money. s1 has earned 27.00. */
class SellersMoneyTest {
    private static final String PAYABLE = "payments:payable:s1";
    private static final String FEES = "payments:fees:USD";

    private Shop shop = delivered(FormatFeature.NEWEST);

    private static Shop delivered(int format) {
        Shop shop = Shop.inFormat(format, PaymentSettings.Stripe.NONE);
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "world", "currency", "USD", "kind", "external");
        sell(shop, "1");
        return shop;
    }

    private static void sell(Shop shop, String number) {
        shop.sell("p-" + number, "o-" + number);
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-" + number);
        shop.book();
    }

    private String move(String route, String id, String from, String to, String amount) {
        return shop.wallet(
                "POST /v1/" + route,
                "transaction_id",
                id,
                "from_account",
                from,
                "to_account",
                to,
                "amount",
                amount,
                "currency",
                "USD");
    }

    private String payOut(String id, String amount, boolean isManual) {
        shop.call("POST /v1/payouts", "payout_id", id, "seller_id", "s1", "amount", amount, "manual", isManual);
        rest();
        return shop.call("GET /v1/payouts/{payout_id}", "payout_id", id);
    }

    private void rest() {
        for (int round = 0; round < 3; round++) {
            shop.pass(Duration.ofSeconds(5));
            shop.book();
        }
    }

    private String openEntries() {
        return shop.call("GET /v1/psp/entries", "status", "OPEN");
    }

    @AfterEach
    void theBooksAgree() {
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void theModelDrawsEveryWritingRouteThatNamesAnAccount() {
        Set<String> writing = MoneyPartition.WALLET.endpoints().stream()
                .filter(one -> !(one.verb() instanceof Verb.Ask<?>)
                        && !one.method().toString().equals("GET")
                        && !one.path().startsWith("/v1/currencies"))
                .map(one -> one.method() + " " + one.path())
                .collect(Collectors.toSet());

        assertEquals(writing, new WalletDraws(shop::wallet, new SplittableRandom(0)).routes());
    }

    private void goLive() {
        assertHas(shop.call("PUT /v1/psp/stripe", "secret_key", "sk_live_1", "webhook_secret", "whsec_1"), "live");
        rest();
    }

    @Test
    void adjustmentsOfTheSandboxStayWithItsMoney() {
        move("transfers", "bonus", "world", PAYABLE, "20.00");
        move("transfers", "ours", FEES, "world", "2.00");
        move("holds", "reserve", PAYABLE, FEES, "10.00");

        goLive();

        assertHas(shop.balance(), "'payable':'0.00'");
        assertEquals(
                List.of(0L, 4_700L, 0L, 100L),
                Stream.of("payable:s1", "sandbox:payable:s1", "fees:USD", "sandbox:fees:USD")
                        .map(shop.node::posted)
                        .toList());
        assertHas(
                shop.wallet(
                        "POST /v1/holds/{hold_id}/capture",
                        "hold_id",
                        "reserve",
                        "from_account",
                        PAYABLE,
                        "transaction_id",
                        "c"),
                "hold-already-voided");
    }

    @Test
    void aFineOfTheSandboxIsNotReversedIntoLiveMoney() {
        move("transfers", "fine", PAYABLE, "world", "10.00");
        goLive();
        move("transfers", "live-fine", PAYABLE, "world", "1.00");

        assertHas(reverse("fine"), "invalid-field to_account");
        assertHas(reverse("live-fine"), "SUCCEEDED");
        assertHas(shop.balance(), "'payable':'0.00'");
    }

    private String reverse(String id) {
        return shop.wallet(
                "POST /v1/transfers/{transfer_id}/reverse",
                "transfer_id",
                id,
                "from_account",
                PAYABLE,
                "transaction_id",
                "undo-" + id);
    }

    @ParameterizedTest
    @CsvSource({
        "payments:owed:USD, invalid-field",
        "payments:sandbox:written-off:s1, invalid-field",
        "payments:mine, payments:mine",
        "payments:payable:s2, payments:payable:s2"
    })
    void aClientOpensNoAccountInWhichOnlyPaymentsBook(String account, String answer) {
        assertHas(
                shop.wallet(
                        "PUT /v1/accounts/{account_id}", "account_id", account, "currency", "USD", "affinity", true),
                answer);
    }

    @Test
    void theUpgradeNeverPaysTheMoneyOfAHoldTwice() {
        shop = delivered(5);
        move("holds", "reserve", PAYABLE, FEES, "10.00");
        shop.node.format = FormatFeature.NEWEST;
        rest();
        String assign = "POST /v1/psp/entries/assign";

        assertHas(shop.balance(), "'payable':'27.00'");
        assertHas(shop.call(assign, "entry_id", "holds-sandbox-s1", "accept", true, "reason", "ours"), "invalid-field");
        assertHas(shop.call(assign, "entry_id", "holds-sandbox-s1", "seller_id", "s1", "reason", "agreed"), "DONE");
        shop.wallet(
                "POST /v1/holds/{hold_id}/void", "hold_id", "reserve", "from_account", PAYABLE, "transaction_id", "v");
        assertHas(shop.balance(), "'payable':'27.00'");
    }

    @Test
    void theDebtOfAHotelsOwnAccountIsNotEndedInSilence() {
        shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "hotel:h1", "name", "Inn", "currency", "USD");
        shop.wallet(
                "PUT /v1/accounts/{account_id}",
                "account_id",
                "hotel:h1",
                "currency",
                "USD",
                "kind",
                "system",
                "affinity",
                true);
        move("transfers", "taken", "hotel:h1", "world", "5.00");

        assertHas(
                shop.call(
                        "POST /v1/sellers/{seller_id}/end-debt",
                        "seller_id",
                        "hotel:h1",
                        "amount",
                        "5.00",
                        "reason",
                        "gone"),
                "invalid-field seller_id");
    }

    @Test
    void aStepChangesItsRowsAndItsAccountsTogether() {
        shop.sell("p-2", "o-2");
        shop.node.payments.submit(new ShopCommand.DeliverOrder(new Order.Id(0, "o-2")));
        shop.node.kill();
        assertEquals(List.of(3_000L, 2_700L), List.of(shop.node.posted("pending:s1"), shop.node.posted("payable:s1")));

        shop.submit(new ShopCommand.DeliverOrder(new Order.Id(0, "o-2")));
        assertEquals(List.of(0L, 5_400L), List.of(shop.node.posted("pending:s1"), shop.node.posted("payable:s1")));
    }

    @Test
    void aBonusAndAFineCountAndFeesCanBeWithdrawn() {
        move("transfers", "bonus", "world", PAYABLE, "20.00");
        move("transfers", "fine", PAYABLE, FEES, "15.00");
        assertHas(move("transfers", "ours", FEES, "world", "18.00"), "SUCCEEDED");

        assertHas(payOut("out-1", "32.01", false), "payout-not-found");
        assertHas(payOut("out-2", "32.00", false), "PAID");
    }

    @Test
    void aHoldKeepsMoneyFromPayoutsUntilItIsVoided() {
        move("holds", "reserve", PAYABLE, FEES, "10.00");
        assertHas(shop.balance(), "'payable':'17.00'");

        shop.wallet(
                "POST /v1/holds/{hold_id}/void", "hold_id", "reserve", "from_account", PAYABLE, "transaction_id", "v");
        assertHas(shop.balance(), "'payable':'27.00'");
    }

    @Test
    void aHoldIsNoDebt() {
        move("holds", "reserve", PAYABLE, FEES, "7.00");
        payOut("out-1", "20.00", false);
        shop.refund("p-1", "o-1", "r-1", "30.00");

        assertHas(shop.call("GET /v1/payments/stuck"), "'amount':'20.00'");
        assertHas(
                shop.call(
                        "POST /v1/sellers/{seller_id}/end-debt",
                        "seller_id",
                        "s1",
                        "amount",
                        "27.00",
                        "reason",
                        "gone"),
                "debt-different");
    }

    @Test
    void anAdvanceFromPendingIsRefusedWithTheRightRoute() {
        shop.sell("p-2", "o-2");

        assertHas(move("transfers", "advance", "payments:pending:s1", "world", "5.00"), "invalid-field from_account");
        assertHas(shop.balance(), "'pending':'30.00'");
    }

    @Test
    void aDebtThatIsRepaidByBankIsNotCollectedAgain() {
        payOut("out-1", "27.00", false);
        shop.refund("p-1", "o-1", "r-1", "30.00");
        assertHas(shop.call("GET /v1/payments/stuck"), "'amount':'27.00'", "'account_id':'" + PAYABLE);

        move("transfers", "repaid", "world", PAYABLE, "27.00");
        sell(shop, "2");
        assertHas(shop.call("GET /v1/payments/stuck"), "'sellers':[]");
        assertHas(shop.balance(), "'payable':'27.00'");
    }

    @Test
    void aManualPayoutThatTheBankReturnsIsPayableAgainOnce() {
        assertHas(payOut("out-1", "27.00", true), "PAID");

        for (int time = 0; time < 2; time++) {
            assertHas(
                    shop.call("POST /v1/payouts/{payout_id}/cancel", "payout_id", "out-1", "reason", "account closed"),
                    "FAILED",
                    "account closed");
        }
        assertHas(shop.balance(), "'payable':'27.00','paid_out':'0.00'");
    }

    @Test
    void aChargebackIsBookedOnAClosedAccount() {
        payOut("out-1", "27.00", false);
        assertHas(shop.wallet("POST /v1/accounts/{account_id}/close", "account_id", PAYABLE), "CLOSED");

        shop.simulate("dispute_opens");
        assertEquals(-2_700, shop.node.posted("payable:s1"));
    }

    @Test
    void aFrozenAccountTakesSalesAndHoldsPayouts() {
        shop.wallet("POST /v1/accounts/{account_id}/freeze", "account_id", PAYABLE, "direction", "both");
        sell(shop, "2");
        assertHas(payOut("out-1", "54.00", false), "PROCESSING");

        shop.wallet("POST /v1/accounts/{account_id}/unfreeze", "account_id", PAYABLE);
        rest();
        assertHas(shop.balance(), "'payable':'0.00','paid_out':'54.00'");
    }

    @Test
    void aSellerWithOlderTermsCanBePaidDuringItsDelay() {
        shop.call("POST /v1/sellers/{seller_id}/schedule", "seller_id", "s1", "interval", "monthly", "delay_days", 9L);
        assertHas(
                shop.call("POST /v1/sellers/{seller_id}/terms", "seller_id", "s1", "terms", "0.4.0"),
                "'terms':'0.4.0'");
        sell(shop, "2");
        assertHas(shop.balance(), "'pending':'0.00','payable':'54.00'");

        shop.call("POST /v1/sellers/{seller_id}/terms", "seller_id", "s1", "terms", "current");
        sell(shop, "3");
        assertHas(shop.balance(), "'pending':'30.00','payable':'54.00'");
    }

    @ParameterizedTest
    @CsvSource({"world, payments:payable:s1, 20.00, 47.00", "payments:payable:s1, world, -20.00, 7.00"})
    void theUpgradeKeepsThePayableMoneyAndListsTheDifference(
            String from, String to, String difference, String assigned) {
        shop = delivered(5);
        move("transfers", "uncounted", from, to, "20.00");
        shop.node.format = FormatFeature.NEWEST;
        rest();

        assertHas(shop.balance(), "'payable':'27.00'");
        assertEquals(2_700, shop.node.posted("payable:s1"));
        assertHas(openEntries(), "difference-sandbox-s1", "'amount':'" + difference + "'");

        assertHas(
                shop.call(
                        "POST /v1/psp/entries/assign",
                        "entry_id",
                        "difference-sandbox-s1",
                        "seller_id",
                        "s1",
                        "reason",
                        "agreed"),
                "DONE");
        assertHas(shop.balance(), "'payable':'" + assigned + "'");
    }

    @Test
    void theUpgradeBooksThePostingsThatAFreezeHasStopped() {
        shop = delivered(5);
        shop.wallet("POST /v1/accounts/{account_id}/freeze", "account_id", PAYABLE, "direction", "both");
        sell(shop, "2");
        shop.book();
        shop.node.format = FormatFeature.NEWEST;
        shop.pass(Duration.ZERO);
        shop.pass(Duration.ZERO);

        assertEquals(5_400, shop.node.posted("payable:s1"));
        assertHas(openEntries(), "'entries':[]");
    }

    @Test
    void theUpgradeCountsAnOpenPostingOnceAndSalesGoOn() {
        shop = delivered(5);
        shop.sell("p-2", "o-2");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-2");
        shop.node.format = FormatFeature.NEWEST;
        shop.sell("p-3", "o-3");
        assertHas(shop.balance(), "'pending':'30.00','payable':'54.00'");
        rest();

        move("transfers", "bonus", "world", PAYABLE, "1.00");
        assertHas(shop.balance(), "'pending':'30.00','payable':'55.00'");
        assertHas(openEntries(), "'entries':[]");
    }

    @Test
    void aPartialDisputeOfABasketIsUnassignedAlthoughARefundHasTakenTheRest() {
        shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "s2", "name", "Maps", "currency", "USD");
        List<Map<String, String>> orders = List.of(
                Map.of("order_id", "a", "seller_id", "s1", "amount", "20.00", "currency", "USD"),
                Map.of("order_id", "b", "seller_id", "s2", "amount", "80.00", "currency", "USD"));
        shop.call(
                "POST /v1/payments", "payment_id", "p-2", "buyer", "u1", "return_url", "app://paid", "orders", orders);
        shop.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-2", "card", "pays");
        rest();
        shop.refund("p-2", "b", "r-1", "80.00");

        shop.call(
                "POST /sandbox/payments/{payment_id}/simulate",
                "payment_id",
                "p-2",
                "event",
                "dispute_opens",
                "amount",
                "80.00");
        assertHas(shop.balance(), "'pending':'20.00'", "'held':'20.00'");
        shop.endDebt("p-2", "accepted");
        assertHas(shop.balance(), "'pending':'20.00'", "'held':'0.00'");
    }
}
