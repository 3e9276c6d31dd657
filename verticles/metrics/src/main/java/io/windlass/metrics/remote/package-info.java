/**
 * Sends samples from this node to others: {@link io.windlass.metrics.remote.SampleReplication} to
 * the nodes of the cluster, which keep the same samples, and {@link
 * io.windlass.metrics.remote.SampleForwarding} to another store.
 */
package io.windlass.metrics.remote;
