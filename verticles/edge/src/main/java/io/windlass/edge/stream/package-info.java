/**
 * Pushes committed events to streams.
 *
 * <pre>
 *   partition's loop       stream thread                              connection's loop
 *   frame --> its tail --> EventSlice --> Fanout --> PushedStream --> one write
 *                          decodes        renders    adds its cut
 * </pre>
 *
 * <p>A stream is a cut. It is pushed while the tails have all events after that cut, and otherwise gets the cut back
 * to read pages of the log. So neither change misses or repeats an event.
 */
package io.windlass.edge.stream;
