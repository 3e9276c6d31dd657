package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionParityProperties.ACCOUNTS;
import static io.windlass.features.wallet.PartitionParityProperties.all;
import static io.windlass.features.wallet.PartitionParityProperties.members;
import static io.windlass.features.wallet.PartitionParityProperties.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionParityProperties.Call;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The same random program with two splits and without any. No outcome and no read may tell them apart. */
class WalletSplitProperties {
    private static final int STEPS = 50;
    private static final String ACCOUNT = "GET /v1/accounts/{account_id}";
    private static final String TRIAL_BALANCE = "GET /v1/audit/trial-balance";
    private static final Pattern PRESENT = Pattern.compile("\"(position|time|at|cut|stripes)\":(\"[^\"]*\"|[0-9]+)");

    @Tag("release")
    @Seeds(6)
    void clientsNoticeNoSplit(long seed) {
        Random random = new Random(seed);
        int count = 1 + Math.floorMod(seed, 3);
        PartitionedWallet whole = new PartitionedWallet(count).funded();
        PartitionedWallet split = new PartitionedWallet(count).funded();
        whole.open("fees", "system");
        split.open("fees", "system");
        if (count == 1) {
            split.open("bank", "external", "striped", false);
            split.open("fees", "system", "striped", false);
        }
        split.crowd();
        split.submit(1, new ArchivalCommand.BeginCheckpoints());
        List<Call> calls = new ArrayList<>();
        Map<Call, String> lasting = new LinkedHashMap<>();
        for (int round = 0; round < 3; round++) {
            for (int step = 0; step < STEPS; step++) {
                Call call = referenced(PartitionParityProperties.next(random, calls), step);
                calls.add(call);
                String outcome = outcome(whole, call);
                assertEquals(outcome, outcome(split, call), call::toString);
                if (outcome.equals("DONE") || outcome.equals("CREATED")) {
                    lasting.put(call, ask(split, call));
                }
                if (step % 20 == 9) {
                    ofThePast(split).forEach(read -> lasting.put(read, ask(split, read)));
                }
                if (step % 20 == 19) {
                    explanations(split).forEach(read -> lasting.put(read, ask(split, read)));
                    // The clocks of the partitions differ, and a position stands for a time in the other stripes.
                    Stream.of(whole, split).forEach(wallet -> wallet.pass(Duration.ofSeconds(1)));
                }
            }
            Map<Call, String> before = present(split, calls);
            if (round < 2) {
                split.split();
                if (round == 1 || seed % 2 == 0) {
                    split.archiveDeparted();
                }
                if (round == 1) {
                    split.age();
                }
                present(split, calls).forEach((read, after) -> assertEquals(before.get(read), after, read::toString));
            }
            lasting.forEach((call, first) -> assertEquals(first, ask(split, call), call::toString));
            split.checkRest();
            ACCOUNTS.forEach(id -> assertEquals(funds(whole, id), funds(split, id), id));
        }
        lookUps(calls).forEach(read -> assertEquals(payment(whole, read), payment(split, read), read::toString));
    }

    @Seeds(4)
    void accountsThatTheFirstSplitStripesKeepTheirOutcomesAndTheirPast(long seed) {
        Random random = new Random(seed);
        PartitionedWallet whole = new PartitionedWallet(1).funded();
        PartitionedWallet split = new PartitionedWallet(1).funded();
        whole.open("fees", "system");
        split.open("fees", "system");
        PartitionedWallet.has(split.transfer("fund-1", "bank", PartitionedWallet.in(1), "10.00"), "from_balance");
        List<Call> calls = new ArrayList<>();
        Map<Call, String> lasting = new LinkedHashMap<>();
        for (int round = 0; round < 3; round++) {
            if (round > 0) {
                split.split();
                for (String id : List.of("bank", "fees")) {
                    PartitionedWallet.has(split.read(id, ""), "'stripes':" + 2 * round);
                }
            }
            lasting.forEach((read, first) -> assertEquals(first, ask(split, read), read::toString));
            calls.forEach(call -> assertEquals(outcome(whole, call), outcome(split, call), call::toString));
            for (int step = 0; step < STEPS; step++) {
                Call call = PartitionParityProperties.next(random, calls);
                calls.add(call);
                assertEquals(outcome(whole, call), outcome(split, call), call::toString);
            }
            ofThePast(split).forEach(read -> lasting.put(read, ask(split, read)));
            explanations(split).forEach(read -> lasting.put(read, ask(split, read)));
            Stream.of(whole, split).forEach(wallet -> wallet.pass(Duration.ofSeconds(1)));
            split.checkRest();
            ACCOUNTS.forEach(id -> assertEquals(funds(whole, id), funds(split, id), id));
        }
        lookUps(calls).forEach(read -> assertEquals(payment(whole, read), payment(split, read), read::toString));
    }

    private static Call referenced(Call call, int step) {
        Map<String, Object> fields = new HashMap<>(call.fields());
        if (call.endpoint().equals("POST /v1/transfers") || fields.containsKey("description")) {
            fields.put("reference", "r" + step % 2);
        }
        return new Call(call.endpoint(), fields);
    }

