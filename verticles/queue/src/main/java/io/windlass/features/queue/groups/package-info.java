/**
 * The commands and events of consumer groups. A rebalance is {@code Join}, {@code EndJoining} and
 * {@code Assign}; {@code state.Group} draws its phases, and {@code state.RosterRebalance} applies
 * them.
 */
package io.windlass.features.queue.groups;
