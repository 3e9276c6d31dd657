/**
 * Receivers and their integrations, as Alertmanager has them.
 *
 * <pre>
 *   Receivers           reads definitions
 *   Integration         renders an AlertGroup as Notifications
 *   NotificationSender  makes one attempt at them
 *   Channel             the part of both that differs: mail, webhook, Slack, PagerDuty, phone
 * </pre>
 */
package io.windlass.metrics.alerting.notify;
