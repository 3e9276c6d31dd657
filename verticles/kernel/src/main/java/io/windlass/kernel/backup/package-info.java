/**
 * Copies the data directory of a running node as of one moment.
 *
 * <p><em>The cut.</em> A backup holds every partition's committed frames that are stamped at or
 * before one time T. For partitions 1 and 2:
 *
 * <pre>
 *   1   ----f----f------f--|--f----f-->        f  frame, stamped by the node's clock
 *   2   --f----f----f------|-f------->         |  T, not before any frame committed at the start
 * </pre>
 *
 * <p><em>Why one time for all partitions.</em> If the backup shows that partition q received a
 * message from p, it must also show that p sent it. Otherwise p would reuse the message's number,
 * and q would drop the new message as a duplicate. Cutting partitions one by one would require
 * cutting p after q, which is impossible if both send to each other. A common time works because q
 * receives a message only after p's frame has committed, so q's frame is stamped later. The
 * opposite case, sent but not yet received, is harmless because channels resend. Shared tables are
 * the same case, with the lowest partition as p: it may be ahead of the others, which catch up at
 * startup, but never behind them.
 *
 * <p>In a cluster the clocks of the leaders differ a little, so the last moments of a backup may
 * not fit together. A restore finds the exact end with {@link ConsistentCut} for money, and with
 * {@link CausalCut} for the other groups.
 *
 * <p><em>The steps.</em>
 *
 * <ol>
 *   <li>For each partition, copy and verify the newest snapshot (first, because the node removes
 *       old ones) and its archive files. Adopt the segments that an earlier backup has ({@link
 *       SharedSegments}). Then read the replica record with its term, and the commit hint. All
 *       three indexes are committed; the highest is H.
 *   <li>Read the hints again, so that each log has the causes of all snapshots, and copy each log
 *       up to its H. T is the latest time copied from any partition.
 *   <li>Copy the rest of each log up to T, bounded by a freshly read commit hint, which covers the
 *       frames that had committed by T.
 *   <li>Copy the kept files of a trimmed log, which are held open since step 1 like its segments.
 *       Write the replica record and the commit hint as of the last frame copied. The record names
 *       no other member, so a restored node founds a new group.
 * </ol>
 *
 * <p>Frames from a later term than the record's are not copied: a replica's log must not be ahead
 * of its term, and they hold nothing that was acknowledged before the backup began.
 */
package io.windlass.kernel.backup;
