/**
 * Consensus by MicroRaft 0.9 behind the port {@link io.windlass.kernel.ports.Consensus}; no other
 * package but those below it names the library.
 *
 * <pre>
 *   RaftConsensus   recovers the log, founds the group (Founding), keeps space (LogSpace)
 *     RaftMember    the library's node and what it is lent
 *       FrameStore, Tail     its entries: frames of the log, the newest ones at hand
 *       FrameMachine         tells the partition what commits; Leadership: who decides
 *       MemberTransport      its messages over the link; Appends, Supply: see below
 *       EmptyAppends         lets the commit index ride on the next append
 *       Inflights, HeldAppend   entries travel once, also to a slow member
 *       Confirmations, HandOver
 *       Membership, Departure, Majority   members come and go, as a ReplicaPlacement wants
 *       Clocks, Digests      what members compare
 *       ElectionTimes, LaterTerm   elections that the library alone would not end
 *     FileExchange  committed data from other members' files: Fetcher asks, Donor answers
 *       StateTransfer, IncomingState   a state snapshot and its log replace the member's own
 *       LogRepair                      sound frames replace damaged ones
 *   ReplicaCopy, ReplicaGroup   a replica's record while it does not run, for backup and restore
 * </pre>
 *
 * <p>The library runs as tasks on one loop that may wait: appending and syncing happen there, never on a partition's
 * loop. Replicas share that loop and its syncs, see {@code FrameStore}. A group of one is an ordinary group whose
 * majority is one, so that one node and three nodes are one code path.
 *
 * <p>A Raft snapshot is only a log position, and <em>the library never installs one</em>. A member
 * that lags is sent what it lacks as ordinary appends: by the library as long as that has the
 * entries, and from the leader's files when it has let them go. A member that refuses an append
 * says how far it has applied the log, instead of being asked back entry by entry. So entries come
 * to a disk in one way only, and the flow control is the library's. Where those entries have gone
 * with the oldest segments, the member copies the leader's state snapshot and log, and starts again
 * from them with its own id, term and vote.
 *
 * <p>A replica keeps two positions and every entry after the older one, and starts the library from the
 * older. Applied entries are stripped from requests, because the library ignores a request that begins
 * before its commit index.
 *
 * <p>The library configures heartbeats in whole seconds and only logs exceptions of its tasks;
 * therefore its clock and timers are scaled (its second is 100 ms), and the store latches its first
 * error and stops the replica by itself.
 */
package io.windlass.kernel.raft;
