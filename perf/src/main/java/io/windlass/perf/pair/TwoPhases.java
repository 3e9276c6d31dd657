package io.windlass.perf.pair;

/**
 * Two-phase commit over two PostgreSQL databases: both prepare, and then both receive the same
 * decision. Each of the four steps is synced.
 */
final class TwoPhases extends Payer {
    private static final String PREPARE =
            "begin; update account set balance = balance %s 1 where id = %d;" + " prepare transaction '%s'";

    TwoPhases(int from, int to) {
        super(new PostgresSide(from), new PostgresSide(to));
    }

    @Override
    boolean transfer(String id, int payer, int receiver) {
        from.send(PREPARE.formatted("-", payer, id));
        to.send(PREPARE.formatted("+", receiver, id));
        boolean hasFirst = from.isDone();
        boolean hasSecond = to.isDone();
        boolean isPrepared = hasFirst && hasSecond;

        String decision = (isPrepared ? "commit" : "rollback") + " prepared '" + id + "'";
        from.owe(decision);
        to.owe(decision);
        from.sendPending();
        to.sendPending();
        from.awaitPending();
        to.awaitPending();
        return isPrepared;
    }
}
