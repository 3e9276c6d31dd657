/** Tests of the planner; the cluster simulation runs the rest. */
package io.windlass.kernel.placement;
