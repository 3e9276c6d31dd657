package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import java.util.function.LongFunction;

/** Opens the accounts of a run and gives every customer an initial balance. */
public final class Funding {
    private static final int CONNECTIONS = 64;
    private static final int IN_FLIGHT = 8;

    /** The number of batches in flight; low enough that a node admits them all. */
    private static final int BATCHES = 16;

    private static final int BATCH = 1_000;

    private Funding() {}

    /** Blocks until done, or throws; a million accounts take half a minute. */
    public static void run(Vertx vertx, Subject node, BenchAccounts accounts, JsonTransfers transfers) {
        LongFunction<String> funding = number -> transfers.funding((int) number);
        Tally opening;
        try (Load load = Load.connect(vertx, node, CONNECTIONS, IN_FLIGHT)) {
            opening = load.all(new OpenScript(accounts));
        }
        Tally funded;
        try (Load load = Load.connect(vertx, node, BATCHES, 1)) {
            funded = load.all(new BatchScript(funding, BATCH, accounts.count()));
        }
        if (opening.accepted() != accounts.count() + accounts.houses().size()
                || funded.accepted() != accounts.count()) {
            String hint = opening.accepted() == 0 ? ": does the node need a key with read+write+operate?" : "";
            throw new BenchException("not all accounts could be opened and funded" + hint);
        }
    }
}
