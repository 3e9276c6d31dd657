package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.notify.Texts;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The timer of an alert group, and what its receiver was told.
 *
 * <p>A group that outgrows its entry keeps the keys of its alerts in the entries {@code KEY/0},
 * {@code KEY/1} and so on, which are JSON lists.
 *
 * @param labels that the alerts share
 * @param firing keys of the alerts that the last notification called firing
 * @param lastAt the time of that notification
 * @param count of the flushes that have sent something
 * @param withoutResolved the same for integrations without {@code send_resolved}, which are
 *     notified at other times; null while there are none
 * @param timer null in an entry of format 2
 * @param pages the number of further entries
 */
record NotifiedGroup(
        String route,
        Map<String, String> labels,
        List<String> firing,
        long lastAt,
        long count,
        Told withoutResolved,
        Timer timer,
        int pages) {

    private static final int PAGE_KEYS = 900;

    /** Marks the keys of {@link #withoutResolved} in a page. */
    private static final String MARK = "-";

    /** The keys of the alerts that a notification called firing, and its time. */
    record Told(List<String> firing, long at) {}

    /**
     * When a group is flushed.
     *
     * @param flushedAt the last flush, or the start of the group
     * @param dueAt the next flush that has something to do; 0 for none
     * @param isWaiting whether the first flush is still to come
     * @param hasEnded whether the group has ended before its flush once, and so may be flapping
     */
    record Timer(long flushedAt, long dueAt, boolean isWaiting, boolean hasEnded) {}

    NotifiedGroup {
        timer = timer == null ? new Timer(lastAt, 0, false, false) : timer;
    }

    /** A group that begins at {@code now}. */
    static NotifiedGroup begun(String route, Map<String, String> labels, long now) {
        return new NotifiedGroup(route, labels, List.of(), 0, 0, null, new Timer(now, 0, true, false), 0);
    }

    static String key(String route, Map<String, String> labels) {
        return Texts.digest(route + "\n" + new TreeMap<>(labels));
    }

    String key() {
        return key(route, labels);
    }

    Told told(boolean sendsResolved) {
        return sendsResolved || withoutResolved == null ? new Told(firing, lastAt) : withoutResolved;
    }

    NotifiedGroup dueAt(long time) {
        return with(new Timer(timer.flushedAt(), time, timer.isWaiting(), timer.hasEnded()));
    }

    /** A group that has ended early. It waits until {@code time} for its alerts to come back. */
    NotifiedGroup lingeringUntil(long time) {
        return with(new Timer(timer.flushedAt(), time, true, true));
    }

    private NotifiedGroup with(Timer next) {
        return new NotifiedGroup(route, labels, firing, lastAt, count, withoutResolved, next, 0);
    }

    /** The group after a flush at {@code now}; {@code others} may be null. */
    NotifiedGroup flushed(Told told, Told others, boolean hasSent, long now) {
        return new NotifiedGroup(
                route,
                labels,
                told.firing(),
                told.at(),
                count + (hasSent ? 1 : 0),
                others,
                new Timer(now, 0, false, timer.hasEnded()),
                0);
    }

    /** The texts of its entries by name; its own comes last. */
    Map<String, String> entries() {
        Map<String, String> entries = new LinkedHashMap<>();
        if (AlertState.fits(this)) {
            return Map.of(key(), Json.write(this));
        }
        List<String> keys = new ArrayList<>(firing);
        if (withoutResolved != null) {
            withoutResolved.firing().forEach(key -> keys.add(MARK + key));
        }
        for (int from = 0; from < keys.size(); from += PAGE_KEYS) {
            List<String> page = keys.subList(from, Math.min(keys.size(), from + PAGE_KEYS));
            entries.put(key() + "/" + entries.size(), Json.write(page));
        }
        entries.put(key(), Json.write(with(List.of(), List.of(), entries.size())));
        return entries;
    }

    /** The group with the keys that its pages among {@code entries} have. */
    NotifiedGroup joined(Map<String, String> entries) {
        if (pages == 0) {
            return this;
        }
        List<String> own = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (int i = 0; i < pages; i++) {
            for (String key : Json.read(entries.getOrDefault(key() + "/" + i, "[]"), String[].class)) {
                (key.startsWith(MARK) ? others : own).add(key.replace(MARK, ""));
            }
        }
        return with(own, others, 0);
    }

    private NotifiedGroup with(List<String> own, List<String> others, int pageCount) {
        Told second = withoutResolved == null ? null : new Told(others, withoutResolved.at());
        return new NotifiedGroup(route, labels, own, lastAt, count, second, timer, pageCount);
    }
}
