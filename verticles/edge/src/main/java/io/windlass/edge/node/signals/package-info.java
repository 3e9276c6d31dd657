/**
 * Routes signals between event loops and nodes.
 *
 * <pre>
 *   connection ==frames==> DeskRun ==batches==> ViewRun
 *   of a client            one for each         on the loop of a partition
 *                          event loop           that this node leads
 * </pre>
 *
 * <p>The signals of one event loop iteration are coalesced into one batch per partition and one
 * write per client.
 */
package io.windlass.edge.node.signals;
