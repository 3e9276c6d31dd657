package io.windlass.perf.pair;

/** Debits one Redis, then credits the other. No log records a transfer between the two steps. */
final class TwoCounters extends Payer {
    TwoCounters(int from, int to) {
        super(new RedisSide(from), new RedisSide(to));
    }

    @Override
    boolean transfer(String id, int payer, int receiver) {
        from.send("INCRBY a:" + payer + " -1");
        if (!from.isDone()) {
            return false;
        }
        to.send("INCRBY a:" + receiver + " 1");
        boolean isGiven = to.isDone();
        if (!isGiven) {
            // The other one may have given it all the same: nobody can say.
            from.owe("INCRBY a:" + payer + " 1");
        }
        return isGiven;
    }
}
