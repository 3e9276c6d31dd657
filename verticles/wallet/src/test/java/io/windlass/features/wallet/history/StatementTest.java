package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFixture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatementTest {
    private static final String STATEMENT = "GET /v1/accounts/{account_id}/statement";
    private static final Pattern CURSOR = Pattern.compile("\"next_cursor\":\"([^\"]+)\"");
    private static final Pattern AFTER = Pattern.compile("\"balance_after\":\"([^\"]+)\"");

    private final WalletFixture wallet = new WalletFixture();

    @BeforeEach
    void open() {
        wallet.withCustomers("5", "alice");
    }

    @Test
    void aStatementLeadsFromItsOpeningToItsClosing() {
        wallet.transfer("t-1", "alice", "bank", "2");
        assertEquals(
                "DONE {\"opening\":{\"balance\":\"0.00\","
                        + "\"at\":\"2027-01-15T08:00:00.002000006Z\"},"
                        + "\"rows\":["
                        + row("3", "002000006", "AccountOpened", "0.00", "credit", "0.00")
                        + ","
                        + row("4", "003000009", "Transferred", "5.00", "credit", "5.00")
                                .replace("\"transaction_id\":null", "\"transaction_id\":\"fund-alice\"")
                                .replace("\"counterparty\":null", "\"counterparty\":\"bank\"")
                        + ","
                        + row("5", "004000012", "Transferred", "2.00", "debit", "3.00")
                                .replace("\"transaction_id\":null", "\"transaction_id\":\"t-1\"")
                                .replace("\"counterparty\":null", "\"counterparty\":\"bank\"")
                        + "],\"closing\":{\"balance\":\"3.00\","
                        + "\"at\":\"2027-01-15T08:00:00.004000012Z\"},"
                        + "\"next_cursor\":null}",
                wallet.call(STATEMENT, "account_id", "alice"));
    }

    private static String row(
            String sequence, String nanos, String type, String amount, String direction, String after) {
        return "{\"position\":\"1:%s\",\"time\":\"2027-01-15T08:00:00.%sZ\",\"type\":\"%s\","
                        .formatted(sequence, nanos, type)
                + "\"transaction_id\":null,\"counterparty\":null,"
                + "\"amount\":\"%s\",\"direction\":\"%s\",\"balance_after\":\"%s\",".formatted(amount, direction, after)
                + "\"description\":\"\",\"leg\":0,\"value_date\":null,\"kind\":\"%s\",\"reference\":null}"
                        .formatted(type.equals("AccountOpened") ? "opening" : "transfer");
    }

    @Test
    void pagesStayAsTheyWereWhileTheAccountMovesOn() {
        for (int i = 0; i < 300; i++) {
            wallet.transfer("t-" + i, "bank", "alice", "1");
        }
        for (String order : List.of("asc", "desc")) {
            List<String> balances = new ArrayList<>();
            String page = wallet.call(STATEMENT, "account_id", "alice", "order", order, "limit", "7");
            Matcher cursor = CURSOR.matcher(page);
            while (cursor.find()) {
                add(page, balances);
                wallet.transfer("more-" + order + balances.size(), "alice", "bank", "0.01");
                page = wallet.call(STATEMENT, "account_id", "alice", "limit", "7", "cursor", cursor.group(1));
                cursor = CURSOR.matcher(page);
            }
            add(page, balances);
            String all = wallet.call(STATEMENT, "account_id", "alice", "limit", "1000");
            List<String> expected = new ArrayList<>();
            add(all, expected);
            expected = new ArrayList<>(expected.subList(0, balances.size()));
            if (order.equals("desc")) {
                Collections.reverse(expected);
            }
            assertEquals(expected, balances);
            assertTrue(balances.size() >= 302, () -> "rows: " + balances.size());
        }
    }

    private static void add(String page, List<String> balances) {
        Matcher after = AFTER.matcher(page);
        while (after.find()) {
            balances.add(after.group(1));
        }
    }

    @Test
    void aTimeBeforeTheOpeningIsToldWithTheOpening() {
        assertEquals(
                "account-not-found {\"opened_at\":\"2027-01-15T08:00:00.002000006Z\"}",
                wallet.call(
                        "GET /v1/accounts/{account_id}/balance",
                        "account_id",
                        "alice",
                        "at_time",
                        "2026-01-01T00:00:00Z"));
    }

    @Test
    void aPositionThatIsNotWhatTheClientThinksIsTold() {
        assertEquals("unknown-position at_position", balanceAt("1:99"));
        assertEquals("unknown-position at_position", balanceAt("7:3"));
        assertTrue(balanceAt("1:4").startsWith("DONE"));
    }

    private String balanceAt(String position) {
        return wallet.call("GET /v1/accounts/{account_id}/balance", "account_id", "alice", "at_position", position);
    }

    @Test
    void aBalanceIsExplainedByItsNewestEvent() {
        String explained = wallet.call("GET /v1/accounts/{account_id}/explain", "account_id", "alice");
        assertTrue(explained.contains("\"posted\":\"5.00\""), explained);
        assertTrue(explained.contains("\"transaction_id\":\"fund-alice\""), explained);
        assertTrue(explained.endsWith("\"previous_position\":\"1:3\"}"), explained);
    }
}
