package io.windlass.metrics.alerting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs alerting while this node acts, see {@link Duty}. Each group of rules has its own timer. Each
 * tenant has a round every second, which sends notifications and waits neither for rules nor for the log.
 */
public final class AlertRounds {

    private static final Logger LOG = LoggerFactory.getLogger(AlertRounds.class);
    private static final long ROUND_MILLIS = 1_000;
    private static final int GROUPS_AT_ONCE = 8;

    private final Vertx vertx;
    private final WorkerExecutor roundWorkers;
    private final WorkerExecutor logWorkers;
    private final WorkerExecutor ruleWorkers;

    /** Runs the groups whose last evaluation took longer than a round, so that they cannot crowd out the others. */
    private final WorkerExecutor slowWorkers;

    private final Entries entries;
    private final Samples samples;
    private final NotificationSender courier;
    private final Deliveries deliveries;

    private final Map<Integer, TenantRules> tenants = new ConcurrentHashMap<>();
    private final Map<Object, Future<Void>> running = new ConcurrentHashMap<>();
    private final AlertMeters meters = new AlertMeters();
    private volatile long tickedAt;
    private volatile boolean wasAlone;
    private volatile boolean isStopped;

    /**
     * Rounds over these samples.
     *
     * @param outside sends notifications
     */
    public AlertRounds(Vertx vertx, Entries entries, Outside outside, Samples samples, NotifierSettings ways) {
        this.vertx = vertx;
        this.roundWorkers = workers("alerts", 2);
        this.logWorkers = workers("alerts-log", 2);
        this.ruleWorkers = workers("rules", GROUPS_AT_ONCE);
        this.slowWorkers = workers("rules-slow", GROUPS_AT_ONCE);
        this.entries = entries;
        this.samples = samples;

        this.courier = new NotificationSender(outside, ways);
        this.deliveries = new Deliveries(vertx, entries, courier);
    }

    private WorkerExecutor workers(String name, int threads) {
        return vertx.createSharedWorkerExecutor(name, threads, 1, TimeUnit.HOURS);
    }

    public Entries entries() {
        return entries;
    }

    public AlertMeters meters() {
        return meters;
    }

    Samples samples() {
        return samples;
    }

    public Pager pager() {
        return deliveries.pager;
    }

    public NotificationMeters notificationMeters() {
        return deliveries.meters();
    }

    NotificationSender courier() {
        return courier;
    }

    /** The address of the node in links; may be empty. */
    String externalUrl() {
        return courier.settings().externalUrl();
    }

    /** The last evaluations of a group's rules on this node. */
    Map<Rule, GroupRun.Health> health(int tenant, RuleGroup group) {
        return Optional.ofNullable(tenants.get(tenant))
                .flatMap(rules -> rules.run(group))
                .map(run -> run.health)
                .orElse(Map.of());
    }

    /** Begins the rounds. */
    public void start() {
        vertx.setPeriodic(ROUND_MILLIS, timer -> tick());
    }

