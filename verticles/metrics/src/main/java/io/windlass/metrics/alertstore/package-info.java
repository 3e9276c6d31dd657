/**
 * The node's knowledge about alerts, on the log: rules, receivers, routes, silences, and the state
 * of alerts and of the messages about them.
 *
 * <p>An entry is a text under a kind and a name. What the texts mean is known to {@code
 * metrics.alerting}, which evaluates rules over samples and sends messages: both need the outside.
 * This package decides in which order changes count: each raises the version of its tenant, and a
 * change that names another version than the newest is refused. So a node that was replaced cannot
 * undo what its successor has noted.
 */
package io.windlass.metrics.alertstore;
