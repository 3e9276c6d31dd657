/**
 * A node's partitions on Vert.x: one event loop for each partition, shared threads for their Raft
 * members and logs, one entry point for all protocols.
 *
 * <pre>
 *   HTTP loop --Mailbox--> partition's loop ----propose----> RaftVerticle (append, sync)
 *       ^------Mailbox-----------'   ^----------------------------'
 * </pre>
 *
 * <p>Only batches cross threads: a mailbox wakes its loop once for all queued messages.
 *
 * <p>Every command reaches its partition through a {@code CommandDelivery}, which sends it to the
 * leader and retries until it has an outcome. A single command is a list of one.
 *
 * <pre>
 *   one request, a message of a channel --------------\
 *   batch, Redis, Kafka, errands -------- BatchRun ----&gt; ListedCommands --\
 *   packed frames and packed batches ---- PackedCall --&gt; OpenPacked -------&gt; CommandDelivery
 * </pre>
 *
 * <p>There are two special paths. Packed commands never become objects, because allocating them
 * would cost more than deciding them; see {@code edge.request}. Scheduled commands ({@code
 * edge.node.hosting}) are found by the leader's own partition loop: they have no caller, and one
 * without an outcome becomes due again.
 *
 * <p>A partition that fails is started again from its log while its verticle stays: tables, files
 * and the Raft member belong to a {@link io.windlass.edge.node.hosting.PartitionRun}, which a
 * restart replaces. Everything else refers to the verticle and finds the newest run.
 *
 * <pre>
 *   run --fails--> answers requests --pause--> files are closed --> next run reads the log
 * </pre>
 */
package io.windlass.edge.node.routing;
