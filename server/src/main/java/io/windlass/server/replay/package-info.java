/**
 * {@code windlass replay} rebuilds a node's state from its log alone. This verifies the state
 * against the log, shows the balances at any past time, and reports what a changed rule would have
 * decided.
 */
package io.windlass.server.replay;
