package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.routing.InhibitRule;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the silences and inhibitions that apply to alerts. */
final class Muting {

    private record Active(Silence silence, List<Matcher> conditions) {}

    /**
     * The firing sources of a rule, by the labels that they share with their targets.
     *
     * @param pure those that are not also targets of the rule
     */
    private record Sources(InhibitRule rule, Map<Labels, SentAlert> all, Map<Labels, SentAlert> pure) {

        /** Alerts on both sides of a rule do not inhibit themselves or each other. */
        SentAlert of(Labels target) {
            if (all.isEmpty() || !Matchers.match(rule.targets(), target)) {
                return null;
            }
            return (Matchers.match(rule.sources(), target) ? pure : all).get(rule.shared(target));
        }
    }

    private record Label(String name, String value) {}

    /** Each silence under one label that it requires, so that an alert is compared with few of them. */
    private final Map<Label, List<Active>> indexed = new HashMap<>();

    private final List<Active> unindexed = new ArrayList<>();
    private final List<Sources> inhibitions = new ArrayList<>();

    Muting(AlertState board, Collection<SentAlert> alerts, long now) {
        for (Silence silence : board.silences.values()) {
            if (silence.state(now).equals("active")) {
                index(new Active(silence, silence.conditions()));
            }
        }
        for (InhibitRule rule : board.inhibitions) {
            Sources sources = new Sources(rule, new HashMap<>(), new HashMap<>());
            for (SentAlert alert : alerts) {
                if (alert.firing() && Matchers.match(rule.sources(), alert.labels())) {
                    Labels shared = rule.shared(alert.labels());
                    sources.all().merge(shared, alert, Muting::surer);
                    if (!Matchers.match(rule.targets(), alert.labels())) {
                        sources.pure().merge(shared, alert, Muting::surer);
                    }
                }
            }
            inhibitions.add(sources);
        }
    }

    private static SentAlert surer(SentAlert one, SentAlert other) {
        return one.isConfirmed() ? one : other;
    }

    private void index(Active silence) {
        silence.conditions().stream()
                .filter(one -> one.isExact() && !one.value().isEmpty())
                .map(one -> indexed.computeIfAbsent(new Label(one.name(), one.value()), first -> new ArrayList<>()))
                .min(Comparator.comparingInt(List::size))
                .orElse(unindexed)
                .add(silence);
    }

    /** The silences that cover an alert. */
    List<String> silencedBy(SentAlert alert) {
        return silences(alert).map(Silence::id).sorted().toList();
    }

    private Stream<Silence> silences(SentAlert alert) {
        Labels labels = alert.labels();
        List<Active> candidates = new ArrayList<>(unindexed);
        for (int i = 0; i < labels.size(); i++) {
            candidates.addAll(indexed.getOrDefault(new Label(labels.name(i), labels.value(i)), List.of()));
        }
        return candidates.stream()
                .filter(silence -> Matchers.match(silence.conditions(), alert.labels()))
                .map(Active::silence);
    }

    /** The alerts that inhibit {@code alert}, one for each rule. An unconfirmed one inhibits only its like. */
    List<SentAlert> inhibitedBy(SentAlert alert) {
        return inhibitions.stream()
                .map(sources -> sources.of(alert.labels()))
                .filter(Objects::nonNull)
                .filter(source -> source.isConfirmed() || !alert.isConfirmed())
                .toList();
    }

    boolean isMuted(SentAlert alert) {
        return !silencedBy(alert).isEmpty() || !inhibitedBy(alert).isEmpty();
    }
}
