package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Readers of events get an exact ledger while money is between partitions. */
class ReadModelTest {
    private static final Pattern POSTED = Pattern.compile("\"account_id\":\"([^\"]+)\"[^{}]*?\"posted\":\"([^\"]+)\"");
    private static final Pattern MOVED =
            Pattern.compile("\"from_account\":\"([^\"]+)\",\"to_account\":\"([^\"]+)\",\"amount\":\"([^\"]+)\"");
    private static final Pattern ROW = Pattern.compile("\"type\":.*?(?=,\\{\"cut\"|],\"|]}$)");
    private static final Pattern CURSOR = Pattern.compile("\"next_cursor\":\"([^\"]+)\"");

    private final PartitionedWallet wallet = new PartitionedWallet();
    private final List<String> accounts = open();

    /** An account with 100.00 in each partition. */
    private List<String> open() {
        wallet.open("bank", "external");
        List<String> ids =
                IntStream.rangeClosed(1, 4).mapToObj(PartitionedWallet::in).toList();
        for (String id : ids) {
            wallet.open(id, "customer");
            wallet.transfer(id, "bank", id, "100.00");
        }
        wallet.carryAll();
        return ids;
    }

    @Seeds(5)
    void theBalancesAtEveryCutAndTheEventsAfterItMakeTheLedger(long seed) {
        Random random = new Random(seed);
        List<String> starts = new ArrayList<>();
        for (int step = 0; step < 60; step++) {
            trade(step, random);
            starts.add(balances());
            if (step == 40) {
                wallet.split();
            }
        }
        wallet.carryAll();

        Map<String, Long> ledger = posted(balances());
        for (String start : starts) {
            String cut = start.replaceAll("^DONE \\{\"cut\":\\[(.*?)].*", "$1").replace("\"", "");
            Map<String, Long> model = posted(start);
            assertFalse(start.contains("estimated"), start);
            assertEquals(
                    400_00, model.values().stream().mapToLong(Long::longValue).sum(), start);
            assertEquals(model, posted(balances("cut", List.of(cut.split(",", -1)))), cut);
            MOVED.matcher(events("types", "transfer.succeeded", "from", cut).toString())
                    .results()
                    .forEach(moved -> {
                        model.merge(moved.group(1), -cents(moved.group(3)), Long::sum);
                        model.merge(moved.group(2), cents(moved.group(3)), Long::sum);
                    });
            assertEquals(ledger, model, start);
        }
    }

    @Seeds(5)
    void theEventsOfAnAccountAreThoseOfAllThatNameItAlsoAfterASplit(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 60; step++) {
            trade(step, random);
            if (step == 30) {
                wallet.split();
            }
            if (step % 20 == 19) {
                wallet.carryAll();
                List<String> all = events("types", "transfer.*,hold.*");
                assertTrue(all.toString().contains("transfer.rejected"));
                for (String id : accounts) {
                    String limit = Integer.toString(1 + random.nextInt(20));
                    assertIterableEquals(
                            all.stream()
                                    .filter(row -> row.contains("_account\":\"" + id + "\""))
                                    .sorted()
                                    .toList(),
                            events("types", "transfer.*,hold.*", "account_id", id, "limit", limit).stream()
                                    .sorted()
                                    .toList());
                }
            }
        }
    }

    @Test
    void balancesOverBookingsWithoutChecksumsSayThatTheyAreAnEstimate() {
        // An earlier format leaves a clearing account without a checksum.
        PartitionedWallet older = new PartitionedWallet();
        older.at(2).tables().decided().rows(Transit.ROWS).put(new Transit(3, 1, 0, 0, 0));
        accounts.forEach(id -> older.open(id, "customer", "overdraft_limit", "9000.00"));
        for (int i = 0; i < 2_000; i++) {
            older.transfer("t" + i, accounts.get(1), accounts.get(2), "1.00");
            older.carryAll();
            older.pass(Duration.ofMillis(10));
        }

        PartitionedWallet.has(older.call("POST /v1/balances/query", Map.of("accounts", accounts)), "'estimated':true");
    }

    private void trade(int step, Random random) {
        List<String> ids = new ArrayList<>(accounts);
        Collections.shuffle(ids, random);
        String id = "t" + step;
        String from = ids.get(0);
        String to = ids.get(1);
        switch (step % 6) {
            case 0 -> wallet.transfer(id, from, to, "1.00");
            case 1 -> wallet.transfer(id, from, to, "2.00", "strategy", "tcc");
            case 2 -> wallet.group(id, leg(from, to), leg(to, ids.get(2)));
            case 3 -> wallet.transfer(id, from, to, "999.00");
            case 4 -> {
                wallet.hold(id, from, "", "3.00");
                wallet.onHold("capture", id, from, "c" + id, "to_account", to);
            }
            default -> {
                wallet.hold(id, from, to, "4.00");
                wallet.carryAll(1 + random.nextInt(4));
                wallet.onHold(random.nextBoolean() ? "capture" : "void", id, from, "c" + id);
            }
        }
        for (int i = 0; i < 6; i++) {
            wallet.carry(1 + random.nextInt(4), 1 + random.nextInt(4));
        }
    }

    private static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "1.00", "currency", "USD");
    }

    private String balances(Object... more) {
        return wallet.call("POST /v1/balances/query", Map.of("accounts", accounts), more);
    }

    /** The rows of all pages, from their type on: a receiver has a transfer at the position of its credit. */
    private List<String> events(Object... query) {
        List<String> rows = new ArrayList<>();
        Map<String, Object> cursor = Map.of();
        do {
            String page = wallet.call("GET /v1/events", cursor, query);
            ROW.matcher(page).results().map(MatchResult::group).forEach(rows::add);
            cursor = CURSOR.matcher(page)
                    .results()
                    .findFirst()
                    .map(next -> Map.<String, Object>of("cursor", next.group(1)))
                    .orElse(Map.of());
        } while (!cursor.isEmpty());
        return rows;
    }

    private static Map<String, Long> posted(String answer) {
        Map<String, Long> posted = new TreeMap<>();
        POSTED.matcher(answer).results().forEach(one -> posted.put(one.group(1), cents(one.group(2))));
        return posted;
    }

    private static long cents(String amount) {
        return Long.parseLong(amount.replace(".", ""));
    }
}
