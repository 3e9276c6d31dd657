package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Bodies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Customers deposit money, pay each other, and leave with a refund and their balance. Half of their holds expire. */
final class WalletDepartment implements Department {
    private static final String BANK = "w-bank";
    private static final String SHOP = "w-shop";
    private static final long DEPOSIT = 100_000;
    private static final long PRICE = 700;
    private static final int HOLD_DAYS = 20;

    private final PatientClient api;
    private final WebhookDepartment webhooks;
    private final Random random;
    private final Map<String, Long> balances = new HashMap<>();
    private final Map<Integer, Integer> holdEnds = new HashMap<>();
    private final Map<String, Long> pastShopBalances = new HashMap<>();
    private final List<String> transfers = new ArrayList<>();

    WalletDepartment(PatientClient api, WebhookDepartment webhooks, Random random) {
        this.api = api;
        this.webhooks = webhooks;
        this.random = random;
    }

    @Override
    public void open() {
        api.put("/v1/accounts/" + BANK, Bodies.account("external"));
        api.put("/v1/accounts/" + SHOP, Bodies.account("customer"));
    }

    @Override
    public void work(BusinessDay day) {
        if (day.beginsMonth() && day.number() > 0) {
            pastShopBalances.put(day.noon().minusSeconds(3_600).toString(), balances.get(SHOP));
        }
        day.joining().forEach(customer -> join(customer, day));
        day.plus(-1).joining().stream().filter(customer -> customer % 2 == 0).forEach(this::capture);
        Map.copyOf(holdEnds).forEach((customer, end) -> {
            if (end <= day.number()) {
                holdEnds.remove(customer);
                webhooks.expect("hold.expired", "hold-" + customer);
            }
        });
        payEachOther(day);
        day.leaving().forEach(this::leave);
        // A retry pays nothing, however old its transfer is.
        random.ints(4, 0, transfers.size()).forEach(old -> api.post("/v1/transfers", transfers.get(old)));
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        Map<String, Long> posted = new HashMap<>();
        Map<String, Long> held = new HashMap<>();
        for (JsonNode account : api.list("/v1/accounts?prefix=w-", "accounts")) {
            posted.merge(account.path("account_id").asText(), Cents.of(account, "posted"), Long::sum);
            held.put(account.path("account_id").asText(), Cents.of(account, "held"));
        }
        findings.compare("balances", balances, posted);
        findings.compare(
                "held money",
                holdEnds.keySet().stream().collect(Collectors.toMap(WalletDepartment::account, customer -> PRICE)),
                held);
        Map<String, Long> past = new HashMap<>();
        for (String time : pastShopBalances.keySet()) {
            past.put(
                    time,
                    Cents.of(
                            api.get("/v1/accounts/" + SHOP + "/balance?at_time=" + time)
                                    .json(),
                            "posted"));
        }
        findings.compare("past balances", pastShopBalances, past);
        long stated = api.list("/v1/accounts/" + SHOP + "/statement", "rows").stream()
                .mapToLong(row -> Cents.of(row, "amount")
                        * (row.path("direction").asText().equals("debit") ? -1 : 1))
                .sum();
        findings.compare("statement", Map.of(SHOP, balances.get(SHOP)), Map.of(SHOP, stated));
        api.get("/v1/audit/trial-balance").has("/balanced", "true");
    }

    private void join(int customer, BusinessDay day) {
        String account = account(customer);
        api.put("/v1/accounts/" + account, Bodies.account("customer"));
        api.post(
                "/v1/transfers/batch",
                "{'transfers':[%s,%s]}",
                transfer(BANK, account, DEPOSIT, "deposit-" + customer),
                transfer(account, SHOP, PRICE, "purchase-" + customer));
        api.post(
                "/v1/holds",
                "{'from_account':'%s','to_account':'%s','amount':'%s','currency':'USD',"
                        + "'transaction_id':'hold-%d','expires_in':%d}",
                account,
                SHOP,
                Cents.text(PRICE),
                customer,
                Duration.ofDays(HOLD_DAYS).minusHours(6).toSeconds());
        holdEnds.put(customer, day.number() + HOLD_DAYS);
    }

    private void capture(int customer) {
        String id = book(account(customer), SHOP, PRICE, "capture-" + customer);
        api.post(
                "/v1/holds/hold-" + customer + "/capture",
                "{'from_account':'%s','transaction_id':'%s'}",
                account(customer),
                id);
        holdEnds.remove(customer);
    }

    private void payEachOther(BusinessDay day) {
        List<Integer> present = day.present();
        List<String> batch = new ArrayList<>();
        for (int payer : present) {
            int payee = present.get(random.nextInt(present.size()));
            String to = payee == payer ? SHOP : account(payee);
            batch.add(transfer(account(payer), to, 1 + random.nextInt(500), day.number() + "-" + payer));
        }
        api.post("/v1/transfers/batch", "{'transfers':%s}", batch);
    }

    private void leave(int customer) {
        String account = account(customer);
        api.post(
                "/v1/transfers/" + WebhookDepartment.OWN + "purchase-" + customer + "/reverse",
                "{'from_account':'%s','transaction_id':'%s'}",
                account,
                book(SHOP, account, PRICE, "refund-" + customer));
        api.post("/v1/transfers", transfer(account, BANK, balances.get(account), "withdrawal-" + customer));
        api.post("/v1/accounts/" + account + "/close", "{}");
    }

    /** Books a transfer in the model, and returns its request. */
    private String transfer(String from, String to, long cents, String name) {
        String request = Bodies.transfer(from, to, Cents.text(cents), book(from, to, cents, name));
        transfers.add(request);
        return request;
    }

    /** Books a movement in the model, and returns its id. */
    private String book(String from, String to, long cents, String name) {
        balances.merge(from, -cents, Long::sum);
        balances.merge(to, cents, Long::sum);
        webhooks.expect("transfer.succeeded", WebhookDepartment.OWN + name);
        return WebhookDepartment.OWN + name;
    }

    private static String account(int customer) {
        return "w-" + customer;
    }
}
