/** Reads and writes Kafka's record batches, and hashes keys as Kafka's clients do. */
package io.windlass.features.queue.batch;
