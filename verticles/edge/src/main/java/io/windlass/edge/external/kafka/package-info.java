/**
 * Sends events to Kafka. Nothing of it is loaded unless {@code kafka.servers} is set. The node
 * starts and runs without the brokers, and sends what they missed when they are back.
 */
package io.windlass.edge.external.kafka;
