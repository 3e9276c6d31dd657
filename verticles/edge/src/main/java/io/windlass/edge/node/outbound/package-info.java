/** Executes the outbound calls that partitions request; see {@code io.windlass.kernel.effect}. */
package io.windlass.edge.node.outbound;
