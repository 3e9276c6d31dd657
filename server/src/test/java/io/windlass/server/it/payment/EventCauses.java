package io.windlass.server.it.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.base.wire.Hmac;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The requests that make each declared event happen. */
record EventCauses(Client http) {
    static final String SECRET = "whsec_of_the_test";

    /** Repeats a request until the work before it lets it succeed. */
    Got send(String method, String path, String body, Object... values) {
        String json = body.replace('\'', '"').formatted(values);
        return Await.until(() -> http.send(method, path, "application/json", json), got -> got.status() < 400);
    }

    private Got post(String path, String body, Object... values) {
        return send("POST", path, body, values);
    }

    void wallet() {
        send("PUT", "/v1/accounts/bank", "{'currency':'USD','kind':'external'}");
        send("PUT", "/v1/accounts/ann", "{'currency':'USD'}");
        http.post("/v1/transfers", Bodies.transfer("ann", "bank", "1.00", "refused"));
        http.post("/v1/holds", Bodies.transfer("ann", "bank", "1.00", "refused-hold"));
        for (int seconds : List.of(1, 600, 601)) {
            post(
                    "/v1/holds",
                    "{'from_account':'bank','amount':'5','currency':'USD','transaction_id':'h%d','expires_in':%1$d}",
                    seconds);
        }
        post("/v1/holds/h600/void", "{'from_account':'bank','transaction_id':'v'}");
        post("/v1/holds/h601/capture", "{'from_account':'bank','to_account':'ann','transaction_id':'c'}");
        post("/v1/accounts/ann/limit", "{'overdraft_limit':'1000'}");
        send("PUT", "/v1/accounts/bo", "{'currency':'USD'}");
        post("/v1/accounts/bo/freeze", "{'direction':'both'}");
        post("/v1/accounts/bo/unfreeze", "{}");
        post("/v1/accounts/bo/close", "{}");
    }

