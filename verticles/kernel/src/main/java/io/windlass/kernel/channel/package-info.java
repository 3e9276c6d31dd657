/**
 * Messages from one partition to another, each processed exactly once and in order.
 *
 * <pre>
 *   partition p                                          partition q
 *   event --send--> messages of q, numbered n, n+1, ...
 *                        | committed
 *                   Courier ------- a batch -------> ChannelCommand: takes n+1 alone
 *                        |                                    | event, committed
 *                   messages up to there are removed &lt;--------'
 * </pre>
 *
 * <p>The sender keeps each unacknowledged message as a row, so a new leader resends it. The
 * receiver stores the number of the last message it processed, and ignores duplicates. A message is
 * a command of the receiving feature; a reply is a message in the opposite direction.
 *
 * <p>A {@link io.windlass.kernel.channel.RunFeature} also sends its most frequent messages as steps of {@linkplain
 * io.windlass.kernel.packed.Run runs}, for which it keeps no rows. The steps of a frame for one partition leave
 * together when the frame commits. Each names the sequence of the step before it, and the receiver takes it only if
 * that is the last one it took. A few small runs may be in flight at once. The reply says how far the receiver is;
 * nothing logs it, since a new leader asks again and reads the missing steps from its log. Messages and steps keep
 * their order, each among themselves.
 */
package io.windlass.kernel.channel;
