package io.windlass.server.it.access;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.payment.StripeStandIn;
import java.time.LocalDate;

/** Fills the lists of the wallet, of payments and of hotels; stays begin on {@code day}. */
record ListedMoney(Client http, LocalDate day) {
    void addMoney(String id) {
        send("PUT /v1/accounts/" + id, "{'currency':'USD'}");
        String moved = "{'transaction_id':'%s','from_account':'%s','to_account':'%s','amount':'1','currency':'USD'}";
        send("POST /v1/transfers", moved.formatted(id, "bank", "w1"));
        send("POST /v1/holds", moved.formatted(id, "w1", "bank"));
        send("PUT /v1/sellers/" + id, "{'name':'S','currency':'USD'}");
        sell(id, "30.00");
        send(
                "POST /v1/payments/" + id + "/refunds",
                "{'refund_id':'%1$s','order_id':'%1$s','amount':'1'}".formatted(id));
        send("POST /v1/orders/" + id + "/delivered", "{}");
        send("POST /v1/payouts", "{'payout_id':'" + id + "','seller_id':'w1','amount':'1'}");
        send("POST /sandbox/payments/" + id + "/simulate", "{'event':'dispute_opens','amount':'1'}");
        http.send(
                "POST",
                "/v1/reconciliations?psp=sandbox",
                "text/csv",
                http.get("/sandbox/settlements").body());
    }

    /** Frozen accounts refuse the refunds of guests and the earnings of a seller. */
    void addStuck() {
        String frozen = "{'direction':'credit'}";
        send("PUT /v1/hotels/x", "{'name':'X','currency':'USD'}");
        send("PUT /v1/hotels/x/room-types/d", "{'name':'D','rooms':9,'guests':2,'rate':'9.00'}");
        send("PUT /v1/accounts/x", "{'currency':'USD','overdraft_limit':'99'}");
        send("POST /v1/accounts/x/freeze", frozen);
        send("POST /v1/accounts/payments:payable:w1/freeze", frozen);
        for (int i = 1; i <= 3; i++) {
            String stay = draft("x", "d");
            send("POST /v1/reservations", "{'reservation_id':'" + stay + "','account_id':'x'}");
            Await.untilAsserted(() -> http.get("/v1/reservations/" + stay).has("/status", "PAID"));
            http.post("/v1/reservations/" + stay + "/cancel", "{}").has("/refund_status", "OPEN");
            sell("x" + i, i + "0.00");
            send("POST /v1/orders/x" + i + "/delivered", "{}");
        }
    }

    private static String payment(String id, String amount) {
        return "{'payment_id':'" + id + "','buyer':'w1','return_url':'https://shop.example/','orders':[{'order_id':'"
                + id + "','seller_id':'w1','amount':'" + amount + "','currency':'USD'}]}";
    }

    private void sell(String id, String amount) {
        send("POST /v1/payments", payment(id, amount));
        send("POST /sandbox/payments/" + id + "/pay", "{'card':'pays'}");
        Await.untilAsserted(() -> http.get("/v1/payments/" + id).has("/status", "SUCCEEDED"));
    }

    String draft(String hotel, String type) {
        String body = "{'hotel_id':'%s','room_type':'%s','check_in':'%s','check_out':'%s',"
                + "'guest':{'name':'A','email':'a@example.org'}}";
        return send("POST /v1/reservations/draft", body.formatted(hotel, type, day, day.plusDays(1)))
                .at("/reservation_id");
    }

    /** Only Stripe has entries, so they belong to a second tenant. A new key has them read at once. */
    void addEntries(StripeStandIn stripe) {
        stripe.listFees("txn_1", "txn_2", "txn_3");
        send("PUT /v1/psp/stripe", "{'secret_key':'sk_test_a'}");
        send("PUT /v1/sellers/w1", "{'name':'S','currency':'USD'}");
        send("POST /v1/payments", payment("w1", "30.00"));
        send("PUT /v1/psp/stripe", "{'secret_key':'sk_test_b'}");
        Await.untilAsserted(() -> http.get("/v1/psp/entries").has("/entries/2/amount", "-0.05"));
    }

    private Got send(String request, String body) {
        return ListsIT.send(http, request, body);
    }
}
