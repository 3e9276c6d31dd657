package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.client.ClientOptions;
import io.windlass.edge.client.Windlass;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.payment.StripeStandIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every way into the wallet heeds the owner of an account. The seller s1 has earned 27.00, on four partitions. */
class SellersAccountsIT {
    private static final String PAYABLE = "payments:payable:s1";
    private static final String PENDING = "payments:pending:s1";
    private static final String BALANCE = "/v1/sellers/s1/balance";

    @TempDir
    private Path directory;

    private StripeStandIn stripe;
    private KeyedNode node;
    private Client owner;
    private Client clerk;

    @BeforeEach
    void sell() throws IOException {
        stripe = new StripeStandIn();
        node = new KeyedNode(
                directory, launch -> launch.with("groups.money.partitions=4").with("stripe.url=" + stripe.url()));
        owner = node.owner();
        clerk = node.key(0, "wallet:write", "wallet:read");
        owner.put("/v1/accounts/world", Bodies.account("external")).expect(201);
        owner.put("/v1/sellers/s1", json("{'name':'Books','currency':'USD','fee_percent':'10'}"))
                .expect(201);
        owner.post(
                        "/v1/payments",
                        json("{'payment_id':'p-1','buyer':'u1','return_url':'app://paid','orders':"
                                + "[{'order_id':'o-1','seller_id':'s1','amount':'30.00','currency':'USD'}]}"))
                .expect(201);
        owner.post("/sandbox/payments/p-1/pay", json("{'card':'pays'}"));
        Await.until(() -> owner.post("/v1/orders/o-1/delivered", "{}"), got -> got.status() == 200);
    }

