package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AccountListTest {
    private static final Pattern ID = Pattern.compile("\"account_id\":\"([^\"]+)\"");
    private static final Pattern CURSOR = Pattern.compile("\"next_cursor\":\"([^\"]+)\"");

    private final CalledGroup<Wallets> wallet = CalledGroup.of(new WalletFeature(), 3);

    @Test
    void everyAccountOfEveryPartitionIsListedOnce() {
        Set<String> opened = new TreeSet<>();
        for (int i = 0; i < 100; i++) {
            open("al" + i);
            open("bob" + i);
            opened.add("al" + i);
        }
        List<String> listed = new ArrayList<>();
        String page = list("prefix", "al", "limit", "7");
        Matcher cursor = CURSOR.matcher(page);
        while (cursor.find()) {
            add(page, listed);
            page = list("prefix", "al", "limit", "7", "cursor", cursor.group(1));
            cursor = CURSOR.matcher(page);
        }
        add(page, listed);
        assertEquals(100, listed.size());
        assertEquals(opened, new TreeSet<>(listed));
    }

    @Test
    void aListThatIsFullToTheLastAccountHasNoNextPage() {
        open("alice");
        open("bob");
        assertEquals("DONE {\"accounts\":[],\"next_cursor\":null}", list("prefix", "zed"));
        assertEquals(false, CURSOR.matcher(list("limit", "2")).find());
        assertEquals(true, CURSOR.matcher(list("limit", "1")).find());
    }

    @Test
    void aLongSearchTakesSeveralPagesUntilTheIndexHasAllAccounts() {
        for (int i = 0; i < 110_000; i++) {
            open("bob" + i);
        }
        List<String> opened = List.of("al0", "al1", "al2", "al3", "al4", "al5", "al6", "al7", "al8");
        opened.forEach(this::open);

        String first = list("prefix", "al");
        Matcher cursor = CURSOR.matcher(first);
        assertEquals(true, cursor.find());
        List<String> listed = new ArrayList<>();
        add(first, listed);
        add(list("prefix", "al", "cursor", cursor.group(1)), listed);
        assertEquals(opened, listed.stream().sorted().toList());

        wallet.call("GET /v1/balances/sum", "prefix", "al");
        String indexed = list("prefix", "al");
        List<String> atOnce = new ArrayList<>();
        add(indexed, atOnce);
        assertEquals(listed, atOnce);
        assertEquals(false, CURSOR.matcher(indexed).find());
    }

    private void open(String accountId) {
        wallet.call("PUT /v1/accounts/{account_id}", "account_id", accountId, "currency", "USD");
    }

    private String list(String... fields) {
        Answer answer = wallet.call("GET /v1/accounts", (Object[]) fields);
        return JsonText.of(answer);
    }

    private static void add(String page, List<String> listed) {
        Matcher id = ID.matcher(page);
        while (id.find()) {
            listed.add(id.group(1));
        }
    }
}
