/**
 * The interfaces between the queue and the edge: topics and consumer groups for the Kafka port, an
 * external Kafka cluster, and decompression.
 */
package io.windlass.kernel.spi.queue;
