package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.PaymentSettings.Stripe;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.archive.RecordArchive;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transfers and holds of clients around a change of provider. s1 has earned 27.00 in the sandbox. */
class ProviderChangeTest {
    private static final String PAYABLE = "payments:payable:s1";
    private static final String FEES = "payments:fees:USD";
    private static final String DIFFERENCES = "payments:differences:USD";
    private static final Stripe LIVE = new Stripe("http://127.0.0.1:9", "sk_live_node", "whsec_1", 0, 300);

    private Shop shop = delivered(FormatFeature.NEWEST);

    private static Shop opened(int format) {
        Shop shop = Shop.inFormat(format, Stripe.NONE);
        shop.wallet("PUT /v1/accounts/{account_id}", "account_id", "world", "currency", "USD", "kind", "external");
        return shop;
    }

    private static Shop delivered(int format) {
        Shop shop = opened(format);
        shop.sell("p-1", "o-1");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
        shop.book();
        return shop;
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

    private String open(String account, String currency) {
        return shop.wallet(
                "PUT /v1/accounts/{account_id}", "account_id", account, "currency", currency, "affinity", true);
    }

    private String capture(String hold, String from) {
        return shop.wallet(
                "POST /v1/holds/{hold_id}/capture", "hold_id", hold, "from_account", from, "transaction_id", "c");
    }

    private void rest() {
        for (int round = 0; round < 6; round++) {
            shop.pass(Duration.ofSeconds(5));
            shop.book();
        }
    }

    private void setKey(String key) {
        shop.call("PUT /v1/psp/stripe", "secret_key", key, "webhook_secret", "whsec_1");
    }

    private void goLive() {
        setKey("sk_live_1");
        rest();
    }

    private void restart(Stripe stripe) {
        shop = new Shop(shop.node.restored(
                Shop.newFeature(stripe, Optional.empty(), RecordArchive.KEPT),
                shop.node.log().size()));
    }

    private List<Long> posted(String... accounts) {
        return Stream.of(accounts).map(shop.node::posted).toList();
    }

    private String openEntries() {
        return shop.call("GET /v1/psp/entries", "status", "OPEN");
    }

    @AfterEach
    void theBooksAgree() {
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransferWaitsUntilTheAccountHasMoved(boolean isRestart) {
        move("transfers", "early", "world", PAYABLE, "1.00");
        if (isRestart) {
            restart(LIVE);
        } else {
            setKey("sk_live_1");
        }

        assertHas(move("transfers", "bonus", "world", PAYABLE, "50.00"), "STARTING");
        assertHas(move("transfers", "ours", "world", FEES, "2.00"), "STARTING");

        rest();
        move("transfers", "bonus", "world", PAYABLE, "50.00");
        move("transfers", "ours", "world", FEES, "2.00");
        assertEquals(List.of(5_000L, 200L, 2_800L), posted("payable:s1", "fees:USD", "sandbox:payable:s1"));
    }

    @Test
    void aHoldOfTheSandboxIsNotCapturedIntoLiveMoney() {
        move("holds", "old", "world", PAYABLE, "11.00");
        goLive();
        move("holds", "new", "world", PAYABLE, "1.00");

        assertHas(capture("old", "world"), "invalid-field to_account");
        capture("new", "world");
        assertHas(shop.balance(), "'payable':'1.00'");
    }

    @Test
    void theHoldsOfAGroupAndTheCapturesOfAGroupHaveTheSameRule() {
        Map<String, String> hold = Map.of(
                "op",
                "hold",
                "hold_id",
                "old",
                "from_account",
                "world",
                "to_account",
                PAYABLE,
                "amount",
                "11.00",
                "currency",
                "USD");
        assertHas(group("g-1", hold), "SUCCEEDED");
        goLive();

        assertHas(
                group("g-2", Map.of("op", "capture", "hold_id", "old", "from_account", "world")),
                "invalid-field to_account");
    }

    private String group(String id, Map<String, String> leg) {
        Map<String, String> other =
                Map.of("from_account", "world", "to_account", FEES, "amount", "1.00", "currency", "USD");
        return shop.wallet("POST /v1/transfers/group", "transaction_id", id, "legs", List.of(leg, other));
    }

    @Test
    void aHoldFromBeforeTheUpgradeIsCaptured() {
        shop = delivered(5);
        move("holds", "old", "world", PAYABLE, "11.00");
        shop.node.format = FormatFeature.NEWEST;
        rest();

        capture("old", "world");
        assertHas(shop.balance(), "'payable':'38.00'");
    }

    @Test
    void allHoldsOfASellerAreVoided() {
        for (int i = 0; i < 1_100; i++) {
            move("holds", "h-" + i, PAYABLE, "world", "0.01");
        }
        goLive();

        assertHas(shop.balance(), "'payable':'0.00','paid_out'");
        assertEquals(
                0,
                shop.committed().ledger.receivers.find(0, PAYABLE).orElseThrow().available());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForcedReversalOfAnEarlierFineLeavesAnOpenEntry(boolean isGroup) {
        if (isGroup) {
            group("fine", Map.of("from_account", PAYABLE, "to_account", "world", "amount", "10.00", "currency", "USD"));
        } else {
            move("transfers", "fine", PAYABLE, "world", "10.00");
        }
        goLive();

        if (isGroup) {
            assertHas(force("force", true), "invalid-field leg");
        }
        assertHas(force("leg", 0L), "SUCCEEDED");
        shop.book();
        assertHas(openEntries(), "forced reversal", "'seller_ids':['s1']", "'amount':'10.00'");
    }

    private String force(String field, Object value) {
        return shop.wallet(
                "POST /v1/transfers/{transfer_id}/reverse",
                "transfer_id",
                "fine",
                "from_account",
                PAYABLE,
                "transaction_id",
                "undo",
                "force",
                true,
                field,
                value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sandbox:payable:s1", "own-live:payable:s9", "stripe-live:fees:USD"})
    void aClientOpensNoAccountThatIsApart(String account) {
        assertHas(open("payments:" + account, "USD"), "invalid-field account_id");
    }

    @Test
    void theMoveAvoidsANameThatAClientHasTakenInAnotherCurrency() {
        shop = delivered(5);
        shop.node.wallet.submit(
                new OpenAccount(0, "payments:sandbox:payable:s1", euro(), AccountKind.CUSTOMER, 0, Metadata.NONE));
        shop.node.commit();
        shop.node.format = FormatFeature.NEWEST;
        rest();
        goLive();

        assertEquals(List.of(0L, 2_700L), posted("payable:s1", "sandbox:payable:s1:USD"));
        assertHas(shop.balance(), "'payable':'0.00'", "'payable':'27.00'");
    }

    private int euro() {
        shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "s2", "name", "Maps", "currency", "EUR");
        return shop.committed().currencies(0).stream()
                .filter(one -> one.code().equals("EUR"))
                .findFirst()
                .orElseThrow()
                .currency();
    }

    @Test
    void aDebtAtALiveAccountThatIsLeftIsListedAndEnded() {
        restart(LIVE);
        rest();
        move("transfers", "fine", PAYABLE, "world", "30.00");
        goLive();

        assertHas(shop.call("GET /v1/payments/stuck"), "'amount':'30.00'", "payments:stripe-live:payable:s1");
        shop.call("POST /v1/sellers/{seller_id}/end-debt", "seller_id", "s1", "amount", "30.00", "reason", "gone");
        assertEquals(List.of(0L, -3_000L), posted("stripe-live:payable:s1", "stripe-live:written-off:s1"));
        assertHas(shop.call("GET /v1/payments/stuck"), "'sellers':[]");
    }

    @Test
    void theUpgradeGoesBeforeTheMoveOfTheSameRestart() {
        shop = delivered(5);
        move("transfers", "bonus", "world", PAYABLE, "5.00");
        move("transfers", "ours", FEES, "world", "2.00");
        restart(LIVE);
        rest();

        assertHas(openEntries(), "difference-sandbox-s1");
        assertEquals(List.of(0L, 100L), posted("fees:USD", "sandbox:fees:USD"));
    }

    @Test
    void theOperatorsAccountsMoveAtEachStepWithoutASale() {
        shop = opened(FormatFeature.NEWEST);
        for (String key : List.of("sk_test_1", "sk_live_1")) {
            move("transfers", "fee-" + key, "world", FEES, "1.00");
            move("transfers", "difference-" + key, "world", DIFFERENCES, "2.00");
            setKey(key);
            rest();

            assertEquals(List.of(0L, 0L), posted("fees:USD", "differences:USD"));
        }
        assertEquals(List.of(100L, 200L), posted("sandbox:fees:USD", "own-test:differences:USD"));
    }
}
