/**
 * Alerts: rules as Prometheus has them, and messages as Alertmanager sends them.
 *
 * <pre>
 *   alertstore -------- entries: rules, silences ..., and what was noted before
 *        | RoundCall, to the leader, about once a second
 *   AlertRounds ---- AlertState  what the entries mean
 *        |----- Evaluation  rules over samples: which alerts are pending, firing, resolved
 *        |----- Dispatcher  which groups of alerts need a message: by RouteNode, Muting and timers
 *        |----- RoundCommit entries change, unless another leader has changed them meanwhile
 *        `----- Deliveries  mail, webhooks, phone; removes the entry after delivery
 * </pre>
 *
 * <p>A message is logged before it is sent, so a node that takes over sends what is left. It
 * repeats only a message whose delivery was not logged.
 */
package io.windlass.metrics.alerting;
