package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.QuerySource;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The rules of a tenant, for as long as this node acts without a break. Thread-safe. */
final class TenantRules {
    /** The first alert of a tenant starts its rounds; it has not outlived a gap. */
    private static final long FIRST_ROUND_MILLIS = 3_000;

    private static final long WATERMARK_MILLIS = 5_000;
    private static final long MEASURING_MILLIS_MAX = 60_000;
    private static final long STORE_LAG_MILLIS_MAX = 60_000;

    final Ports ports;
    final EvaluationGap gap;

    private final long since;
    private final Blindness blindness;
    private final Map<String, GroupRun> runs = new ConcurrentHashMap<>();

    /** The ends that the alerts of other programs had when this node began, by key. */
    private final Map<String, Long> ends = new HashMap<>();

    /** The series of changed and removed groups that no rule has written since. */
    private final Set<Labels> abandoned = ConcurrentHashMap.newKeySet();

    /** The time of a watermark that an outside store has shown, or the start of the watermarks. */
    private volatile long shownAt;

    /** The last span in which the store had no room for any sample. */
    private volatile long refusedFrom;

    private volatile long refusedTo;
    private volatile boolean isMeasured;
    private volatile long markedAt;
    private volatile boolean isEnded;

    /**
     * The surroundings of a tenant's rules.
     *
     * @param state runs its argument as {@link Entries#update} does
     */
    record Ports(
            int tenant,
            Samples samples,
            Consumer<Consumer<AlertState>> state,
            AlertMemory memory,
            AlertMeters meters,
            String externalUrl) {}

    TenantRules(Ports ports, long now) {
        this.ports = ports;
        this.since = now;
        this.shownAt = now;
        this.blindness = new Blindness(this, now);
        this.gap = new EvaluationGap(now);
        ports.state.accept(board -> board.alerts.forEach((key, alert) -> {
            if (!alert.isOfRule() && alert.firedAt() < now - FIRST_ROUND_MILLIS) {
                ends.put(key, alert.endsAt());
            }
        }));
    }

    /** Ends the runs of changed and removed groups, and returns those that have to be started. */
    List<GroupRun> follow(AlertState board, long now) {
        for (GroupRun run : List.copyOf(runs.values())) {
            if (!run.group.equals(board.rules.get(run.group.key()))) {
                runs.remove(run.group.key());
                run.written.values().forEach(abandoned::addAll);
            }
        }
        List<GroupRun> fresh = board.rules.values().stream()
                .filter(group -> !runs.containsKey(group.key()))
                .map(group -> new GroupRun(this, group, now))
                .toList();
        fresh.forEach(run -> runs.put(run.group.key(), run));
        return fresh;
    }

    /** The run of the group of this name; none after {@link #end}. */
    Optional<GroupRun> run(RuleGroup group) {
        return Optional.ofNullable(isEnded ? null : runs.get(group.key()));
    }

    List<Rule> recordingRules() {
        return runs.values().stream()
                .flatMap(run -> run.group.rules().stream())
                .filter(Rule::recording)
                .toList();
    }

    void end() {
        isEnded = true;
    }

    /** The names of the rules that are not ready yet. They may take over alerts of that name. */
    Set<String> awaited(AlertState board, String exceptSource, BiPredicate<GroupRun, Rule> isReady) {
        Set<String> names = new HashSet<>();
        for (RuleGroup group : board.rules.values()) {
            Optional<GroupRun> run = run(group).filter(one -> one.group.equals(group));
            for (Rule rule : group.rules()) {
                if (run.filter(one -> isReady.test(one, rule)).isEmpty()
                        && !Evaluation.source(group, rule).equals(exceptSource)) {
                    names.add(rule.title());
                }
            }
        }
        return names;
    }

    /** Measures the gap once, and stops the clocks of {@code for} and {@code keep_firing_for} for its length. */
    synchronized void measureGap(long now, SampleBudget budget) {
        if (!isMeasured) {
            // Old samples that cannot be read must not stop the rules for good.
            isMeasured = now - since > MEASURING_MILLIS_MAX;
            long length = since - budget.run(() -> gap.measure(ports.samples.of(ports.tenant), since, budget));
            ports.state.accept(board -> List.copyOf(board.alerts.values()).stream()
                    .filter(alert -> alert.state() == State.PENDING || alert.missingSince() != 0)
                    .forEach(alert -> board.note(alert.delayed(length, since))));
            isMeasured = true;
        }
    }

