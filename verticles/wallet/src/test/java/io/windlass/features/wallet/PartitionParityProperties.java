package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.holds.LegSamples.capture;
import static io.windlass.features.wallet.holds.LegSamples.hold;
import static io.windlass.features.wallet.holds.LegSamples.release;
import static io.windlass.features.wallet.holds.LegSamples.transfer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The same random program on one partition and on four. Few ids are used again and again, for every
 * kind of request. Outcomes, balances and business events must agree, and the books must add up.
 */
class PartitionParityProperties {
    static final List<String> ACCOUNTS = List.of("bank", "fees", in(1), in(2), in(3), in(4));
    private static final int STEPS = 120;
    private static final Pattern PLACE = Pattern.compile("(position|time|expires_at)=[^,}]*");

    record Call(String endpoint, Map<String, Object> fields) {}

    @Seeds(20)
    void aProgramHasTheSameOutcomesOnOnePartitionAndOnFour(long seed) {
        Random random = new Random(seed);
        PartitionedWallet one = new PartitionedWallet(1).funded();
        PartitionedWallet four = new PartitionedWallet(4).funded();
        one.open("fees", "system");
        four.open("fees", "system");
        List<Call> calls = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            Call call = next(random, calls);
            calls.add(call);
            assertEquals(outcome(one, call), outcome(four, call), "step " + step + ": " + call);
        }
        List<String> onlyOnOne = new ArrayList<>(told(one));
        List<String> onlyOnFour =
                told(four).stream().filter(event -> !onlyOnOne.remove(event)).toList();
        assertEquals(onlyOnOne, onlyOnFour);
        for (PartitionedWallet wallet : List.of(one, four)) {
            wallet.checkRest();
            checkBooks(wallet, random);
        }
    }

    @Seeds(6)
    void publicEventsAloneGiveEveryBalance(long seed) {
        Random random = new Random(seed);
        for (int partitions : List.of(1, 4)) {
            PartitionedWallet wallet = new PartitionedWallet(partitions).funded();
            wallet.open("fees", "system");
            List<Call> calls = new ArrayList<>();
            for (int step = 1; step <= 2 * STEPS; step++) {
                calls.add(next(random, calls));
                outcome(wallet, calls.get(step - 1));
                if (step % 40 == 0) {
                    wallet.answer(
                            "POST /v1/accounts/{account_id}/limit",
                            Map.of("account_id", in(1 + random.nextInt(4)), "overdraft_limit", step + ".00"));
                    checkMirror(wallet);
                }
            }
        }
    }

    private static void checkMirror(PartitionedWallet wallet) {
        List<Map<?, ?>> events =
                all(wallet, "GET /v1/events", "events", Map.of("types", "transfer.*,hold.*,account.*"));
        for (String account : ACCOUNTS) {
            BigDecimal posted = new BigDecimal("0.00");
            BigDecimal limit = BigDecimal.ZERO;
            Map<Object, BigDecimal> holds = new HashMap<>();
            for (Map<?, ?> event : events) {
                Map<?, ?> data = (Map<?, ?>) event.get("data");
                String type = (String) event.get("type");
                boolean pays = account.equals(data.get("from_account"));
                if (account.equals(data.get("account_id"))) {
                    limit = money(data, "overdraft_limit");
                } else if (type.equals("transfer.succeeded") && pays) {
                    posted = posted.subtract(money(data, "amount"));
                    holds.computeIfPresent(data.get("hold_id"), (id, rest) -> rest.subtract(money(data, "amount")));
                } else if (type.equals("transfer.succeeded") && account.equals(data.get("to_account"))) {
                    posted = posted.add(money(data, "amount"));
                } else if (type.startsWith("hold.") && pays) {
                    holds.put(data.get("hold_id"), money(data, "remaining"));
                }
            }
            BigDecimal held = holds.values().stream().reduce(new BigDecimal("0.00"), BigDecimal::add);
            String shown = wallet.read(account, "/balance");
            has(shown, "'posted':'" + posted + "'");
            has(shown, "'held':'" + held + "'");
            has(shown, "'available':'" + posted.subtract(held).add(limit) + "'");
        }
    }

    static Call next(Random random, List<Call> earlier) {
        int dice = random.nextInt(100);
        Map<String, Object> old =
                earlier.isEmpty() ? leg(random, List.of()) : earlier.get(random.nextInt(earlier.size())).fields;
        Map<String, Object> fields = new HashMap<>(Map.of("transaction_id", "t" + random.nextInt(STEPS * 2)));
        if (dice < 10 && old.get("legs") instanceof List<?> legs) {
            List<Object> turned = new ArrayList<>(legs);
            Collections.rotate(turned, 1);
            return new Call(
                    "POST /v1/transfers/group", Map.of("transaction_id", old.get("transaction_id"), "legs", turned));
        }
        if (dice < 30 && old.containsKey("transaction_id")) {
            return reversal(random, old, fields);
        }
        if (dice < 60) {
            List<Map<String, Object>> legs = new ArrayList<>();
            for (int count = 2 + random.nextInt(3); count > 0; count--) {
                legs.add(leg(random, legs));
            }
            fields.putAll(Map.of("legs", legs, "description", "group"));
            return new Call("POST /v1/transfers/group", fields);
        }
        fields.putAll(leg(random, List.of()));
        Object op = fields.remove("op");
        if ("hold".equals(op)) {
            fields.put("transaction_id", fields.remove("hold_id"));
            return new Call("POST /v1/holds", fields);
        }
        if (!"void".equals(op) && random.nextBoolean()) {
            fields.put("metadata", Map.of("date", "2020-01-01"));
        }
        if (op == null) {
            fields.put("strategy", random.nextBoolean() ? "tcc" : "saga");
        }
        return new Call(op == null ? "POST /v1/transfers" : "POST /v1/holds/{hold_id}/" + op, fields);
    }

    private static Call reversal(Random random, Map<String, Object> old, Map<String, Object> fields) {
        Map<?, ?> leg =
                old.get("legs") instanceof List<?> legs ? (Map<?, ?>) legs.get(random.nextInt(legs.size())) : old;
        fields.putAll(Map.of("transfer_id", old.get("transaction_id"), "from_account", leg.get("from_account")));
        if (random.nextBoolean()) {
            fields.putAll(Map.of("amount", "1.00", "leg", old.containsKey("legs") ? (long) random.nextInt(2) : 0L));
        }
        return new Call("POST /v1/transfers/{transfer_id}/reverse", fields);
    }

    /** Often the payer is the receiver of the leg before. A hold's id tells its two accounts. */
    private static Map<String, Object> leg(Random random, List<Map<String, Object>> before) {
        Object brought = before.isEmpty() ? null : receiver(before.get(before.size() - 1));
        int from =
                brought != null && random.nextBoolean() ? ACCOUNTS.indexOf(brought) : random.nextInt(ACCOUNTS.size());
        int dice = random.nextInt(100);
        int to = (from + 1 + random.nextInt(dice < 55 ? ACCOUNTS.size() - 1 : 2)) % ACCOUNTS.size();
        String payer = ACCOUNTS.get(from);
        String amount = 1 + random.nextInt(12) + ".00";
        String hold = "h" + to + "-" + random.nextInt(2);
        if (dice < 55) {
            return transfer(payer, ACCOUNTS.get(to), amount);
        }
        if (dice < 75) {
            return hold.endsWith("0")
                    ? hold(hold, payer, amount)
                    : hold(hold, payer, amount, "to_account", ACCOUNTS.get(to));
        }
        if (dice < 78) {
            return release(hold, payer);
        }
        Map<String, Object> capture = random.nextInt(4) == 0
                ? capture(hold, payer)
                : capture(hold, payer, "amount", "2.00", "final", random.nextInt(4) == 0);
        if (hold.endsWith("0")) {
            capture.put("to_account", ACCOUNTS.get(to));
        }
        return capture;
    }

    private static Object receiver(Map<String, Object> leg) {
        return leg.get("hold_id") instanceof String hold ? ACCOUNTS.get(hold.charAt(1) - '0') : leg.get("to_account");
    }

    /** Of several reasons for a refusal, the partitions may find another one first. */
    static String outcome(PartitionedWallet wallet, Call call) {
        Answer answer = wallet.answer(call.endpoint, call.fields);
        wallet.carryAll();
        if (answer instanceof Answer.Accepted accepted && accepted.success() == Answer.Success.PENDING) {
            answer = wallet.answer(call.endpoint, call.fields);
        }
        if (answer instanceof Rejected rejected) {
            return rejected.rejection().code().equals("idempotency-mismatch") ? "mismatch" : "refused";
        }
        return answer instanceof Answer.Accepted accepted ? accepted.success().name() : JsonText.of(answer);
    }

    static List<String> told(PartitionedWallet wallet) {
        return all(wallet, "GET /v1/events", "events", Map.of("types", "transfer.*,hold.*,account.*")).stream()
                .map(event -> event.get("type").equals("transfer.rejected")
                        ? "rejected " + ((Map<?, ?>) event.get("data")).get("transaction_id")
                        : event.get("type")
                                + PLACE.matcher(event.get("data").toString()).replaceAll(""))
                .sorted()
                .toList();
    }

    private static void checkBooks(PartitionedWallet wallet, Random random) {
        List<Map<?, ?>> events = all(wallet, "GET /v1/events", "events", Map.of("types", "transfer.succeeded"));
        List<Map<?, ?>> moved = events.stream()
                .<Map<?, ?>>map(event -> (Map<?, ?>) event.get("data"))
                .toList();
        for (String account : ACCOUNTS) {
            List<Map<?, ?>> own = moved.stream()
                    .filter(one -> one.get("from_account").equals(account)
                            || one.get("to_account").equals(account))
                    .toList();
            BigDecimal sum = own.stream()
                    .map(one -> one.get("to_account").equals(account)
                            ? money(one, "amount")
                            : money(one, "amount").negate())
                    .reduce(new BigDecimal("0.00"), BigDecimal::add);
            has(wallet.read(account, "/balance"), "'posted':'" + sum + "'");
            assertEquals(
                    sorted(own),
                    sorted(all(wallet, "GET /v1/transfers", "transfers", Map.of("account_id", account))),
                    account);
            List<Map<?, ?>> rows =
                    all(wallet, "GET /v1/accounts/{account_id}/statement", "rows", Map.of("account_id", account));
            assertEquals(sorted(own), sorted(rows.subList(1, rows.size())), account);
            assertEquals(sum, money(rows.get(rows.size() - 1), "balance_after"));
            Collections.reverse(rows);
            assertEquals(
                    rows,
                    all(
                            wallet,
                            "GET /v1/accounts/{account_id}/statement",
                            "rows",
                            Map.of("account_id", account, "order", "desc")));
        }
        for (int i = 0; i < 5; i++) {
            checkSum(wallet, events.get(random.nextInt(events.size())).get("position"));
        }
    }

    /**
     * The cut lies just behind one movement, and before everything else in the other partitions.
     */
    private static void checkSum(PartitionedWallet wallet, Object position) {
        List<Object> cut = new ArrayList<>(List.of(position));
        String partition = position.toString().replaceFirst(":.*", ":");
        for (Object now : (List<?>) members(wallet.answer("POST /v1/balances/query", Map.of("accounts", List.of())))
                .get("cut")) {
            if (!now.toString().startsWith(partition)) {
                cut.add(now.toString().replaceFirst(":.*", ":9"));
            }
        }
        Map<String, Object> past =
                members(wallet.answer("POST /v1/balances/query", Map.of("accounts", ACCOUNTS, "cut", cut)));
        assertEquals(
                0,
                Stream.of("balances", "in_transit")
                        .flatMap(name -> ((List<?>) past.get(name)).stream())
                        .map(row -> money((Map<?, ?>) row, "posted"))
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .signum(),
                past::toString);
    }

    private static List<String> sorted(List<Map<?, ?>> rows) {
        return rows.stream()
                .map(row -> Stream.of("transaction_id", "leg", "amount", "description")
                        .map(row::get)
                        .toList()
                        .toString())
                .sorted()
                .toList();
    }

    private static BigDecimal money(Map<?, ?> row, String name) {
        return new BigDecimal((String) row.get(name));
    }

    static Map<String, Object> members(Answer answer) {
        return Members.of(assertInstanceOf(Answer.Accepted.class, answer).document());
    }

    /** Reads a list in pages that end inside groups. */
    static List<Map<?, ?>> all(PartitionedWallet wallet, String endpoint, String list, Map<String, Object> query) {
        List<Map<?, ?>> rows = new ArrayList<>();
        Map<String, Object> fields = new HashMap<>(query);
        do {
            Map<String, Object> page = members(wallet.answer(endpoint, fields, "limit", "3"));
            assertTrue(((List<?>) page.get(list)).size() <= 3);
            ((List<?>) page.get(list)).forEach(row -> rows.add((Map<?, ?>) row));
            assertNotEquals(fields.getOrDefault("cursor", ""), page.get("next_cursor"));
            fields.put("cursor", page.get("next_cursor"));
        } while (fields.get("cursor") != null);
        return rows;
    }
}
