/** The contract between a partition and its node: the limits that the node sets, and the reports that it gets. */
package io.windlass.kernel.partition.node;
