/**
 * Connects the deterministic kernel to the outside: sockets, disk and external engines.
 *
 * <pre>
 *   ports        http, binary, resp (Redis), kafkawire (Kafka), on listener
 *   requests     access (keys), request (fields and problems), json
 *   partitions   node (threads, routing, signals, outbound calls), cluster (other nodes)
 *   files        disk, locations
 *   clients      external (Kafka, Redis, Hazelcast)
 * </pre>
 */
package io.windlass.edge;
