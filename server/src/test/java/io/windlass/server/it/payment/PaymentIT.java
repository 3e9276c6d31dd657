package io.windlass.server.it.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A buyer pays on the sandbox's page, once, whatever becomes of the node. */
class PaymentIT {

    @TempDir
    private Path directory;

    static Got await(Client client, String path, String pointer, String value) {
        return Await.until(() -> client.get(path), got -> got.at(pointer).equals(value));
    }

    static String open(Client client, String payment, String order) {
        String body = """
                {"payment_id":"%s","buyer":"u1","return_url":"http://127.0.0.1:9/thanks",
                 "orders":[{"order_id":"%s","seller_id":"s1","amount":"30.00","currency":"USD"}]}\
                """.formatted(payment, order);
        String first = client.post("/v1/payments", body).expect(201).at("/checkout_url");
        assertEquals(first, client.post("/v1/payments", body).expect(200).at("/checkout_url"));
        String keyed = body.replaceFirst("\"payment_id\":\"[^\"]*\",", "");
        client.post("/v1/payments", keyed, "Idempotency-Key", payment)
                .expect(200)
                .has("/checkout_url", first);
        return URI.create(first).getPath();
    }

    private static Got pay(Client client, String page, String card) {
        return client.send("POST", page, "application/x-www-form-urlencoded", "card_number=" + card);
    }

