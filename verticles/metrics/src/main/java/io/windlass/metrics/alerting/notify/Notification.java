package io.windlass.metrics.alerting.notify;

import io.windlass.base.retry.Backoff;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.config.Json;
import java.util.Locale;

/**
 * A message on its way to a receiver.
 *
 * @param id the same for every attempt, so that the other side can tell a repetition
 * @param group the key of its group
 * @param to an address, a URL or a number
 * @param secret that signs it; empty for none
 * @param attempts the number of attempts that were begun
 * @param nextAt the time of the next attempt
 * @param integration the key of the integration that sends it; null if the message has all that it
 *     takes
 * @param parts null unless its body is in {@link LongBodies}
 */
public record Notification(
        String id,
        Way way,
        String group,
        String receiver,
        String to,
        String secret,
        String subject,
        String body,
        int attempts,
        long firstAt,
        long nextAt,
        String integration,
        Parts parts) {

    /** A message that has all that it takes to send it. */
    public Notification(
            String id,
            Way way,
            String group,
            String receiver,
            String to,
            String secret,
            String subject,
            String body,
            int attempts,
            long firstAt,
            long nextAt) {
        this(id, way, group, receiver, to, secret, subject, body, attempts, firstAt, nextAt, null, null);
    }

    /** The number of parts of a body, and its length. */
    public record Parts(int count, int chars) {}

    /** Delivery channels. */
    public enum Way {
        EMAIL,
        WEBHOOK,
        PHONE,
        SLACK,
        TELEGRAM,
        PAGERDUTY,
        /** To the webhooks of the node that want to know events of this name. */
        EVENT,
        /** A part of another message, which is not sent by itself. */
        PART;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The first pause is also the time that a replaced leader has to finish its attempt and log the
     * delivery.
     */
    private static final Backoff BACKOFF = new Backoff(10_000, 600_000);

    private static final long RETRY_MILLIS_MAX = 86_400_000;

    /** A copy scheduled for the next attempt, with exponential back-off. */
    public Notification again(long now) {
        long pause = BACKOFF.millis(attempts + 1);
        return new Notification(
                id,
                way,
                group,
                receiver,
                to,
                secret,
                subject,
                body,
                attempts + 1,
                firstAt,
                now + pause,
                integration,
                parts);
    }

    Notification with(String otherBody, Parts otherParts) {
        return new Notification(
                id,
                way,
                group,
                receiver,
                to,
                secret,
                subject,
                otherBody,
                attempts,
                firstAt,
                nextAt,
                integration,
                otherParts);
    }

    /** The length of the whole body. */
    public int chars() {
        return parts == null ? body.length() : Math.max(0, Math.min(parts.chars(), LongBodies.CHARS_MAX));
    }

    /** Whether an entry of the log holds it, also when its count of attempts gains digits. */
    boolean fits() {
        int most = Entry.TEXT_CHARS_MAX - 10;
        return body.length() <= most && Json.write(this).length() <= most;
    }

    public boolean isGivenUp() {
        return way != Way.EVENT && nextAt - firstAt > RETRY_MILLIS_MAX;
    }
}
