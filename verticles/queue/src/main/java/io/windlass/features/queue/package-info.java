/**
 * Message queue: topics with partitions, whose messages are stored only in the log.
 *
 * <pre>
 *   external      the same HTTP API over topics in an external Kafka
 *   legacy        the polls of format 4
 *   http          endpoints: send, read, poll, dead letters
 *   kafka         topics and groups as the Kafka port serves them
 *   transactions  the coordinator of Kafka's transactions, markers, offsets in a transaction
 *   compaction    the cleaner of compacted topics
 *   workers       leases of members by HTTP
 *   groups        consumer groups: join, rebalance, offsets, acknowledgements
 *   topics        create, append, delay, trim; idempotent producers
 *   state         the rows of both, and the assignor
 *   batch         Kafka's record batch format
 * </pre>
 *
 * <p>Variables and comments call a {@code TopicPartition} a <em>lane</em>, because "partition" also
 * means the kernel's unit of rows and log.
 */
package io.windlass.features.queue;
