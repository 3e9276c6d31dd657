/**
 * Decides which nodes have a replica of each partition, and moves replicas.
 *
 * <pre>
 *   PlacementAgent, on every node
 *     Gossip         sends the node's NodeReport to all, and fetches a newer Placement
 *     ClusterView    the newest placement and the reports of the connected nodes
 *     ClusterMemory  the room for each partition, from a MemoryForecast of the nodes' NodeMemory
 *     Seat           one replica: tells its Raft member the wanted nodes, and hears whom it leads
 *     Edits          changes that this node asks for; Planner and Leaders compute them
 *     PlacementLog   the Raft group of the placement; its leader takes the Steps
 * </pre>
 *
 * <p>A move is one step of an {@link io.windlass.kernel.placement.Assignment}: a node takes the
 * place of another among its {@code nodes}. The rest follows in the partition's own Raft group:
 *
 * <pre>
 *   the new node starts an empty replica -> learner -> voter -> the old voter is removed
 *                                        -> it hears so from the leader, stops, and is deleted
 * </pre>
 *
 * <p>No step is remembered anywhere else, so any node may crash at any time. The placement only
 * says what to try. A stale one may cause a needless move, but never a second group or a lost copy:
 * files are deleted on the word of the partition's leader, and a group is founded only by a node
 * that has the placement of that group's current leader.
 *
 * <p>Without a placement every node has every partition. The first one, version 1, is empty: a node
 * that has it starts no further partitions by itself. When all have it, version 2 lists the
 * partitions that exist, on the nodes that have them.
 */
package io.windlass.kernel.placement;
