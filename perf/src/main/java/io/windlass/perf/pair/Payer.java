package io.windlass.perf.pair;

import java.io.Closeable;

/**
 * A client with a connection to each store. It keeps the commands for an unreachable store in
 * memory, and loses them when it dies.
 */
abstract class Payer implements Closeable {
    final Side from;
    final Side to;

    Payer(Side from, Side to) {
        this.from = from;
        this.to = to;
    }

    /**
     * Moves one unit from an account of the first store to one of the second; false if it has not
     * moved, as far as the client knows.
     *
     * @param id of the transfer, another one for each
     */
    final boolean pay(String id, int payer, int receiver) {
        return from.isReady() && to.isReady() && transfer(id, payer, receiver);
    }

    /** Both sides are there, or were a moment ago. */
    abstract boolean transfer(String id, int payer, int receiver);

    @Override
    public final void close() {
        from.close();
        to.close();
    }
}
