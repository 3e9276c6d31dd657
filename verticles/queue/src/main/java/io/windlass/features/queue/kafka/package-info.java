/** Offers topics and consumer groups to the Kafka port, through {@code kernel.spi.queue}. */
package io.windlass.features.queue.kafka;
