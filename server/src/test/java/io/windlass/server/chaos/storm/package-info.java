/**
 * {@code scripts/chaos storm}: offers a node three times its capacity, from clients that time out, reconnect and retry.
 * It runs one {@link io.windlass.server.chaos.storm.Workload} after the other, with TLS and heaps of 1 GB.
 */
package io.windlass.server.chaos.storm;
