/**
 * Parses incoming samples and stores them: remote_write requests, the exposition format, and topics
 * of the queue or of Kafka.
 */
package io.windlass.metrics.ingest;
