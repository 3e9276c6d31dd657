package io.windlass.server.simulation.harness;

import io.windlass.server.simulation.wallet.Ledger;

/**
 * Observes one partition across all restarts of a node.
 *
 * @param node the name of the node
 * @param ledger what has committed
 * @param shelf its snapshots
 * @param excuses what it may blame when it stops
 * @param trace what happened
 */
record Witness(String node, Ledger ledger, Shelf shelf, Excuses excuses, Pen trace) {}
