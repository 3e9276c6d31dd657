package io.windlass.metrics.alerting;

import io.windlass.kernel.effect.Retry;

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

    /**
     * The first pause is also the time that a replaced leader has to finish its attempt and log the
     * delivery.
     */
    private static final Retry.Plan PLAN =
            new Retry.Plan(
                    10_000_000_000L, 600_000_000_000L, Integer.MAX_VALUE, 86_400_000_000_000L);

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** A copy scheduled for the next attempt, with exponential back-off. */
    Notification again(long now) {
        long pause = PLAN.pauseNanos(attempts) / NANOS_PER_MILLI;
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
        return nextAt - firstAt > PLAN.totalNanos() / NANOS_PER_MILLI;
    }
}
