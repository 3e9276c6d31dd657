package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.Map;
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

    final TenantRules owner;
    final RuleGroup group;
    final Map<Rule, Health> health = new ConcurrentHashMap<>();

    /** The series of each rule's last evaluation. */
    final Map<Rule, Set<Labels>> written = new ConcurrentHashMap<>();

    /**
     * The last evaluation of a rule.
     *
     * @param error empty if there was none
     */
    record Health(long atMillis, double seconds, String error) {}

    GroupRun(TenantRules owner, RuleGroup group) {
        this.owner = owner;
        this.group = group;
    }

    boolean isCurrent() {
        return owner.run(group).equals(Optional.of(this));
    }

    /** Evaluates the rules in their order. */
    void evaluate(long now) {
        TenantRules.Ports ports = owner.ports;
        long timeout = Math.min(TIMEOUT_MILLIS_MAX, Math.max(TIMEOUT_MILLIS_MIN, group.intervalMillis()));
        for (Rule rule : group.rules()) {
            long start = System.nanoTime();
            BooleanSupplier isLate = () -> !isCurrent() || System.nanoTime() - start > timeout * 1_000_000;
            String error;
            try {
                error = new Evaluation(
                                this, rule, now, () -> ports.samples().queries().ofRule(ports.tenant(), isLate))
                        .run();
            } catch (QueryException trouble) {
                error = trouble.getMessage();
            } catch (RuntimeException trouble) {
                LOG.warn("a rule of the group {} could not be evaluated", group.key(), trouble);
                error = "the node failed to evaluate the rule: its log says why";
            }
            if (!isCurrent()) {
                return;
            }
            health.put(rule, new Health(now, (System.nanoTime() - start) / 1e9, error));
            ports.meters().failedEvaluations.add(error.isEmpty() ? 0 : 1);
            ports.meters().evaluations.increment();
        }
    }
}
