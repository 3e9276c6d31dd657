/**
 * A partition: the single writer of its tables. It decides ahead of commit, moves pending rows to
 * the committed layer when a frame commits, and then sends the answers.
 *
 * <pre>
 *   inbox -> decide -> pending layer -> frame -> Consensus
 *                                                  |
 *   answers, views  <- rows move down  <- committed(frame)
 * </pre>
 *
 * <p>Commands are decided in groups. A group first declares and prefetches its keys. If some rows
 * may exist only in the archive, deciding pauses until a worker has fetched them; earlier decisions
 * are still proposed meanwhile.
 *
 * <p>An exception while a command is decided or a question is answered refuses that request alone,
 * and {@link io.windlass.kernel.partition.node.PartitionObserver#requestFailed} is called. Where rows
 * change, an exception stops the partition: they may be half changed.
 */
package io.windlass.kernel.partition;
