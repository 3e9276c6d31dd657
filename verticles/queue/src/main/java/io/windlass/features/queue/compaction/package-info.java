/**
 * Compacted topics. The leader's {@code Cleaner} reads a lane on the log's worker, and logs the
 * messages that stay once more, in chunks. The old events are then not needed, and each node's
 * retention gives their space back.
 */
package io.windlass.features.queue.compaction;
