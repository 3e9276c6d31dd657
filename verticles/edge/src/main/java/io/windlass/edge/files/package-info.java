/**
 * Reads the data directories of the other nodes, for a backup of a cluster in which no node has
 * every partition.
 *
 * <pre>
 *   windlass backup --FileRelay, on loopback--> its node --PeerFiles, on the peer link--> a node
 *   a scheduled backup -------------------------^
 * </pre>
 *
 * <p>A peer may read every file, as it may ask for every entry. The relay admits whoever can read
 * the node's data directory.
 */
package io.windlass.edge.files;
