/**
 * Alerts: rules as Prometheus has them, and messages as Alertmanager sends them.
 *
 * <pre>
 *   alertstore ----- entries: rules, silences, alerts and receipts, on the log
 *   Entries -------- WorkingCopy   the entries with the changes of this node, which are logged afterwards
 *        |           AlertState    their parsed form
 *   AlertRounds ---- Duty          whether this node leads, or acts alone
 *        |----- TenantRules, GroupRun, Evaluation   a timer for each group: pending, firing, resolved
 *        `----- Deliveries, Dispatcher              a round every second: the notifications that are due
 * </pre>
 */
package io.windlass.metrics.alerting;
