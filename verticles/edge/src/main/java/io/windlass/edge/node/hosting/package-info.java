/** Runs the partitions of a node: a verticle, its loops and its leadership for each of them. */
package io.windlass.edge.node.hosting;
