package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Each customer buys by card, or abandons the checkout. Sellers are paid weekly, and refund orders of any age. */
final class PaymentDepartment implements Department {
    private static final List<String> SELLERS = List.of("books", "maps", "tea");
    private static final int FEE_PERCENT = 10;
    private static final long REFUND = 500;

    private final PatientClient api;
    private final WebhookDepartment webhooks;
    private final Random random;
    private final Map<String, Long> owed = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();
    private final List<Integer> refundable = new ArrayList<>();
    private final Map<String, Long> refunds = new HashMap<>();

    PaymentDepartment(PatientClient api, WebhookDepartment webhooks, Random random) {
        this.api = api;
        this.webhooks = webhooks;
        this.random = random;
    }

    @Override
    public void open() {
        for (String seller : SELLERS) {
            api.put("/v1/sellers/" + seller, "{'name':'%s','currency':'USD','fee_percent':'%d'}", seller, FEE_PERCENT);
            api.post("/v1/sellers/" + seller + "/schedule", "{'interval':'weekly','anchor':5}");
        }
    }

    @Override
    @SuppressWarnings("ListRemoveAmbiguous")
    public void work(BusinessDay day) {
        day.joining().forEach(this::buy);
        day.plus(-1).joining().forEach(this::finish);
        if (!refundable.isEmpty()) {
            int customer = refundable.remove(random.nextInt(refundable.size()));
            // A retry charges nothing, however old its payment is.
            checkOut(customer);
            refund(customer);
        }
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        Map<String, Long> found = new HashMap<>();
        for (String seller : SELLERS) {
            JsonNode balance = api.read("/v1/sellers/" + seller + "/balance").json();
            long paid = api.list("/v1/payouts?status=PAID&seller_id=" + seller, "payouts").stream()
                    .mapToLong(payout -> Cents.of(payout, "amount"))
                    .sum();
            found.put(seller + " pending", Cents.of(balance, "pending"));
            found.put(seller + " earned", Cents.of(balance, "payable") + paid);
            String next = balance.path("next_payout_at").asText();
            findings.check("payout schedule", Instant.parse(next).isAfter(day.noon()), "it waits for " + next);
        }
        findings.compare("sellers' money", owed, found);
        findings.compare(
                "payments",
                Findings.counts(statuses.entrySet().stream().map(one -> one.getKey() + " " + one.getValue())),
                Findings.counts(api.list("/v1/payments", "payments").stream()
                        .map(one -> one.path("payment_id").asText() + " "
                                + one.path("status").asText())
                        .filter(one -> one.startsWith(WebhookDepartment.OWN))));
        findings.compare(
                "refunds",
                refunds,
                Findings.counts(api.list("/v1/refunds?status=SUCCEEDED", "refunds").stream()
                        .map(one -> one.path("payment_id").asText())
                        .filter(one -> one.startsWith(WebhookDepartment.OWN))));
        for (JsonNode run : api.list("/v1/reconciliations", "reconciliations")) {
            boolean isClean = run.path("stage").asText().equals("finished")
                    && run.path("mismatches").asInt() == 0;
            findings.check("reconciliation", isClean, run.toString());
        }
        api.get("/v1/audit/payments").has("/mismatches", "0");
    }

    private void buy(int customer) {
        checkOut(customer);
        statuses.put(id(customer), abandons(customer) ? "REQUIRES_ACTION" : "SUCCEEDED");
        if (!abandons(customer)) {
            api.post("/sandbox/payments/" + id(customer) + "/pay", "{'card':'pays'}");
            Await.until(() -> api.read("/v1/payments/" + id(customer)).at("/status"), "SUCCEEDED"::equals);
            webhooks.expect("payment.succeeded", id(customer));
            owed.merge(seller(customer) + " pending", price(customer), Long::sum);
        }
    }

    private void checkOut(int customer) {
        api.post(
                "/v1/payments",
                "{'payment_id':'%s','buyer':'u%d','return_url':'https://shop.example/',"
                        + "'orders':[{'order_id':'%1$s','seller_id':'%3$s','amount':'%4$s','currency':'USD'}]}",
                id(customer),
                customer,
                seller(customer),
                Cents.text(price(customer)));
    }

    private void finish(int customer) {
        if (abandons(customer)) {
            statuses.put(id(customer), "FAILED");
            webhooks.expect("payment.failed", id(customer));
        } else {
            api.post("/v1/orders/" + id(customer) + "/delivered", "{}");
            owed.merge(seller(customer) + " pending", -price(customer), Long::sum);
            earn(customer, price(customer));
            refundable.add(customer);
        }
    }

    private void refund(int customer) {
        api.post(
                "/v1/payments/" + id(customer) + "/refunds",
                "{'refund_id':'refund-%d','order_id':'%s','amount':'%s'}",
                customer,
                id(customer),
                Cents.text(REFUND));
        refunds.put(id(customer), 1L);
        earn(customer, -REFUND);
    }

    private void earn(int customer, long cents) {
        owed.merge(seller(customer) + " earned", cents * (100 - FEE_PERCENT) / 100, Long::sum);
    }

    private static boolean abandons(int customer) {
        return customer % 8 == 7;
    }

    private static long price(int customer) {
        return 100L * (20 + customer % 50);
    }

    private static String seller(int customer) {
        return SELLERS.get(customer % SELLERS.size());
    }

    private static String id(int customer) {
        return WebhookDepartment.OWN + "order-" + customer;
    }
}
