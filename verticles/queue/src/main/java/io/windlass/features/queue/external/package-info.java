/** Serves the HTTP endpoints from an external Kafka cluster, with {@code queue.backend=kafka}. */
package io.windlass.features.queue.external;
