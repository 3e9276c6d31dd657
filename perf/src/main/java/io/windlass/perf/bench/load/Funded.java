package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The opened and funded accounts of one run, and the generators that draw from them.
 *
 * @param accounts the account names
 * @param pairs draws payer and payee
 * @param transfers draws transfers as JSON
 */
public record Funded(BenchAccounts accounts, Pairs pairs, JsonTransfers transfers) {
    /** Opens and funds {@code count} customers on a node; blocks. */
    public static Funded at(Subject subject, Vertx vertx, int count, String skew, String ids) {
        return at(subject, vertx, count, skew, ids, Crossing.NONE);
    }

    /** Opens and funds customers for a load with cross-partition transfers; blocks. */
    public static Funded at(
            Subject subject, Vertx vertx, int count, String skew, String ids, Crossing crossing) {
        int partitions = subject.money().getInteger("partitions");
        String run = Long.toHexString(new SplittableRandom().nextLong() | Long.MIN_VALUE);
        BenchAccounts opened = new BenchAccounts(run.substring(8), count, partitions);
        Skew drawn = Skew.valueOf(skew.toUpperCase(Locale.ROOT));
        Pairs pairs = new Pairs(opened, drawn, crossing.shareOf(partitions));
        JsonTransfers transfers =
                new JsonTransfers(opened, pairs, Ids.of(ids), crossing.strategy());
        Funding.run(vertx, subject.address(), opened, transfers);
        return new Funded(opened, pairs, transfers);
    }

    /** Uniform pairs of its accounts, of which {@code share} lie in two partitions. */
    public Pairs crossing(double share) {
        return new Pairs(accounts, Skew.UNIFORM, share);
    }
}
