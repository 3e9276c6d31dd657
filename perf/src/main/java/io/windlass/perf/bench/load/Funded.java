package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The opened and funded accounts of one run, and the generators that draw from them.
 */
public record Funded(Subject subject, BenchAccounts accounts, Pairs pairs, Ids ids, Crossing crossing) {
    private static final int CONNECTIONS = 64;
    private static final int IN_FLIGHT = 8;
    private static final int BATCHES = 16;
    private static final int BATCH = 1_000;

    /**
     * The accounts of earlier commands of {@code scripts/bench serial}, by target and number. A
     * node that has just opened new ones compiles that code while the next load is measured.
     */
    private static final Map<String, BenchAccounts> OPENED = new ConcurrentHashMap<>();

    /** Opens and funds customers for a load with cross-partition transfers; blocks. */
    public static Funded at(Subject subject, int count, Skew skew, Ids ids, Crossing crossing) {
        int partitions = subject.money().getInteger("partitions");
        int tenant = subject.tenant();
        Optional<String> key = subject.target().map(target -> target + " " + tenant + " " + count);
        Optional<BenchAccounts> known = key.map(OPENED::get);
        String run = Long.toHexString(new SplittableRandom().nextLong() | Long.MIN_VALUE);
        BenchAccounts opened = known.orElseGet(() -> new BenchAccounts(run.substring(8), count, partitions, tenant));

        Pairs pairs = new Pairs(opened, skew, crossing.shareOf(partitions));
        Funded funded = new Funded(subject, opened, pairs, ids, crossing);
        if (known.isEmpty()) {
            funded.openAndFund();
            key.ifPresent(one -> OPENED.put(one, opened));
        }
        return funded;
    }

    /** Accounts for transfers within a partition, between uniformly drawn pairs and with random ids. */
    public static Funded at(Subject subject, int count) {
        return at(subject, count, Skew.UNIFORM, Ids.random(), Crossing.NONE);
    }

    /** The same accounts, with a share of the transfers between partitions. */
    public Funded with(Crossing other) {
        return new Funded(subject, accounts, new Pairs(accounts, Skew.UNIFORM, other.share()), ids, other);
    }

    /** From now on, this share of the transfers has insufficient funds. */
    public void refuse(double share) {
        pairs.refuse(share);
    }

    public JsonTransfers transfers() {
        return new JsonTransfers(accounts, pairs, ids, crossing.strategy());
    }

    private void openAndFund() {
        int all = accounts.houses().size() + accounts.count();
        long opened;
        try (Load load = Load.connect(subject, CONNECTIONS, IN_FLIGHT)) {
            opened = load.all(new NumberedScript(all, number -> opening((int) number)))
                    .accepted();
        }
        JsonTransfers transfers = transfers();
        try (Load load = Load.connect(subject, BATCHES, 1)) {
            Script funding = new BatchScript(
                    (out, number) -> transfers.writeFunding(out, (int) number), BATCH, accounts.count());
            if (opened != all || load.all(funding).accepted() != accounts.count()) {
                String hint = opened == 0 ? ": does the node need a key with read+write+operate?" : "";
                throw new BenchException("not all accounts could be opened and funded" + hint);
            }
        }
    }

    private Buffer opening(int number) {
        int houses = accounts.houses().size();
        String account = number < houses ? accounts.houses().get(number) : accounts.customer(number - houses);
        String kind = number < houses ? "external" : "customer";
        return Http.request("PUT", "/v1/accounts/" + account, "{\"currency\":\"USD\",\"kind\":\"" + kind + "\"}");
    }
}
