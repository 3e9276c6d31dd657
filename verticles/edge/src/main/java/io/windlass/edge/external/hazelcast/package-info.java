/**
 * A leader directory on Hazelcast. Each node publishes the partitions that it leads; a node looks a
 * leader up here when no local replica knows it.
 *
 * <p>The directory never blocks and has no influence on elections. Lookups read a local copy, and a
 * node that cannot join or is evicted keeps running and retries.
 *
 * <p>Hazelcast is used through the Vert.x cluster manager. Vert.x scans for cluster managers at
 * startup, so every node loads seven classes; the rest are loaded only if a directory is
 * configured.
 *
 * <p>This edition of Hazelcast has neither authentication nor TLS, so only the nodes should be able
 * to reach the member port. A member deserializes no Java objects, and an entry only names a node to
 * ask over the peer link. The JVM options that Hazelcast asks for are omitted; only its own metrics
 * need them.
 */
package io.windlass.edge.external.hazelcast;
