/**
 * Carries a task to a node that has a partition, and its result back, over the calls between nodes.
 * A task may take longer than a call, and its result may be longer than a message.
 *
 * <pre>
 * request   header | step u8 | task u64 | for START, the task
 * answer    status u8 | for PART, the length of the whole result u32 and its next bytes
 *
 * START --PENDING--> MORE --PENDING--> ... --PART--> MORE --PART--> ... until all bytes have come
 * </pre>
 *
 * <p>An empty answer to START means that nothing was done: the node has no replica, or cannot read
 * the task.
 */
package io.windlass.edge.cluster.relay;
