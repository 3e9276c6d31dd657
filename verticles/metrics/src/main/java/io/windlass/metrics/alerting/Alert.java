package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.notify.Texts;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.series.Labels;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * An alert with its state: pending, firing or resolved.
 *
 * @param rule the key of its group and the name of its rule; empty if another program has sent it
 * @param value the sample that it comes from, as it was when the state last changed
 * @param activeAt when it began, in milliseconds as all times
 * @param firedAt when it fired, 0 before. One that is pending again keeps the times of its last
 *     firing, whose end receivers may not know yet
 * @param missingSince when its samples ended although it fires on, 0 if they have not
 * @param endsAt when it ended, or for one of another program will have ended; 0 if that is open
 * @param isAnnounced whether webhooks have been told that it fires, and not yet that it has ended
 * @param generatorUrl the link that another program has sent; null for none
 */
record Alert(
        String rule,
        Map<String, String> labels,
        Map<String, String> annotations,
        String value,
        State state,
        long activeAt,
        long firedAt,
        long missingSince,
        long endsAt,
        boolean isAnnounced,
        String generatorUrl) {

    /** Refuses an entry with missing members, which is then left out as unreadable. */
    Alert {
        if (rule == null || isIncomplete(labels) || isIncomplete(annotations)) {
            throw new IllegalArgumentException("an alert needs a rule, labels and annotations");
        }
    }

    private static boolean isIncomplete(Map<String, String> texts) {
        return texts == null || texts.values().stream().anyMatch(Objects::isNull);
    }

    /** States, in the words of Prometheus. */
    enum State {
        PENDING,
        FIRING,
        RESOLVED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final int CHARS_MAX = 16_000;

    static final String TOO_LONG = "the labels and annotations of an alert may have " + CHARS_MAX + " characters";

    boolean isTooLong() {
        return Json.write(this).length() > CHARS_MAX;
    }

    /** Names the alert among those of all rules. */
    String key() {
        return Texts.digest(rule + "\n" + set());
    }

    /** The label {@code alertname}; empty if another program has sent none. */
    String name() {
        return labels.getOrDefault("alertname", "");
    }

    Labels set() {
        return Labels.of(labels);
    }

    boolean isOfRule() {
        return !rule.isEmpty();
    }

    boolean firing() {
        return state == State.FIRING;
    }

    Alert with(State newState, long fired, long missing, long ends) {
        return new Alert(
                rule, labels, annotations, value, newState, activeAt, fired, missing, ends, isAnnounced, generatorUrl);
    }

    /** A copy with the value and annotations of the newest evaluation. */
    Alert seen(String newValue, Map<String, String> newAnnotations) {
        return new Alert(
                rule, labels, newAnnotations, newValue, state, activeAt, firedAt, 0, endsAt, isAnnounced, generatorUrl);
    }

    /** A copy with {@code isAnnounced} set to {@code isNext}. */
    Alert announced(boolean isNext) {
        return new Alert(
                rule, labels, annotations, value, state, activeAt, firedAt, missingSince, endsAt, isNext, generatorUrl);
    }

    /** A copy whose wait to fire or to resolve began later, but not after {@code latest}. */
    Alert delayed(long millis, long latest) {
        return firing()
                ? with(state, firedAt, Math.min(latest, missingSince + millis), endsAt)
                : of(rule, Math.min(latest, activeAt + millis));
    }

    /** A copy that belongs to the rule {@code source}, and began at {@code start}. */
    Alert of(String source, long start) {
        return new Alert(
                source,
                labels,
                annotations,
                value,
                state,
                start,
                firedAt,
                missingSince,
                endsAt,
                isAnnounced,
                generatorUrl);
    }

    static Map<String, Long> countByName(Collection<Alert> alerts) {
        return alerts.stream().collect(Collectors.groupingBy(Alert::name, Collectors.counting()));
    }
}
