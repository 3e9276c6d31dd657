package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The opened and funded accounts of one run, and the generators that draw from them.
 *
 * @param accounts the account names
 * @param pairs draws payer and payee
 * @param transfers draws transfers as JSON
 */
public record Funded(BenchAccounts accounts, Pairs pairs, JsonTransfers transfers) {
    /**
     * The accounts of earlier commands of {@code scripts/bench serial}, by target and number. A
     * node that has just opened new ones compiles that code while the next load is measured.
     */
    private static final Map<String, BenchAccounts> OPENED = new ConcurrentHashMap<>();

    /** Opens and funds {@code count} customers on a node; blocks. */
    public static Funded at(Subject subject, Vertx vertx, int count, String skew, String ids) {
        return at(subject, vertx, count, skew, ids, Crossing.NONE);
    }

    /** Opens and funds customers for a load with cross-partition transfers; blocks. */
    public static Funded at(Subject subject, Vertx vertx, int count, String skew, String ids, Crossing crossing) {
        int partitions = subject.money().getInteger("partitions");
        int tenant = subject.tenant();
        Optional<String> key = subject.target().map(target -> target + " " + tenant + " " + count);
        Optional<BenchAccounts> known = key.map(OPENED::get);
        String run = Long.toHexString(new SplittableRandom().nextLong() | Long.MIN_VALUE);
        BenchAccounts opened = known.orElseGet(() -> new BenchAccounts(run.substring(8), count, partitions, tenant));
        Skew drawn = Skew.valueOf(skew.toUpperCase(Locale.ROOT));
        Pairs pairs = new Pairs(opened, drawn, crossing.shareOf(partitions));
        JsonTransfers transfers = new JsonTransfers(opened, pairs, Ids.of(ids), crossing.strategy());
        if (known.isEmpty()) {
            Funding.run(vertx, subject, opened, transfers);
            key.ifPresent(one -> OPENED.put(one, opened));
        }
        return new Funded(opened, pairs, transfers);
    }

    /** Uniform pairs of its accounts, of which {@code share} lie in two partitions. */
    public Pairs crossing(double share) {
        return new Pairs(accounts, Skew.UNIFORM, share);
    }
}
