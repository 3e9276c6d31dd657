/**
 * Creates, restores and upgrades the partitions of a node, and keeps the data of different clusters
 * apart.
 */
package io.windlass.server.partitions;
