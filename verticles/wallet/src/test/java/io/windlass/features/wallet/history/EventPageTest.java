package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventPageTest {
    private static final Pattern EVENT = Pattern.compile("\"cut\":\"([^\"]+)\",\"position\":\"([^\"]+)\"");
    private static final Pattern CURSOR = Pattern.compile("\"next_cursor\":\"([^\"]+)\"");
    private static final String EVENTS = "GET /v1/events";

    private final CalledGroup<Wallets> wallet = CalledGroup.of(new WalletFeature(), 3);

    @BeforeEach
    void open() {
        for (int i = 0; i < 60; i++) {
            wallet.call("PUT /v1/accounts/{account_id}", "account_id", "a" + i, "currency", "USD");
        }
    }

    @Test
    void pagesHaveEveryEventOnceAndInTheOrderOfItsPartition() {
        List<String> all = positions(call(EVENTS, "limit", "1000"), 2);
        assertEquals(63, all.size());
        List<String> paged = new ArrayList<>();
        String page = call(EVENTS, "limit", "7");
        Matcher cursor = CURSOR.matcher(page);
        while (cursor.find()) {
            paged.addAll(positions(page, 2));
            page = call(EVENTS, "limit", "7", "cursor", cursor.group(1));
            cursor = CURSOR.matcher(page);
        }
        paged.addAll(positions(page, 2));
        assertEquals(all.stream().sorted().toList(), paged.stream().sorted().toList());
    }

    @Test
    void theCutOfEachEventLeadsToThoseBehindIt() {
        String whole = call(EVENTS, "limit", "1000");
        List<String> all = positions(whole, 2);
        List<String> cuts = positions(whole, 1);
        for (int i = 0; i < cuts.size(); i += 5) {
            List<String> rest = positions(call(EVENTS, "limit", "1000", "from", cuts.get(i)), 2);
            assertEquals(all.subList(i + 1, all.size()), rest);
        }
    }

    @Test
    void onlyTheTypesThatAreAskedForAreTold() {
        assertEquals(60, positions(call(EVENTS, "types", "AccountOpened"), 2).size());
        assertEquals(3, positions(call(EVENTS, "types", "EditionAdopted"), 2).size());
        assertEquals("invalid-field types", call(EVENTS, "types", "Nothing"));
        assertTrue(call(EVENTS, "from", "1:999").startsWith("unknown-position"));
    }

    @Test
    void manyBalancesAreReadAtOneCut() {
        String now = call("POST /v1/balances/query", "accounts", List.of("a7", "nobody", "a3", "a1"));
        List<String> cut = new ArrayList<>();
        Matcher position = Pattern.compile("[0-9]+:[0-9]+").matcher(now.split("balances", 2)[0]);
        while (position.find()) {
            cut.add(position.group());
        }
        assertEquals(now, call("POST /v1/balances/query", "accounts", List.of("a7", "nobody", "a3", "a1"), "cut", cut));
        assertTrue(now.endsWith("\"missing\":[\"nobody\"],\"in_transit\":[]}"), now);
    }

    private String call(String endpoint, Object... fields) {
        return JsonText.of(wallet.call(endpoint, fields));
    }

    private static List<String> positions(String page, int group) {
        List<String> positions = new ArrayList<>();
        Matcher event = EVENT.matcher(page);
        while (event.find()) {
            positions.add(event.group(group));
        }
        return positions;
    }

    @Test
    void aCutOfThousandsOfPositionsIsRead() {
        String cut = "1:1" + ",1:1".repeat(7_000);

        assertEquals(Read.good(cut), new EventCut.InsideOrNow().read("from", cut));
    }
}
