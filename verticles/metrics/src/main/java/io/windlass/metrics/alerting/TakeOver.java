package io.windlass.metrics.alerting;

import java.util.HashMap;
import java.util.Map;

/**
 * The moment at which this node began a tenant's rounds, after a restart or a change of leader.
 *
 * @param ends the ends that the alerts of other programs had then, by key
 */
record TakeOver(long at, Map<String, Long> ends) {
    /** The first alert of a tenant starts its rounds; it has not outlived a gap. */
    private static final long FIRST_ROUND_MILLIS = 3_000;

    static TakeOver of(AlertState board, long now) {
        Map<String, Long> ends = new HashMap<>();
        board.alerts.forEach((key, alert) -> {
            if (!alert.isOfRule() && alert.firedAt() < now - FIRST_ROUND_MILLIS) {
                ends.put(key, alert.endsAt());
            }
        });
        return new TakeOver(now, ends);
    }

    boolean isRecent(long now) {
        return now - at < WarmUp.MILLIS;
    }

    /** Whether the sender of an alert may have failed to renew it because no node answered. */
    boolean awaitsSender(String key, Alert alert, long now) {
        return isRecent(now) && Long.valueOf(alert.endsAt()).equals(ends.get(key));
    }
}
