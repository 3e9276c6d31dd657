package io.windlass.features.wallet.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A report of the past is the report that was given then, however many accounts have changed since. */
class PastBooksProperties {
    private static final String TRIAL = "GET /v1/audit/trial-balance";
    private static final String SUM = "GET /v1/balances/sum";

    private PartitionedWallet wallet;
    private int accounts;

    private record Sent(String endpoint, Map<String, Object> fields, String answer) {}

    private void open(int partitions, int count) {
        wallet = new PartitionedWallet(partitions);
        wallet.open("bank", "external");
        while (accounts < count) {
            wallet.open("u" + accounts++, "customer", "overdraft_limit", "500");
        }
    }

    @Seeds(4)
    void sumsAndTrialBalancesStayAsTheyWereThroughHoldsLimitsAndASplit(long seed) {
        Random random = new Random(seed);
        open(1 + random.nextInt(2), 150);
        List<Sent> sent = new ArrayList<>();
        for (int step = 1; step <= 900; step++) {
            change(random, "t" + step);
            wallet.carryAll();
            if (step % 100 == 0) {
                sent.add(new Sent(TRIAL, Map.of(), wallet.call(TRIAL, Map.of())));
                for (String prefix : List.of("u", "u1", "u77", "bank")) {
                    sent.add(new Sent(SUM, Map.of("prefix", prefix), wallet.call(SUM, Map.of("prefix", prefix))));
                }
            }
            if (step == 450) {
                wallet.split();
            }
        }
        for (Sent one : sent) {
            assertEquals(
                    one.answer,
                    wallet.call(
                            one.endpoint,
                            one.fields,
                            "cut",
                            ValueDatesTest.values("cut", one.answer).get(0)));
        }
    }

    private void change(Random random, String id) {
        int payer = random.nextInt(accounts);
        String from = "u" + payer;
        String to = "u" + (payer + 1 + random.nextInt(accounts - 1)) % accounts;
        String amount = Integer.toString(1 + random.nextInt(50));
        switch (random.nextInt(10)) {
            case 0 -> wallet.open("u" + accounts++, "customer");
            case 1 -> wallet.act(from, "limit", "overdraft_limit", amount + "00");
            case 2 -> wallet.hold(id, from, to, amount);
            case 3, 4 -> wallet.transfer(id, "bank", to, amount);
            default -> wallet.transfer(id, from, to, amount);
        }
    }

    @Test
    void aPastTrialBalanceReadsOnlyAsFarBackAsItsAccountsLastChanged() {
        open(1, 100);
        String cut = "";
        for (int round = 0; round < 40; round++) {
            cut = round == 20
                    ? ValueDatesTest.values("cut", wallet.call(TRIAL, Map.of())).get(0)
                    : cut;
            for (int i = 0; i < accounts; i++) {
                wallet.transfer(round + "-" + i, "bank", "u" + i, "1");
            }
        }
        long before = wallet.at(1).reads();
        PartitionedWallet.has(
                wallet.call(TRIAL, Map.of("cut", cut)), "'balanced':true", "'posted_customers':'2000.00'");
        assertTrue(wallet.at(1).reads() - before < 300);
    }
}
