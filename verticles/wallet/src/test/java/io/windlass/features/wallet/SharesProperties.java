package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionParityProperties.all;
import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random orders and their refunds, against the exact fractions that each party is entitled to. */
class SharesProperties {
    private static final String BUYER = in(1);
    private static final String SELLER = in(2);
    private static final List<String> OTHERS = List.of(in(3), in(4), "fees");

    /** The denominator of all fractions of a cent. */
    private static final long WHOLE = 10_000;

    private final Map<String, Long> cents = new HashMap<>();
    private PartitionedWallet wallet;
    private Random random;

    /** A leg, with the numerator of the cents that it is due. */
    private record Due(String from, String to, long numerator, Map<String, Object> size) {}

    @Seeds(10)
    void eachPartyGetsItsFractionAndRefundsItUnderTheIndexOfTheRequest(long seed) {
        assertEquals(run(seed, 1), run(seed, 4));
    }

    private Map<String, Long> run(long seed, int partitions) {
        random = new Random(seed);
        wallet = new PartitionedWallet(partitions).funded();
        wallet.open("fees", "system");
        wallet.transfer("more", "bank", BUYER, "9990.00");
        wallet.transfer("stock", "bank", SELLER, "990.00");
        cents.putAll(Map.of(BUYER, 1_000_000L, SELLER, 100_000L, in(3), 1_000L, in(4), 1_000L, "fees", 0L));
        for (int order = 0; order < 15; order++) {
            String id = "o" + order;
            long total = 1L + random.nextInt(random.nextBoolean() ? 12 : 20_000);
            List<Due> dues = draw(total);
            pay(id, total, dues);
            long[] paid = checkShares(id, total, dues);
            refund(id, dues, paid);
        }
        wallet.checkRest();
        return Map.copyOf(cents);
    }

    private List<Due> draw(long total) {
        List<Due> dues = new ArrayList<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            dues.add(cut(BUYER, total));
        }
        long rest = total * WHOLE - dues.stream().mapToLong(Due::numerator).sum();
        Map<String, Object> size = rest % total == 0 && random.nextBoolean()
                ? Map.of("percent", text(rest / total))
                : Map.of("rest", true);
        int price = random.nextInt(dues.size() + 1);
        dues.add(price, new Due(BUYER, SELLER, rest, size));
        for (int count = random.nextInt(3); count > 0; count--) {
            dues.add(price + 1 + random.nextInt(dues.size() - price), cut(SELLER, total));
        }
        return dues;
    }

    private Due cut(String from, long total) {
        String to = OTHERS.get(random.nextInt(OTHERS.size()));
        if (total > 200 && random.nextInt(4) == 0) {
            return new Due(from, to, 30 * WHOLE, Map.of("amount", "0.30"));
        }
        long basisPoints = random.nextInt(3) == 0 ? 0 : random.nextInt(2_000);
        return new Due(from, to, total * basisPoints, Map.of("percent", text(basisPoints)));
    }

    /** The buyer pays by transfers, from one hold for all, or from a hold that names the seller. */
    private void pay(String id, long total, List<Due> dues) {
        int way = random.nextInt(3);
        if (way > 0) {
            wallet.hold("h" + id, BUYER, way == 1 ? "" : SELLER, text(total + random.nextInt(2)));
            wallet.carryAll();
        }
        List<Map<String, Object>> legs = new ArrayList<>();
        Map<String, Object> lastCapture = new HashMap<>();
        for (Due due : dues) {
            Map<String, Object> leg = new HashMap<>(due.size);
            leg.putAll(Map.of("from_account", due.from, "to_account", due.to));
            if ((way == 1 && due.from.equals(BUYER)) || (way == 2 && due.to.equals(SELLER))) {
                leg.putAll(Map.of("op", "capture", "hold_id", "h" + id));
                lastCapture = leg;
            } else {
                leg.put("currency", "USD");
            }
            if (way == 2) {
                leg.remove("to_account", SELLER);
            }
            legs.add(leg);
        }
        lastCapture.put("final", true);
        has(
                ended(
                        "POST /v1/transfers/group",
                        Map.of("transaction_id", id, "amount", text(total), "currency", "USD", "legs", legs)),
                "SUCCEEDED");
    }

    /** The buyer pays the total exactly, and each leg misses its fraction by less than a cent. */
    private long[] checkShares(String id, long total, List<Due> dues) {
        long[] paid = new long[dues.size()];
        for (Map<?, ?> row : all(wallet, "GET /v1/transfers", "transfers", Map.of("transaction_id", id))) {
            int leg = ((Number) row.get("leg")).intValue();
            assertEquals(dues.get(leg).to, row.get("to_account"));
            paid[leg] = Long.parseLong(row.get("amount").toString().replace(".", ""));
        }
        long before = cents.get(BUYER);
        long feeError = 0;
        for (int leg = 0; leg < paid.length; leg++) {
            long error = paid[leg] * WHOLE - dues.get(leg).numerator;
            assertTrue(Math.abs(error) < WHOLE, dues + " got " + Arrays.toString(paid));
            feeError += dues.get(leg).from.equals(SELLER) ? error : 0;
            book(dues.get(leg), paid[leg]);
        }
        assertEquals(total, before - cents.get(BUYER));
        assertTrue(Math.abs(feeError) <= WHOLE / 2);
        checkBalances();
        return paid;
    }

    private void refund(String id, List<Due> dues, long[] left) {
        for (int round = 0; round < 4; round++) {
            int leg = random.nextInt(left.length);
            long amount = 1L + random.nextInt((int) left[leg] + 1);
            String answer = reverse(id, id + "-" + round, "leg", (long) leg, "amount", text(amount));
            assertEquals(amount <= left[leg], answer.contains("SUCCEEDED"), answer);
            if (amount <= left[leg]) {
                left[leg] -= amount;
                book(dues.get(leg), -amount);
            }
            checkBalances();
        }
        if (random.nextBoolean()) {
            reverse(id, id + "-rest");
            for (int leg = 0; leg < left.length; leg++) {
                book(dues.get(leg), -left[leg]);
            }
            checkBalances();
        }
    }

    private void book(Due due, long amount) {
        cents.merge(due.from, -amount, Long::sum);
        cents.merge(due.to, amount, Long::sum);
    }

    private void checkBalances() {
        cents.forEach((account, sum) -> wallet.stands(account, text(sum), "0.00", "0.00"));
    }

    private String reverse(String order, String id, Object... more) {
        return ended(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", order, "from_account", BUYER, "transaction_id", id),
                more);
    }

    private String ended(String endpoint, Map<String, Object> fields, Object... more) {
        wallet.call(endpoint, fields, more);
        wallet.carryAll();
        return wallet.call(endpoint, fields, more);
    }

    private static String text(long hundredths) {
        return BigDecimal.valueOf(hundredths, 2).toPlainString();
    }
}
