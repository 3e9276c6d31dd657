package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.QuerySource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates one version of a group of rules, on one worker at a time. */
final class GroupRun {
    private static final Logger LOG = LoggerFactory.getLogger(GroupRun.class);

    /** A rule may take the interval of its group, within these bounds. */
    private static final long TIMEOUT_MILLIS_MIN = 10_000;

    private static final long TIMEOUT_MILLIS_MAX = 120_000;

    /** A rule is overdue after this many intervals without a result, but not before the time below. */
    private static final int OVERDUE_INTERVALS = 4;

    private static final long OVERDUE_MILLIS_MIN = 30_000;

    /** From this interval on, a group keeps its times across edits, restarts and failovers. */
    private static final long RARE_MILLIS = 300_000;

    final TenantRules owner;
    final RuleGroup group;
    final RuleChains chains;
    final Map<Rule, Health> health = new ConcurrentHashMap<>();

    /** The series of each rule's last evaluation. */
    final Map<Rule, Set<Labels>> written = new ConcurrentHashMap<>();

    private final long since;
    private final Map<Rule, Long> confirmedAt = new ConcurrentHashMap<>();

    /**
     * The last evaluation of a rule.
     *
     * @param error empty if there was none
     * @param warning see {@link Evaluation#warning}
     */
    record Health(long atMillis, double seconds, String error, String warning) {}

    GroupRun(TenantRules owner, RuleGroup group, long since) {
        this.since = since;
        this.owner = owner;
        this.group = group;
        this.chains = new RuleChains(group);
    }

    boolean isCurrent() {
        return owner.run(group).equals(Optional.of(this));
    }

    /** Stores the samples of a rule, and ends the series that it no longer yields. */
    void write(Rule rule, long time, Map<Labels, Series> samples) {
        // Series that the store refuses are not remembered, so its limits bound the memory here too.
        Set<Labels> before = Objects.requireNonNullElse(written.put(rule, Set.of()), Set.of());
        owner.write(time, samples, before);
        written.put(rule, Set.copyOf(samples.keySet()));
        if (owner.ports.samples().of(owner.ports.tenant()) instanceof QuerySource outside && outside.hasOwnDialect()) {
            chains.note(rule, time, samples, before);
        }
    }

    /** Whether the rule has been evaluated, be it without a result. */
    boolean hasRun(Rule rule) {
        return health.containsKey(rule);
    }

    boolean hasResult(Rule rule) {
        return written.containsKey(rule);
    }

    /** Notes that the result of a rule has taken effect. */
    void confirm(Rule rule, long now) {
        confirmedAt.put(rule, now);
    }

    boolean isConfirmed(Rule rule) {
        return confirmedAt.containsKey(rule);
    }

    boolean isOverdue(Rule rule, long now) {
        long age = now - confirmedAt.getOrDefault(rule, since);
        return age > OVERDUE_MILLIS_MIN && age / OVERDUE_INTERVALS > group.intervalMillis();
    }

    /** The reason why a rule has no recent result. */
    String obstacle(Rule rule) {
        Health last = health.get(rule);
        return last == null || last.error().isEmpty() ? "it waits for other rules or for samples" : last.error();
    }

    /**
     * Evaluates the rules in their order.
     *
     * @return the time of the evaluation, from which the next interval counts
     */
    long evaluate(long due) {
        long recordedAt = health.isEmpty() ? lastRecorded(due).orElse(due) : due;
        TenantRules.Ports ports = owner.ports;
        long timeout = Math.min(TIMEOUT_MILLIS_MAX, Math.max(TIMEOUT_MILLIS_MIN, group.intervalMillis()));
        for (Rule rule : group.rules()) {
            // An alert is about the present, unless it needs the samples that its group has recorded earlier.
            long now = recordedAt != due && (rule.recording() || chains.readsRecorded(rule)) ? recordedAt : due;
            long start = System.nanoTime();
            BooleanSupplier isLate = () -> !isCurrent() || System.nanoTime() - start > timeout * 1_000_000;
            String error;
            String warning = "";
            try {
                Evaluation evaluation = new Evaluation(
                        this, rule, now, () -> ports.samples().queries().ofRule(ports.tenant(), isLate));
                error = evaluation.run();
                warning = evaluation.warning();
            } catch (QueryException trouble) {
                error = trouble.getMessage();
            } catch (RuntimeException trouble) {
                LOG.warn("a rule of the group {} could not be evaluated", group.key(), trouble);
                error = "the node failed to evaluate the rule: its log says why";
            }
            if (!isCurrent()) {
                break;
            }
            health.put(rule, new Health(now, (System.nanoTime() - start) / 1e9, error, warning));
            ports.meters().failedEvaluations.add(error.isEmpty() ? 0 : 1);
            ports.meters().evaluations.increment();
        }
        return recordedAt;
    }

    /**
     * The time at which a rare group has recorded within its last interval. It repeats that evaluation, since a
     * further sample would count twice in {@code sum_over_time}.
     */
    private Optional<Long> lastRecorded(long now) {
        if (group.intervalMillis() < RARE_MILLIS) {
            return Optional.empty();
        }
        Samples samples = owner.ports.samples();
        int tenant = owner.ports.tenant();
        long to = now - group.offsetMillis();
        long from = to - group.intervalMillis() + 1;
        try (SampleBudget budget = samples.queries().ofRule(tenant, () -> !isCurrent())) {
            return budget.run(() -> group.rules().stream()
                    .filter(Rule::recording)
                    .map(rule -> group.recordedAs(rule, Labels.EMPTY))
                    .flatMap(labels -> EvaluationGap.lastSamples(samples.of(tenant), labels, from, to, budget).stream())
                    .map(last -> last.time(0) + group.offsetMillis())
                    .max(Long::compare));
        } catch (QueryException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }
}
