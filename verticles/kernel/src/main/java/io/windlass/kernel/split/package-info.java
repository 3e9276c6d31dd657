/**
 * Splits every partition of a group in two.
 *
 * <pre>
 * parent   ... | pause | messages in flight end | (the lowest logs the decision)
 * child    the same files, and the same Raft members                            | Divided | ...
 * </pre>
 *
 * <p>A paused partition decides only {@linkplain io.windlass.kernel.rule.Command#isContinuation continuations}. Once
 * all are drained, each node stops its replicas, gives their files to both children, and starts those. A child is thus
 * its parent's Raft group after a restart under another number: a node may follow at any later time, and a replica that
 * is behind catches up as always. The first event of a child drops the rows of its sibling, by the {@link
 * io.windlass.kernel.split.Division} of each feature.
 */
package io.windlass.kernel.split;
