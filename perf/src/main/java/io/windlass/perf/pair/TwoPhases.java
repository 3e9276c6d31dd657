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
    boolean pay(Side from, Side to, Order order) {
        from.send(PREPARE.formatted("-", order.payer(), order.id()));
        to.send(PREPARE.formatted("+", order.receiver(), order.id()));
        boolean hasFirst = from.isDone();
        boolean hasSecond = to.isDone();
        boolean isPrepared = hasFirst && hasSecond;

        String decision = (isPrepared ? "commit" : "rollback") + " prepared '" + order.id() + "'";
        from.owe(decision);
        to.owe(decision);
        from.tellOwed();
        to.tellOwed();
        from.hearOwed();
        to.hearOwed();
        return isPrepared;
    }
}
