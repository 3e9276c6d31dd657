package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.accounts.CurrencyCommand;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sums while money is between partitions. */
class PrefixSumTest {
    private static final String SUM = "GET /v1/balances/sum";

    private final PartitionedWallet wallet = new PartitionedWallet();
    private final List<String> users = open("user-");
    private final List<String> shops = open("shop-");

    /** An account with 100.00 in each partition. */
    private List<String> open(String prefix) {
        wallet.open("bank", "external");
        List<String> ids = IntStream.rangeClosed(1, 4)
                .mapToObj(partition -> IntStream.range(0, 100)
                        .mapToObj(i -> prefix + i)
                        .filter(id -> PartitionedWallet.home(id) == partition)
                        .findFirst()
                        .orElseThrow())
                .toList();
        for (String id : ids) {
            wallet.open(id, "customer");
            wallet.transfer(id, "bank", id, "100.00");
        }
        return ids;
    }

    private String sum(String prefix, Object... more) {
        return wallet.call(SUM, Map.of("prefix", prefix), more);
    }

    @Seeds(3)
    void accountsThatPayEachOtherHaveTheSameSumAtEveryStepAndAfterASplit(long seed) {
        Random random = new Random(seed);
        Map<String, String> byCut = new HashMap<>();
        for (int step = 0; step < 60; step++) {
            List<String> ids = new ArrayList<>(random.nextBoolean() ? users : shops);
            Collections.shuffle(ids, random);
            pay(step, ids);
            for (int i = 0; i < 6; i++) {
                wallet.carry(1 + random.nextInt(4), 1 + random.nextInt(4));
            }
            String now = sum("user-");
            has(now, "'posted':'400.00'");
            byCut.put(now.replaceAll(".*\"cut\":\"([^\"]+).*", "$1"), now);
        }
        wallet.split();
        byCut.forEach((cut, then) -> assertEquals(then, sum("user-", "cut", cut)));
        has(sum("user-"), "'posted':'400.00'");
    }

    private void pay(int step, List<String> ids) {
        String id = "t" + step;
        String from = ids.get(0);
        String to = ids.get(1);
        switch (step % 5) {
            case 0 -> wallet.transfer(id, from, to, "1.00");
            case 1 -> wallet.transfer(id, from, to, "1.00", "strategy", "tcc");
            case 2 -> wallet.group(id, leg(from, to), leg(to, ids.get(2)));
            case 3 -> {
                wallet.hold(id, from, "", "1.00");
                wallet.onHold("capture", id, from, "c" + id, "to_account", to);
            }
            default -> {
                wallet.hold(id, from, to, "1.00");
                wallet.carry(PartitionedWallet.home(from), PartitionedWallet.home(to));
                wallet.carry(PartitionedWallet.home(to), PartitionedWallet.home(from));
                wallet.onHold("capture", id, from, "c" + id);
            }
        }
    }

    private static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "1.00", "currency", "USD");
    }

    @Test
    void aTransferInARegisteredCurrencyCountsOnce() {
        wallet.open("an-account-whose-id-shifts-the-texts-of-its-partition", "customer");
        for (int home = 1; home <= 4; home++) {
            wallet.submit(home, new CurrencyCommand.RegisterCurrency(0, 0, "PTS", "Points"));
            wallet.open(PartitionedWallet.in(home), "customer", "currency", "PTS", "overdraft_limit", "9");
        }
        for (int home = 2; home <= 4; home++) {
            wallet.transfer("t" + home, PartitionedWallet.in(1), PartitionedWallet.in(home), "1", "currency", "PTS");
        }
        wallet.carryAll();

        has(sum(PartitionedWallet.in(1)), "'posted':'-3'");
    }

    @Test
    void aCreditCountsForItsPayerThoughItsAnswerIsLongOverdue() {
        wallet.transfer("t", users.get(0), shops.get(1), "7.00");
        wallet.carry(1, 2);
        letShopsTrade();

        has(sum("user-"), "'posted':'393.00','held':'0.00','incoming':'0.00','available':'393.00'");
        has(sum("shop-"), "'posted':'407.00'");
    }

    @Test
    void stuckMovementsCountThoughTheyCancelOutOnTheClearingAccounts() {
        wallet.hold("h", shops.get(1), shops.get(0), "7.00");
        wallet.carryAll();
        wallet.transfer("t", users.get(0), users.get(1), "7.00");
        wallet.carry(1, 2);
        wallet.onHold("capture", "h", shops.get(1), "c");
        letShopsTrade();
        wallet.carryAll(1);

        has(sum("user-"), "'posted':'400.00'");
        has(sum("shop-"), "'posted':'400.00'");
    }

    @Seeds(1)
    void positionsOfDifferentMomentsMakeACutWithTheSameSum(long seed) {
        Random random = new Random(seed);
        List<String[]> cuts = new ArrayList<>();
        IntStream.rangeClosed(1, 4).forEach(i -> wallet.submit(i, new ArchivalCommand.BeginCheckpoints()));
        for (int step = 0; step < 300; step++) {
            List<String> ids = new ArrayList<>(random.nextBoolean() ? users : shops);
            Collections.shuffle(ids, random);
            pay(step, ids);
            wallet.carryAll(1 + random.nextInt(4));
            if (step % 15 == 0) {
                cuts.add(sum("user-").replaceAll(".*\"cut\":\"([^\"]+).*", "$1").split(",", -1));
            }
        }
        for (int i = 0; i < 20; i++) {
            List<String> cut = IntStream.range(0, 4)
                    .mapToObj(index -> cuts.get(random.nextInt(cuts.size()))[index])
                    .toList();
            has(sum("user-", "cut", String.join(",", cut)), "'posted':'400.00'");
        }
    }

    @Test
    void aSumOverBookingsWithoutChecksumsSaysThatItIsAnEstimateUntilASplit() {
        // An earlier format leaves a clearing account without a checksum.
        wallet.at(2).tables().decided().rows(Transit.ROWS).put(new Transit(3, 1, 0, 0, 0));
        letShopsTrade();
        has(sum("shop-"), "'posted':'400.00'", "'estimated':true");

        wallet.split();
        assertFalse(sum("shop-").contains("estimated"));
    }

    @Test
    void aSumStaysExactAfterTheSplitOfAPartitionThatHadBookedNothing() {
        letShopsTrade();
        String before = sum("shop-");
        wallet.split();

        assertFalse(before.contains("estimated"));
        assertEquals(before, sum("shop-", "cut", before.replaceAll(".*\"cut\":\"([^\"]+).*", "$1")));
    }

    private void letShopsTrade() {
        for (int i = 0; i < 2_000; i++) {
            wallet.transfer("s" + i, shops.get(1 + i % 2), shops.get(2 - i % 2), "1.00");
            wallet.carry(2, 3);
            wallet.carry(3, 2);
            wallet.pass(Duration.ofMillis(10));
        }
    }
}