    /**
     * Whether the store answers queries although it lacks a minute of new samples. An outside store may lose them
     * without an error, so its watermark is read back.
     */
    boolean isStale(SampleSource store, long now, SampleBudget budget) {
        long from = now - STORE_LAG_MILLIS_MAX;
        if (!(store instanceof QuerySource)) {
            return refusedTo >= from && refusedTo - refusedFrom >= STORE_LAG_MILLIS_MAX;
        }
        if (shownAt >= from) {
            return false;
        }
        Labels labels = Labels.of(Labels.METRIC, EvaluationGap.WATERMARK);
        List<Series> shown = budget.run(() -> EvaluationGap.lastSamples(store, labels, from, now, budget));
        shown.forEach(last -> shownAt = Math.max(shownAt, last.time(0)));
        return shown.isEmpty();
    }

    /** Writes samples, and ends the other series of {@code before}, so that queries drop them at once. */
    void write(long time, Map<Labels, Series> samples, Set<Labels> before) {
        Map<Labels, Series> all = new HashMap<>(samples);
        before.forEach(labels -> all.computeIfAbsent(labels, gone -> Series.of(gone, time, Series.STALE_MARKER)));
        all.keySet().forEach(abandoned::remove);
        if (!all.isEmpty()) {
            ports.samples.sink(ports.tenant).add(time, all);
        }
    }

    /** Writes the watermark, and ends the abandoned series once each rule has had its turn to take them over. */
    void mark(long now) {
        Series watermark = gap.watermark(now);

        boolean isSettled =
                runs.values().stream().allMatch(run -> run.health.keySet().containsAll(run.group.rules()));
        boolean isDue = isMeasured && !runs.isEmpty() && now - markedAt >= WATERMARK_MILLIS;
        markedAt = isDue ? now : markedAt;
        if (!isMeasured || runs.isEmpty()) {
            shownAt = now;
        }
        try {
            write(
                    now,
                    isDue ? Map.of(watermark.labels(), watermark) : Map.of(),
                    isSettled ? Set.copyOf(abandoned) : Set.of());
        } catch (QueryException refused) {
            // The next gap then seems longer, and the series end five minutes later.
            if (refused.kind() == QueryException.Kind.UNAVAILABLE) {
                refusedFrom = now - refusedTo > STORE_LAG_MILLIS_MAX ? now : refusedFrom;
                refusedTo = now;
            }
        }
    }

    /** Checks for blindness; resolves alerts whose rule was removed or whose sender stopped; drops old silences. */
    void settle(AlertState board, long now) {
        Set<String> sources = board.rules.values().stream()
                .flatMap(group -> group.rules().stream().map(rule -> Evaluation.source(group, rule)))
                .collect(Collectors.toSet());
        blindness.check(board, sources, now);
        Set<String> awaited = awaited(board, "", GroupRun::hasResult);
        new HashMap<>(board.alerts).forEach((key, alert) -> {
            boolean awaitsSender =
                    gap.isRecent(now) && Long.valueOf(alert.endsAt()).equals(ends.get(key));
            boolean isLeft = alert.isOfRule()
                    ? !sources.contains(alert.rule())
                            && !alert.rule().equals(Blindness.SOURCE)
                            && !awaited.contains(alert.labels().get("alertname"))
                    : alert.endsAt() <= now && !awaitsSender;
            if (isLeft && alert.state() == State.PENDING) {
                board.withdraw(alert);
            } else if (isLeft && alert.firing()) {
                board.note(alert.with(State.RESOLVED, alert.firedAt(), 0, alert.isOfRule() ? now : alert.endsAt()));
            }
        });
        long keptMillis = ports.memory.isFull() ? 0 : TimeUnit.DAYS.toMillis(5);
        for (Silence silence : List.copyOf(board.silences.values())) {
            if (now - silence.end() > keptMillis) {
                board.forgetSilence(silence.id());
            }
        }
    }
}
