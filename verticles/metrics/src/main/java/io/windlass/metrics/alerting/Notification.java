package io.windlass.metrics.alerting;

/**
 * A message on its way to a receiver.
 *
 * @param id the same for every attempt, so that the other side can tell a repetition
 * @param group the key of its {@link NotifiedGroup}
 * @param to an address, a URL or a number
 * @param secret that signs it; empty for none
 * @param attempts the number of attempts that were begun
 * @param nextAt the time of the next attempt
 */
record Notification(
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

    /** Delivery channels. */
    enum Way {
        EMAIL,
        WEBHOOK,
        PHONE,
        /** To the webhooks of the node that want to know events of this name. */
        EVENT
    }

    /** Also the time that a replaced leader has to finish its attempt and log the delivery. */
    private static final long FIRST_PAUSE_MILLIS = 10_000;

    private static final long LONGEST_PAUSE_MILLIS = 600_000;
    private static final long GIVEN_UP_MILLIS = 86_400_000;

    /** A copy scheduled for the next attempt, with exponential back-off. */
    Notification again(long now) {
        long pause = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(attempts, 10));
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
                now + pause);
    }

    boolean isGivenUp() {
        return nextAt - firstAt > GIVEN_UP_MILLIS;
    }
}