    /** Ends the evaluations, waits for the deliveries, and logs what is left. */
    public Future<Void> stop() {
        isStopped = true;
        resign();
        return Future.join(List.copyOf(running.values()))
                .transform(end -> deliveries.drain())
                .transform(end -> logWorkers.executeBlocking(
                        Executors.callable(() -> entries.knownTenants().forEach(entries::flush))))
                .timeout(Duty.PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .transform(end ->
                        Future.join(roundWorkers.close(), logWorkers.close(), ruleWorkers.close(), slowWorkers.close()))
                .mapEmpty();
    }

    private void resign() {
        tenants.keySet()
                .forEach(tenant -> Optional.ofNullable(tenants.remove(tenant)).ifPresent(TenantRules::end));
    }

    private void tick() {
        long now = samples.nowMillis();
        boolean isActing = entries.duty().isActing();
        boolean isAlone = entries.duty().isAlone();
        // A process that was frozen or alone, or whose clock has jumped, begins anew as after a restart.
        if (!isActing || (wasAlone && !isAlone) || Math.abs(now - tickedAt) > Duty.PATIENCE_MILLIS) {
            resign();
        }
        tickedAt = now;
        wasAlone = isAlone;
        List<Integer> known = entries.knownTenants();
        if (isActing) {
            work(
                    logWorkers,
                    "tenants",
                    () -> entries.tenants().stream()
                            .filter(one -> !known.contains(one))
                            .forEach(this::exchange));
        }
        for (int tenant : known) {
            if (!work(logWorkers, "log " + tenant, () -> exchange(tenant))) {
                round(tenant);
            }
        }
    }

    /** Starts a task, unless the last one of this name is still running. */
    private boolean work(WorkerExecutor workers, Object name, Runnable task) {
        Promise<Void> done = Promise.promise();
        if (isStopped || running.putIfAbsent(name, done.future()) != null) {
            return false;
        }
        workers.executeBlocking(Executors.callable(task), false).onComplete(end -> {
            running.remove(name);
            done.complete();
            if (end.failed() && !isStopped && !tenants.isEmpty()) {
                meters.failedRounds.increment();
                LOG.warn(
                        "alerting has failed ({}), and tries again: {}",
                        name,
                        end.cause().toString());
            }
        });
        return true;
    }

    /** Reads the log, starts a round, and logs the changes. A node that no longer acts hands its changes over. */
    private void exchange(int tenant) {
        try {
            if (entries.duty().isActing()) {
                load(tenant);
            }
        } finally {
            round(tenant);
        }
        entries.flush(tenant);
    }

    /** Reads the entries of a tenant, and begins its rules unless they run. */
    private void load(int tenant) {
        entries.load(tenant);
        tenants.computeIfAbsent(tenant, this::begin);
    }

    private TenantRules begin(int tenant) {
        return new TenantRules(
                new TenantRules.Ports(
                        tenant, samples, work -> update(tenant, work), entries.memory(tenant), meters, externalUrl()),
                samples.nowMillis());
    }

    private void update(int tenant, Consumer<AlertState> work) {
        entries.update(tenant, board -> {
            work.accept(board);
            return board;
        });
    }

    private void round(int tenant) {
        TenantRules rules = tenants.get(tenant);
        if (rules != null) {
            work(roundWorkers, "round " + tenant, () -> round(tenant, rules));
        } else if (entries.duty().isAlone()) {
            // The workers of the log may still wait for the lost majority.
            work(roundWorkers, "round " + tenant, () -> load(tenant));
        }
    }

    private void round(int tenant, TenantRules rules) {
        boolean isAlone = entries.duty().isAlone();
        update(tenant, board -> {
            long now = samples.nowMillis();
            if (isAlone) {
                rules.gap.leaveOpen();
            }
            if (samples.isWhole() || isAlone || !rules.gap.isRecent(now)) {
                rules.follow(board, now).forEach(run -> evaluate(run, now, ruleWorkers));
            }
            rules.settle(board, now);
            if (!deliveries.send(tenant, board, now) || board.isConfigBroken()) {
                meters.failedRounds.increment();
            }
        });
        work(ruleWorkers, "marks " + tenant, () -> rules.mark(samples.nowMillis()));
    }

    /** Evaluates a group at {@code due} and at each interval after it. It skips the times that it has missed. */
    private void evaluate(GroupRun run, long due, WorkerExecutor workers) {
        if (!run.isCurrent()) {
            return;
        }
        long left = due - samples.nowMillis();
        if (left > 0) {
            // Short steps, so that no timer keeps a replaced group in memory.
            vertx.setTimer(Math.min(left, Duty.PATIENCE_MILLIS), timer -> evaluate(run, due, workers));
            return;
        }
        long interval = run.group.intervalMillis();
        work(workers, List.of(run, due), () -> {
            long start = samples.nowMillis();
            long at = due + Math.max(0, start - due) / interval * interval;
            try {
                if (start - tickedAt <= Duty.PATIENCE_MILLIS) {
                    at = run.evaluate(at);
                }
            } finally {
                long end = samples.nowMillis();
                WorkerExecutor next = end - start > ROUND_MILLIS ? slowWorkers : ruleWorkers;
                evaluate(run, at + interval, next);
            }
        });
    }
}