    /** Races groups that lock the same holds in opposite orders, on several partitions, until one gives way. */
    void withdrawal() {
        int payers = 6;
        for (int i = 0; i < payers; i++) {
            send("PUT", "/v1/accounts/payer" + i, "{'currency':'USD','overdraft_limit':'1000'}");
            post("/v1/holds", "{'from_account':'payer%d','amount':'1000','currency':'USD','transaction_id':'h'}", i);
        }
        Await.until(() -> {
            IntStream.range(0, payers)
                    .mapToObj(i -> CompletableFuture.runAsync(
                            () -> captureBoth(i, payers - 1 - i), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
            return http.get("/v1/events?types=transfer.withdrawn").body().contains("WITHDRAWN");
        });
    }

    private void captureBoth(int first, int second) {
        String leg = "{'op':'capture','hold_id':'h','from_account':'payer%d','to_account':'ann','amount':'0.01'}";
        post(
                "/v1/transfers/group",
                "{'transaction_id':'%s','legs':[" + leg + "," + leg + "]}",
                UUID.randomUUID(),
                first,
                second);
    }

    void hotel() {
        send("PUT", "/v1/hotels/h", "{'name':'Inn','currency':'USD'}");
        send("PUT", "/v1/hotels/h/room-types/a", "{'name':'A','rooms':9,'guests':2,'rate':'20'}");
        String stay = paidStay();
        post(stay + "/change", "{'change_id':'c','rooms':2,'account_id':'ann'}");
        post(stay + "/check-in", "{}");
        post(stay + "/check-out", "{}");
        stay = paidStay();
        post(stay + "/no-show", "{}");
        post("/v1/accounts/ann/freeze", "{'direction':'both'}");
        http.post(stay + "/cancel", "{\"by\":\"hotel\"}").has("/status", "CANCELLED");
        await("reservation.refund_failed");
        post("/v1/accounts/ann/unfreeze", "{}");
        post(stay + "/cancel", "{'by':'hotel'}");
        post("/v1/reservations", "{'reservation_id':'%s','return_url':'http://127.0.0.1:9/'}", draft());
        String payment = Await.until(() -> http.get("/v1/payments").at("/payments/0/payment_id"), id -> !id.isEmpty());
        simulate(payment, "debit_starts", "debit_succeeds", "dispute_opens", "dispute_lost");
        Got debit = post("/v1/reservations", "{'reservation_id':'%s','return_url':'http://127.0.0.1:9/'}", draft());
        simulate(debit.at("/payment_id"), "debit_starts", "charge_fails");
    }

    private String draft() {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        return post(
                        "/v1/reservations/draft",
                        "{'hotel_id':'h','room_type':'a','check_in':'%s','check_out':'%s','guest':{'name':'Ann'}}",
                        today,
                        today.plusDays(2))
                .at("/reservation_id");
    }

    private String paidStay() {
        String id = draft();
        post("/v1/reservations", "{'reservation_id':'%s','account_id':'ann'}", id);
        return "/v1/reservations/" + id;
    }

    void payments() {
        send("PUT", "/v1/sellers/s1", "{'name':'Books','currency':'USD'}");
        List.of(1, 2, 3).forEach(n -> PaymentIT.open(http, "p-" + n, "o-" + n));
        post("/v1/payments/p-2/cancel", "{}");
        simulate("p-3", "debit_starts", "charge_fails");
        simulate("p-1", "debit_starts", "debit_succeeds");
        String file = http.get("/sandbox/settlements").body().replace(",30.00,", ",29.00,");
        String run = http.send("POST", "/v1/reconciliations?psp=sandbox", "text/csv", file)
                .at("/reconciliation_id");
        post("/v1/reconciliations/" + run + "/mismatches/1/resolve", "{'action':'correct','reason':'less'}");
        post("/v1/reconciliations/run", "{}");
        post("/v1/payments/p-1/refunds", PaymentIT.refund("r-1", "1.00"));
        simulate("p-1", "dispute_opens", "dispute_won", "refunds_fail");
        post("/v1/payments/p-1/refunds", PaymentIT.refund("r-2", "1.00"));
        payOut();
    }

    private void payOut() {
        post("/v1/orders/o-1/delivered", "{}");
        post("/v1/payouts", PaymentIT.payout("out-1", "5.00"));
    }

    private void simulate(String payment, String... events) {
        List.of(events).forEach(event -> post("/sandbox/payments/" + payment + "/simulate", "{'event':'%s'}", event));
    }

    void seasonAndAlert() {
        post("/v1/leaderboards", "{'id':'chess'}");
        String position = post("/v1/leaderboards/chess/scores", "{'user':'ann','delta':5}")
                .at("/position");
        post("/v1/leaderboards/chess/seasons/1/end", "{}");
        post("/v1/leaderboards/chess/users/ann/revoke?season=1", "{'from':'%s','reason':'a bot'}".formatted(position));
        String rules = "{'name':'g','interval':'1s','rules':[{'alert':'A','expr':'vector(1) > %d'}]}";
        send("PUT", "/v1/alert-rules/g", rules, 0);
        await("alert.firing");
        send("PUT", "/v1/alert-rules/g", rules, 2);
    }

    /** The sandbox has no inquiries, and refuses no payout. */
    void stripe(StripeStandIn stripe) throws Exception {
        stripe.refusesTransfers = true;
        send("PUT", "/v1/sellers/s1", "{'name':'Books','currency':'USD','stripe_account':'acct_1'}");
        StripeIT.redirect(http, PaymentIT.open(http, "p-1", "o-1"));
        report(stripe.paidEvent());
        for (String status : List.of("warning_needs_response", "warning_closed")) {
            report("{'type':'charge.dispute.updated','data':{'object':{'id':'dp_1','payment_intent':'pi_1',"
                    + "'amount':3000,'currency':'usd','status':'" + status + "'}}}");
        }
        payOut();
    }

    private void report(String event) throws Exception {
        String json = event.replace('\'', '"');
        long time = System.currentTimeMillis() / 1_000;
        byte[] signature = Hmac.of(SECRET.getBytes(StandardCharsets.UTF_8), time + "." + json);
        assertEquals(
                200,
                StripeIT.post(http, json, "t=" + time + ",v1=" + HexFormat.of().formatHex(signature)));
    }

    private void await(String type) {
        Await.until(() -> http.get("/v1/events?types=" + type).expect(200).body(), body -> body.contains(type));
    }
}