    @AfterEach
    void stop() {
        node.close();
        stripe.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    @Test
    void onlyAnOperatorOfPaymentsRaisesASellersMoney() {
        assertRefusedOnEveryWay(clerk, "world", PAYABLE, "forbidden");
        assertRefusedOnEveryWay(owner, "world", PENDING, "invalid-field");
        assertRefusedOnEveryWay(owner, "payments:provider:USD", "world", "invalid-field");
        owner.get(BALANCE).has("/pending", "0.00").has("/payable", "27.00");

        try (Windlass binary = connect(owner)) {
            assertTrue(binary.pay(UUID.randomUUID(), "world", PAYABLE, 100).succeeded());
        }
        owner.get(BALANCE).has("/payable", "28.00");
    }

    private void assertRefusedOnEveryWay(Client client, String from, String to, String code) {
        String transfer = Bodies.transfer(from, to, "1.00", "t-1");
        String leg = json("{'from_account':'%s','to_account':'%s','amount':'1.00','currency':'USD'}")
                .formatted(from, to);
        client.post("/v1/transfers", transfer).has("/code", code);
        client.post("/v1/transfers", leg, "Idempotency-Key", "k-" + from + to).has("/code", code);
        client.post("/v1/holds", transfer).has("/code", code);
        client.post("/v1/transfers/sweep", transfer.replaceFirst("\"amount\":\"1.00\",", ""))
                .has("/code", code);
        client.post(
                        "/v1/transfers/group",
                        json("{'transaction_id':'g','legs':[%s,%s]}").formatted(leg, leg))
                .has("/code", code);
        String batch = client.post(
                        "/v1/transfers/batch", json("{'transfers':[%s]}").formatted(transfer))
                .body();
        assertTrue(batch.contains(code), batch);

        try (Windlass binary = connect(client)) {
            assertEquals(code, binary.pay(UUID.randomUUID(), from, to, 100).reason());
        }
    }

    private Windlass connect(Client client) {
        return Windlass.connect(ClientOptions.at("127.0.0.1", node.binaryPort()).withKey(client.key()));
    }

    @Test
    void aKeyUndoesOnlyItsOwnDebitsAndTheStatementShowsThem() {
        Client other = node.key(0, "wallet:write", "wallet:read");
        String undo = json("{'from_account':'" + PAYABLE + "','transaction_id':'%s'}");
        clerk.post("/v1/transfers", Bodies.transfer(PAYABLE, "world", "5.00", "fine"))
                .expect(200);
        clerk.post("/v1/holds", Bodies.transfer(PAYABLE, "payments:fees:USD", "2.00", "reserve"))
                .has("/status", "HELD");
        owner.get(BALANCE).has("/payable", "20.00");
        owner.get("/v1/sellers/s1/statement")
                .has("/adjustments/lines/0/kind", "hold")
                .has("/adjustments/lines/0/amount", "-2.00")
                .has("/adjustments/lines/1/transaction_id", "fine")
                .has("/adjustments/lines/1/amount", "-5.00")
                .has("/adjustments/lines/2/kind", "");

        other.post("/v1/transfers/fine/reverse", undo.formatted("u-1")).expect(403);
        other.post("/v1/holds/reserve/void", undo.formatted("u-2")).expect(403);
        clerk.post("/v1/transfers/fine/reverse", undo.formatted("u-1")).expect(200);
        clerk.post("/v1/holds/reserve/void", undo.formatted("u-2")).expect(200);
        owner.get(BALANCE).has("/payable", "27.00");
    }

    @Test
    void aKeyOwnsNeitherTheCaptureOfAnotherKeysHoldNorAnIdThatItHasOnlyTried() {
        String fromPayable = json("{'from_account':'" + PAYABLE + "','transaction_id':'%s'}");
        owner.post("/v1/holds", Bodies.transfer(PAYABLE, "payments:fees:USD", "2.00", "reserve"))
                .has("/status", "HELD");
        clerk.post("/v1/holds/reserve/capture", fromPayable.formatted("taken")).expect(200);
        clerk.post("/v1/holds/none/capture", fromPayable.formatted("fine")).expect(404);
        owner.post("/v1/transfers", Bodies.transfer(PAYABLE, "world", "5.00", "fine"))
                .expect(200);

        clerk.post("/v1/transfers/taken/reverse", fromPayable.formatted("u-1")).expect(403);
        clerk.post("/v1/transfers/fine/reverse", fromPayable.formatted("u-2")).expect(403);
    }

    @Test
    void theCaptureOfAHoldFromBeforeTheSellerNeedsTheRightToRaiseItsMoney() {
        String account = "payments:payable:s2";
        String capture = json("{'from_account':'world','transaction_id':'taken'}");
        clerk.put("/v1/accounts/" + account, json("{'currency':'USD','affinity':true}"))
                .expect(201);
        clerk.post("/v1/holds", Bodies.transfer("world", account, "7.00", "early"))
                .has("/status", "HELD");
        owner.put("/v1/sellers/s2", json("{'name':'Maps','currency':'USD'}")).expect(201);

        clerk.post("/v1/holds/early/capture", capture).expect(403);
        owner.post("/v1/holds/early/capture", capture).expect(200);
        Await.until(
                () -> owner.get("/v1/sellers/s2/balance"),
                got -> got.at("/payable").equals("7.00"));
    }

    @Test
    void adjustmentsMoveWithTheMoneyAndStayOnItsStatement() {
        String statement = "/v1/sellers/s1/statement";
        owner.post("/v1/transfers", Bodies.transfer("world", PAYABLE, "5.00", "bonus"))
                .expect(200);
        owner.post("/v1/holds", Bodies.transfer("world", PAYABLE, "7.00", "early"))
                .has("/status", "HELD");
        owner.put("/v1/psp/stripe", json("{'secret_key':'sk_test_1','webhook_secret':'whsec_1'}"))
                .expect(201);

        String capture = json("{'from_account':'world','transaction_id':'taken'}");
        Await.until(() -> owner.post("/v1/holds/early/capture", capture), got -> got.status() != 503)
                .expect(400);
        owner.get(statement).has("/adjustments/lines/0/kind", "");
        owner.delete("/v1/psp/stripe").expect(200);
        owner.get(BALANCE).has("/payable", "32.00");
        owner.get(statement).has("/adjustments/lines/0/amount", "5.00").has("/adjustments/lines/1/kind", "");
    }

    @Test
    void aForcedReversalOfAPostingLeavesAnOpenEntry() {
        Got rows = owner.get("/v1/accounts/" + PAYABLE + "/statement");
        String path = "/v1/transfers/" + rows.at("/rows/1/transaction_id") + "/reverse";
        String body = json("{'from_account':'" + PENDING + "','transaction_id':'undo','force':%s}");

        assertTrue(owner.post(path, body.formatted(false))
                .expect(400)
                .at("/detail")
                .contains("/v1/payments"));
        owner.post(path, body.formatted(true)).expect(200);
        Await.until(
                () -> owner.get("/v1/psp/entries?status=OPEN"),
                got -> got.at("/entries/0/amount").equals("27.00"));
    }

    @Test
    void theStatementOfAHotelShowsTheMoneyOfAccounts() {
        owner.put("/v1/hotels/h1", json("{'name':'Inn','currency':'USD'}")).expect(201);
        owner.put("/v1/hotels/h1/room-types/a", json("{'name':'A','rooms':1,'guests':2,'rate':'80.00'}"))
                .expect(201);
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusDays(9);
        String id = owner.post(
                        "/v1/reservations/draft",
                        json("{'hotel_id':'h1','room_type':'a','check_in':'%s','check_out':'%s',"
                                        + "'guest':{'name':'Ann'}}")
                                .formatted(night, night.plusDays(1)))
                .at("/reservation_id");
        String payment = json("{'reservation_id':'%s','account_id':'world'}").formatted(id);
        Await.until(
                () -> owner.post("/v1/reservations", payment),
                got -> got.at("/status").equals("PAID"));

        owner.get("/v1/sellers/hotel:h1/statement").has("/hotel_account/lines/0/amount", "80.00");
        node.key(0, "hotel:write")
                .post("/v1/reservations/" + id + "/credits", json("{'credit_id':'c','amount':'1.00','reason':'noise'}"))
                .expect(403);
    }
}