    @Test
    void aPaymentGoesFromTheBuyerToTheSeller() throws Exception {
        Launch launch = Launch.on(directory).with("groups.money.partitions=3").with("reconciliation.time=00:00");
        try (RunningServer server = launch.startReady()) {
            Client client = server.client();
            client.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\",\"fee_percent\":\"2.5\"}")
                    .expect(201);
            String page = open(client, "p-1", "o-1");
            assertTrue(client.get(page).expect(200).body().contains("<form method=\"post\">"));
            pay(client, page, "4000+0000+0000+0002").expect(200);
            client.get("/v1/payments/p-1").has("/status", "REQUIRES_ACTION");
            pay(client, page, "4242+4242+4242+4242").expect(303);
            await(client, "/v1/payments/p-1", "/status", "SUCCEEDED");
            client.post("/v1/payments/p-1/refunds", refund("r-1", "10.00")).expect(201);
            client.post("/v1/orders/o-1/delivered", "{}").expect(200).has("/fee", "0.50");
            client.get("/v1/sellers/s1/balance").has("/payable", "19.50");
            client.post("/v1/payments/p-1/refunds", refund("r-2", "20.01"))
                    .problem(422, "refund-too-large", "not-executed", "new-id");
            client.post("/v1/payouts", payout("out-1", "19.50")).expect(201);
            await(client, "/v1/payouts/out-1", "/status", "PAID");
            client.get("/v1/sellers/s1/balance").has("/paid_out", "19.50");
            await(client, "/v1/accounts/payments:bank:USD/balance", "/posted", "19.50");
            await(client, "/v1/accounts/payments:provider:USD/balance", "/posted", "-20.00");
            await(client, "/v1/accounts/payments:fees:USD/balance", "/posted", "0.50");
            client.get("/v1/audit/trial-balance").has("/balanced", "true");
            client.get("/v1/accounts/payments:pending:s1/statement")
                    .has("/rows/2/description", "refund: order_id o-1, payment_id p-1, refund_id r-1");
            aRunFindsAForcedReversal(client);
            aLargeFileIsReadInParts(client);
        }
    }

    @Test
    void aFailedRefundIsCountedAndReachesAnAccountAlsoWhileTheSellersAccountIsFrozen() throws Exception {
        try (LocalNode node = new LocalNode(directory, List.of("groups.money.partitions=3"))) {
            Client client = node.client();
            client.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\"}")
                    .expect(201);
            client.post("/v1/accounts/payments:pending:s1/freeze", "{\"direction\":\"both\"}")
                    .expect(200);
            pay(client, open(client, "p-1", "o-1"), "4242424242424242").expect(303);
            client.post("/sandbox/payments/p-1/simulate", "{\"event\":\"refunds_fail\"}")
                    .expect(200);
            client.post("/v1/payments/p-1/refunds", refund("r-1", "4.00")).has("/status", "FAILED");

            Await.until(() -> client.get("/metrics").body().contains("windlass_payments_stuck{kind=\"debts\"} 1"));
            for (String account : List.of("ann", "ben", "cy", "di")) {
                client.post(
                                "/v1/payments/p-1/refunds",
                                refund(account, "1.00").replace("}", ",\"to_account\":\"" + account + "\"}"))
                        .expect(422)
                        .has("/code", "destination-not-found");
                client.put("/v1/accounts/" + account, "{\"currency\":\"USD\"}").expect(201);
                client.post(
                                "/v1/payments/p-1/refunds",
                                refund(account, "1.00").replace("}", ",\"to_account\":\"" + account + "\"}"))
                        .expect(201);
                await(client, "/v1/refunds/" + account, "/status", "SUCCEEDED");
                client.get("/v1/accounts/" + account + "/balance").has("/posted", "1.00");
            }
            await(client, "/v1/accounts/payments:pending:s1/balance", "/posted", "26.00");
            client.get("/v1/accounts/payments:owed:USD/balance").has("/posted", "0.00");
            client.get("/v1/audit/payments").has("/mismatches", "0");
        }
    }

    private static void aLargeFileIsReadInParts(Client client) {
        String file = "reference,amount,note\n"
                + IntStream.range(0, 12_000)
                        .mapToObj(i -> "x" + i + ",1.00,\"" + "note\n".repeat(20) + "\"\n")
                        .collect(Collectors.joining());
        client.send("POST", "/v1/reconciliations", "text/csv", file + "p-1,30.00")
                .expect(201)
                .has("/lines", "12001")
                .has("/matched", "1");
        assertTrue(client.send("POST", "/v1/reconciliations", "text/csv", file + "p-1,30,00,x")
                .expect(400)
                .at("/detail")
                .startsWith("row 12002"));
    }

    private static void aRunFindsAForcedReversal(Client client) {
        await(client, "/v1/reconciliations", "/reconciliations/0/stage", "finished")
                .has("/reconciliations/0/mismatches", "0");
        String sale = client.get("/v1/accounts/payments:pending:s1/statement").at("/rows/1/transaction_id");
        client.post("/v1/transfers/" + sale + "/reverse", """
        {"from_account":"payments:provider:USD","transaction_id":"t-1","amount":"1.00","force":true}""").expect(200);
        String run = client.post("/v1/reconciliations/run", "{}").expect(201).at("/reconciliation_id");
        await(client, "/v1/reconciliations", "/reconciliations/0/stage", "finished");
        String mismatches =
                client.get("/v1/reconciliations/" + run + "/mismatches").body();
        assertTrue(mismatches.matches(".*payments:pending:s1.{1,40}-1.00 USD.*"), mismatches);
    }

    static String refund(String id, String amount) {
        return "{\"refund_id\":\"%s\",\"order_id\":\"o-1\",\"amount\":\"%s\"}".formatted(id, amount);
    }

    static String payout(String id, String amount) {
        return "{\"payout_id\":\"%s\",\"seller_id\":\"s1\",\"amount\":\"%s\"}".formatted(id, amount);
    }

    @Test
    void aChargeWithoutAnAnswerIsFoundAfterAKillAndCountsOnce() throws Exception {
        Launch launch = Launch.on(directory).with("sandbox.faults=twice,reordered");
        try (RunningServer server = launch.asProcess().startReady()) {
            Client client = server.client();
            client.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\"}")
                    .expect(201);
            pay(client.plain(), open(client, "p-1", "o-1"), "4000000000000077").expect(504);
            client.get("/v1/payments/p-1").has("/status", "UNKNOWN");
            pay(client, open(client, "p-2", "o-2"), "4242424242424242").expect(303);
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            Client client = server.client();
            await(client, "/v1/payments/p-1", "/status", "SUCCEEDED");
            await(client, "/v1/payments/p-2", "/status", "SUCCEEDED");
            client.get("/v1/sellers/s1/balance").has("/pending", "60.00");
            await(client, "/v1/accounts/payments:provider:USD/balance", "/posted", "-60.00");
        }
    }
}
