package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.CommandId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A past balance equals the balance that was read at that time. */
class BalanceAtProperties {
    private static final String BALANCE = "GET /v1/accounts/{account_id}/balance";
    private static final List<String> ACCOUNTS = List.of("bank", "alice", "bob", "carol");
    private static final Pattern PLACE = Pattern.compile("\"position\":\"([^\"]+)\",\"time\":\"([^\"]+)\"");
    private static final int STEPS = 1_500;

    private final WalletFixture wallet = new WalletFixture();

    /** Balances by account and position, as they were told then. */
    private final Map<String, String> told = new LinkedHashMap<>();

    /** T53, T54. */
    @Seeds(1)
    void everyPastBalanceIsToldAsItWasThen(long seed) {
        Random random = new Random(seed);
        wallet.withCustomers("1000", "alice", "bob", "carol");
        for (int i = 0; i < STEPS; i++) {
            act(random, i);
            for (String account : ACCOUNTS) {
                String balance = wallet.call(BALANCE, "account_id", account);
                Matcher place = PLACE.matcher(balance);
                assertTrue(place.find(), balance);
                told.put(account + " at_position " + place.group(1), balance);
                told.put(account + " at_time " + place.group(2), balance);
            }
        }
        told.forEach(BalanceAtProperties.this::check);
    }

    private void check(String when, String expected) {
        String[] words = when.split(" ", -1);
        assertEquals(expected, wallet.call(BALANCE, "account_id", words[0], words[1], words[2]));
    }

    private void act(Random random, int step) {
        String account = ACCOUNTS.get(1 + random.nextInt(3));
        String other = ACCOUNTS.get(random.nextInt(4));
        switch (random.nextInt(40)) {
            case 0 -> wallet.act(account, "limit", "overdraft_limit", random.nextInt(9) + "0");
            case 1 -> wallet.act(account, "freeze", "direction", "credit");
            case 2 -> wallet.act(account, "unfreeze");
            case 3 -> across("a-" + step, account, other);
            case 4 -> {
                wallet.live().carry();
                wallet.live().commitAll();
            }
            default -> wallet.transfer("t-" + step, account, other, "1.25");
        }
    }

    private void across(String id, String from, String to) {
        Transfer transfer = Transfer.of(CommandId.of(id), 0, from, to, 250, 1);
        wallet.submit(new TransferAcross(transfer, 1, false));
    }
}
