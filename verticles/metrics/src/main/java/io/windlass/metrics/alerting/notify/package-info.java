/**
 * Receivers and their integrations, as Alertmanager has them.
 *
 * <pre>
 *   Receivers           reads definitions
 *   Integration         renders an AlertGroup as Notifications, which the caller logs
 *   NotificationSender  makes one attempt at a logged Notification
 *   Channel             the part of both that differs: mail, webhook, Slack, PagerDuty, phone
 * </pre>
 */
package io.windlass.metrics.alerting.notify;
