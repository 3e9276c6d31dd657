package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.CommandId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Look-ups give the answers of their moment, and count the events that they read. */
class LookupCostTest {
    private static final String PAYER = Slots.idIn(0, 0, 2);
    private static final String PAYEE = Slots.idIn(0, 1, 2);
    private static final int SHORT = 2_500;
    private static final int SAMPLES = 25;

    private final PartitionedWallet wallet = new PartitionedWallet(2);
    private final List<Sample> samples = new ArrayList<>();

    private record Sample(String name, Supplier<String> question, String answer) {}

    @Test
    void tenTimesTheHistoryCostsAtMostHalfAsManyReadsAgain() {
        wallet.open("bank", "external");
        wallet.open(PAYER, "customer", "overdraft_limit", "9000.00");
        wallet.open(PAYEE, "customer");
        wallet.hold("h", PAYER, "", "7.00");
        has(wallet.call("GET /v1/balances/sum", Map.of()), "'accounts':3,'posted':'0.00','held':'7.00'");
        has(wallet.call("GET /v1/balances/sum", Map.of("prefix", "ba")), "'accounts':1,'posted':'0.00','held':'0.00'");
        // The beginning of a log has no checkpoints; its answers must be right, and its cost would flatter the ratio.
        grow(0, 2_200);
        reads();
        grow(2_200, 2_200 + SHORT);
        Map<String, Long> few = reads();
        grow(2_200 + SHORT, 10 * (2_200 + SHORT));
        Map<String, Long> many = reads();
        System.out.println("events read: " + few + ", at ten times the history: " + many);
        few.forEach((name, reads) -> assertTrue(2 * many.get(name) <= 3 * reads, name));
    }

    @Seeds(3)
    void aSumHasExactlyTheAccountsOfItsPrefixWhileMoreAreOpened(long seed) {
        Random random = new Random(seed);
        Set<String> ids = new HashSet<>();
        for (int more : List.of(3, 4_500, 40)) {
            random.ints(more, 0, 100_000)
                    .mapToObj(number -> "a" + number)
                    .filter(ids::add)
                    .forEach(id -> wallet.open(id, "customer"));
            for (String prefix :
                    List.of("A", "a", "a1", "a77", "b", ids.iterator().next())) {
                long count = ids.stream().filter(id -> id.startsWith(prefix)).count();
                has(
                        wallet.call("GET /v1/balances/sum", Map.of("prefix", prefix)),
                        count == 0 ? "'sums':[]" : "'accounts':" + count + ",");
            }
        }
    }

    private void grow(int from, int to) {
        int dollar = wallet.at(1).decided().findCurrency("USD").orElseThrow().number();
        for (int i = from; i < to; i++) {
            wallet.at(1).submit(Transfer.of(CommandId.of("t" + i), 0, "bank", PAYER, 1, dollar));
            // A query of balances looks for the ends of groups in the half minute after its cut.
            wallet.pass(Duration.ofMillis(100));
            if ((i - from) % ((to - from) / SAMPLES) == 0) {
                sample("s" + i);
            }
        }
        wallet.pass(Duration.ofSeconds(1));
        wallet.at(1).age();
    }

    private void sample(String id) {
        wallet.carryAll();
        wallet.transfer(id, PAYER, PAYEE, "0.03", "reference", id);
        wallet.carry(1, 2);
        List<String> cut = List.of(
                "1:" + wallet.at(1).log().size(), "2:" + wallet.at(2).log().size());
        keep("POST /v1/balances/query", Map.of("accounts", List.of(PAYER, PAYEE)), cut);
        keep("GET /v1/audit/trial-balance", Map.of(), String.join(",", cut));
        keep("GET /v1/balances/sum", Map.of("prefix", PAYER), String.join(",", cut));
        wallet.carryAll();
        samples.add(new Sample(
                "unknown id",
                () -> wallet.call("GET /v1/transfers", Map.of("transaction_id", "none")),
                "'transfers':[]"));
        for (String field : List.of("transaction_id", "reference")) {
            samples.add(new Sample(
                    field, () -> wallet.call("GET /v1/transfers", Map.of(field, id)), "'reference':'" + id + "'"));
        }
    }

    private void keep(String endpoint, Map<String, Object> fields, Object cut) {
        samples.add(
                new Sample(endpoint, () -> wallet.call(endpoint, fields, "cut", cut), wallet.call(endpoint, fields)));
    }

    private Map<String, Long> reads() {
        Map<String, Long> reads = new TreeMap<>();
        for (Sample sample : samples) {
            long before = wallet.at(1).reads();
            has(sample.question.get(), sample.answer);
            reads.merge(sample.name, wallet.at(1).reads() - before, Long::sum);
        }
        samples.clear();
        return reads;
    }
}
