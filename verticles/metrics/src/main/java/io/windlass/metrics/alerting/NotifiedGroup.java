package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.notify.Texts;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The timer of an alert group, and what each of its destinations has received.
 *
 * @param labels that the alerts share
 * @param receipts by the key of the {@link Destination}
 */
record NotifiedGroup(String route, Map<String, String> labels, Timer timer, Map<String, Receipt> receipts) {
    /** The key of the one receipt that 0.3.0 kept for all destinations. */
    static final String SHARED = "";

    /**
     * When a group is flushed.
     *
     * @param flushedAt the last flush, or the start of the group
     * @param dueAt the next flush that has something to do; 0 for none
     * @param isWaiting whether the first flush is still to come
     * @param hasEnded whether the group has ended before its flush once, and so may be flapping
     */
    record Timer(long flushedAt, long dueAt, boolean isWaiting, boolean hasEnded) {}

    /**
     * The last notification that a destination has received.
     *
     * @param firing the keys of the alerts that it called firing
     * @param at its time; 0 for none
     * @param settledAt the last time at which the destination lacked nothing
     * @param isUnsure whether a later one may have arrived, so that the present state is news in any case
     * @param dueAt the next attempt; 0 if none is owed
     */
    record Receipt(Set<String> firing, long at, long settledAt, boolean isUnsure, long dueAt, int failures) {
        static Receipt settled(Set<String> firing, long at, long now) {
            return new Receipt(firing, at, now, false, 0, 0);
        }

        boolean isOwed() {
            return dueAt != 0;
        }

        Receipt dueAt(long time, int failed) {
            return new Receipt(firing, at, settledAt, isUnsure, time, failed);
        }

        Receipt with(Set<String> keys, boolean isInDoubt) {
            return new Receipt(keys, at, settledAt, isInDoubt, dueAt, failures);
        }
    }

    static String key(String route, Map<String, String> labels) {
        return Texts.digest(route + "\n" + new TreeMap<>(labels));
    }

    Receipt receipt(String destination) {
        return receipts.getOrDefault(
                destination, receipts.getOrDefault(SHARED, Receipt.settled(Set.of(), 0, timer.flushedAt())));
    }

    /** The keys of the alerts that any destination takes for firing. */
    Stream<String> firing() {
        return receipts.values().stream().flatMap(receipt -> receipt.firing().stream());
    }

    NotifiedGroup with(Timer next, Map<String, Receipt> received) {
        return new NotifiedGroup(route, labels, next, received);
    }
}
