/**
 * The clients of Kafka, Redis and Hazelcast, a package each. A node runs while they are down, and
 * {@link io.windlass.edge.external.EngineStatus} logs each outage and recovery.
 */
package io.windlass.edge.external;
