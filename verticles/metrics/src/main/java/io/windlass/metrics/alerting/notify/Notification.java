package io.windlass.metrics.alerting.notify;

import java.util.Locale;

/**
 * A message that was rendered for one attempt.
 *
 * @param id the same for every attempt at the same news, so that the other side can tell a repetition
 * @param to an address, a number, or the origin of a URL
 */
public record Notification(String id, String to, String subject, String body) {

    /** Delivery channels. */
    public enum Way {
        EMAIL,
        WEBHOOK,
        PHONE,
        SLACK,
        TELEGRAM,
        PAGERDUTY,
        /** To the webhooks of the node that want to know events of this name. */
        EVENT;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
