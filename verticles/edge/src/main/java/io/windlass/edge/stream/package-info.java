/**
 * Pushes committed events to streams and exports. A reader is a cut: a position in the log of each partition.
 *
 * <pre>
 *   partition             off its loop                                   connection's loop
 *   ring  --frames--> EventSlice --> Fanout, for all that are live  --> PushedStream --> one write
 *   files --frames--> EventSlice --> LaggingStream, for one that lags     --> PushedStream --> one write
 * </pre>
 *
 * <p>Each of them ends by giving the cut back, so no change misses or repeats an event. Pages begin a reader, cross
 * splits and gaps, report failures, and follow the links of one account.
 */
package io.windlass.edge.stream;
