package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the silences and inhibitions that apply to alerts. */
final class Muting {

    private record Active(String id, List<Matcher> conditions) {}

    private record Quiet(
            Inhibition inhibition,
            List<Matcher> targets,
            List<Matcher> sources,
            Map<Labels, Alert> firing) {}

    private final List<Active> silences = new ArrayList<>();
    private final List<Quiet> inhibitions = new ArrayList<>();

    Muting(AlertState board, long now) {
        board.silences
                .values()
                .forEach(
                        silence -> {
                            if (silence.state(now).equals("active")) {
                                silences.add(new Active(silence.id(), silence.conditions()));
                            }
                        });
        for (Inhibition inhibition : board.inhibitions.values()) {
            List<Matcher> conditions = inhibition.sources();
            Map<Labels, Alert> firing = new HashMap<>();
            board.alerts.values().stream()
                    .filter(alert -> alert.firing() && Conditions.pass(conditions, alert))
                    .forEach(alert -> firing.putIfAbsent(inhibition.shared(alert), alert));
            if (!firing.isEmpty()) {
                inhibitions.add(new Quiet(inhibition, inhibition.targets(), conditions, firing));
            }
        }
    }

    /** The silences that cover an alert. */
    List<String> silencedBy(Alert alert) {
        return silences.stream()
                .filter(silence -> Conditions.pass(silence.conditions(), alert))
                .map(Active::id)
                .toList();
    }

    /**
     * The fingerprints of the alerts that inhibit {@code alert}. A source is never inhibited by its
     * own rule.
     */
    List<String> inhibitedBy(Alert alert) {
        List<String> found = new ArrayList<>();
        for (Quiet quiet : inhibitions) {
            boolean isSource = alert.firing() && Conditions.pass(quiet.sources(), alert);
            if (isSource || !Conditions.pass(quiet.targets(), alert)) {
                continue;
            }
            Alert source = quiet.firing().get(quiet.inhibition().shared(alert));
            if (source != null) {
                found.add(source.fingerprint());
            }
        }
        return found;
    }

    boolean isMuted(Alert alert) {
        return !silencedBy(alert).isEmpty() || !inhibitedBy(alert).isEmpty();
    }
}
