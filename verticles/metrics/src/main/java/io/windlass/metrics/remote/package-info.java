/** Copies samples between the nodes of a cluster, which keep the same ones. */
package io.windlass.metrics.remote;
