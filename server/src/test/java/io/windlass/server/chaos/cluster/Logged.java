package io.windlass.server.chaos.cluster;

import io.windlass.server.simulation.wallet.LogModel;

/**
 * The outcome of an order in a node's log.
 *
 * @param isDone whether money moved
 * @param fromCents what the payer had afterwards, if money moved
 * @param toCents what the payee had
 */
record Logged(long position, String id, boolean isDone, long cents, long fromCents, long toCents) {
    static Logged of(int partition, LogModel.Outcome one) {
        return new Logged(
                Positions.of(partition, one.sequence()),
                one.id(),
                one.isDone(),
                one.amount(),
                Told.cents(one.fromBalance()),
                Told.cents(one.toBalance()));
    }
}