    private static String ask(PartitionedWallet wallet, Call call) {
        return wallet.call(call.endpoint(), call.fields()).replaceAll("next_cursor\":\"[^\"]+", "");
    }

    static String funds(PartitionedWallet wallet, String id) {
        Map<String, Object> account = members(wallet.answer(ACCOUNT, Map.of("account_id", id)));
        return Stream.of("posted", "held", "incoming")
                .map(account::get)
                .toList()
                .toString();
    }

    /** Questions about this moment, whose answers never change. */
    private static List<Call> ofThePast(PartitionedWallet wallet) {
        String cut = (String) members(wallet.answer(TRIAL_BALANCE, Map.of())).get("cut");
        List<Call> reads = new ArrayList<>(List.of(
                new Call(TRIAL_BALANCE, Map.of("cut", cut)),
                new Call("GET /v1/balances/sum", Map.of("cut", cut)),
                new Call("POST /v1/balances/query", Map.of("accounts", ACCOUNTS, "cut", List.of(cut.split(",", -1))))));
        for (String id : ACCOUNTS) {
            Object cursor = members(wallet.answer(
                            ACCOUNT + "/statement", Map.of("account_id", id, "limit", "1", "order", "desc")))
                    .get("next_cursor");
            if (cursor != null) {
                reads.add(new Call(ACCOUNT + "/statement", Map.of("account_id", id, "cursor", cursor, "limit", "3")));
            }
        }
        return reads;
    }

    /** The answers about the present, less what tells the newest event. */
    private static Map<Call, String> present(PartitionedWallet wallet, List<Call> calls) {
        Map<Call, String> answers = new LinkedHashMap<>();
        Consumer<Call> unplaced =
                read -> answers.put(read, PRESENT.matcher(ask(wallet, read)).replaceAll(""));
        BiConsumer<Call, String> list = (read, name) -> answers.put(
                read, all(wallet, read.endpoint(), name, read.fields()).toString());
        for (String id : ACCOUNTS) {
            unplaced.accept(new Call(ACCOUNT, Map.of("account_id", id)));
            unplaced.accept(new Call(ACCOUNT + "/explain", Map.of("account_id", id)));
            list.accept(new Call(ACCOUNT + "/statement", Map.of("account_id", id)), "rows");
            answers.put(
                    new Call("GET /v1/events", Map.of("account_id", id)),
                    all(wallet, "GET /v1/events", "events", Map.of("account_id", id)).stream()
                            .map(event -> event.get("position"))
                            .toList()
                            .toString());
        }
        unplaced.accept(new Call("GET /v1/holds", Map.of()));
        unplaced.accept(new Call("GET /v1/balances/sum", Map.of()));
        unplaced.accept(new Call("GET /v1/transfers", Map.of("limit", "1000")));
        list.accept(new Call("GET /v1/transfers", Map.of("reference", "r0")), "transfers");
        calls.stream()
                .limit(10)
                .forEach(call -> list.accept(
                        new Call(
                                "GET /v1/transfers",
                                Map.of("transaction_id", call.fields().get("transaction_id"))),
                        "transfers"));
        for (Call read : lookUps(calls)) {
            Call phases = new Call(read.endpoint() + "/phases", read.fields());
            Stream.of(read, phases).forEach(one -> answers.put(one, ask(wallet, one)));
        }
        answers.put(
                new Call("GET /v1/accounts", Map.of()),
                all(wallet, "GET /v1/accounts", "accounts", Map.of()).stream()
                        .map(account -> account.get("account_id") + " " + account.get("posted"))
                        .sorted()
                        .toList()
                        .toString());
        return answers;
    }

    /** Each payment under each of its payers. */
    private static List<Call> lookUps(List<Call> calls) {
        return calls.stream()
                .flatMap(call -> (call.fields().get("legs") instanceof List<?> legs ? legs : List.of(call.fields()))
                        .stream()
                                .map(leg -> new Call(
                                        "GET /v1/transfers/{transaction_id}",
                                        Map.of(
                                                "transaction_id",
                                                call.fields().get("transaction_id"),
                                                "from_account",
                                                ((Map<?, ?>) leg).get("from_account")))))
                .distinct()
                .toList();
    }

    /** A payment with its reversals; empty unless it has moved money. */
    private static String payment(PartitionedWallet wallet, Call read) {
        String answer = ask(wallet, read);
        return answer.contains("SUCCEEDED") ? PRESENT.matcher(answer).replaceAll("") : "";
    }

    private static List<Call> explanations(PartitionedWallet wallet) {
        return ACCOUNTS.stream()
                .map(id -> new Call(
                        ACCOUNT + "/explain",
                        Map.of(
                                "account_id",
                                id,
                                "at_position",
                                members(wallet.answer(ACCOUNT, Map.of("account_id", id)))
                                        .get("last_position"))))
                .toList();
    }
}
