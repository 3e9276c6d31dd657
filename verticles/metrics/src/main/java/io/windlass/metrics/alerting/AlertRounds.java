package io.windlass.metrics.alerting;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.effect.RoundCall;
import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the rounds of the leader: evaluates rules, commits the changes, and sends messages. */
public final class AlertRounds {

    private static final Logger LOG = LoggerFactory.getLogger(AlertRounds.class);
    private static final long PAUSE_MILLIS = 1_000;
    private static final long RULE_NANOS_MAX = 10_000_000_000L;

    /** A longer pause between two rounds means that another node has led, or none. */
    private static final long ABSENCE_MILLIS = 10_000;

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final Entries entries;
    private final Samples samples;
    private final NotificationSender courier;
    private final Deliveries deliveries;
    private final Outside outside;

    private final Map<Integer, StaleMarkers> markers = new ConcurrentHashMap<>();
    private final Map<Integer, AlertState> boards = new ConcurrentHashMap<>();
    private final Map<Integer, Map<String, Health>> health = new ConcurrentHashMap<>();
    private final Set<Future<Boolean>> running = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Long> lookedAt = new ConcurrentHashMap<>();
    private final Map<Integer, TakeOver> takeOvers = new ConcurrentHashMap<>();
    private final AlertMeters meters = new AlertMeters();
    private volatile boolean isStopped;

    /**
     * The last evaluation of a rule.
     *
     * @param error empty if there was none
     */
    record Health(long atMillis, double seconds, String error) {}

    /**
     * Rounds over these samples.
     *
     * @param outside sends notifications
     */
    public AlertRounds(Vertx vertx, Entries entries, Outside outside, Samples samples, NotifierSettings ways) {
        this.vertx = vertx;
        this.workers = vertx.createSharedWorkerExecutor("alerts", 2, 10 * 60, TimeUnit.SECONDS);
        this.entries = entries;
        this.samples = samples;
        this.outside = outside;
        this.courier = new NotificationSender(outside, ways);
        this.deliveries = new Deliveries(vertx, entries, courier);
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

    Outside outside() {
        return outside;
    }

    public NotificationMeters notificationMeters() {
        return deliveries.meters();
    }

    NotificationSender courier() {
        return courier;
    }

    /** The last evaluations of a tenant's rules on this node, by the key of the group and place. */
    Map<String, Health> health(int tenant) {
        return health.computeIfAbsent(tenant, first -> new ConcurrentHashMap<>());
    }

    /** Does a round and answers after a pause, whatever happens; none is begun after a stop. */
    public void run(RoundCall call, Consumer<CallResult> onResult) {
        if (isStopped) {
            return;
        }
        work(() -> look(call.tenant()))
                .onFailure(trouble -> failed(call.tenant(), trouble))
                .onComplete(done ->
                        vertx.setTimer(PAUSE_MILLIS, timer -> onResult.accept(CallResult.of(200, JsonMembers.NONE))));
    }

    private Future<Boolean> work(Runnable task) {
        Future<Boolean> done = workers.executeBlocking(
                () -> {
                    task.run();
                    return true;
                },
                false);
        running.add(done);
        return done.onComplete(end -> running.remove(done));
    }

    /** Starts no further round, and waits for the running ones and their deliveries. */
    public Future<Void> stop() {
        isStopped = true;
        return Future.join(List.copyOf(running))
                .transform(end -> deliveries.drain())
                .transform(end -> workers.close());
    }

    private void failed(int tenant, Throwable trouble) {
        boards.remove(tenant);
        meters.failedRounds.increment();
        LOG.warn("the alerts of tenant {} could not be evaluated: {}", tenant, trouble.toString());
    }

    private void look(int tenant) {
        long now = System.currentTimeMillis();
        AlertState board = board(tenant);
        if (now - lookedAt.getOrDefault(tenant, 0L) > ABSENCE_MILLIS) {
            takeOvers.put(tenant, TakeOver.of(board, now));
        }
        TakeOver takeOver = takeOvers.get(tenant);
        samples.scrape(tenant, board.scrapes);
        if (samples.isWhole() || !takeOver.isRecent(now)) {
            board.rules.values().forEach(group -> evaluate(tenant, board, group, now));
        }
        markers(tenant).retain(sources(board), now);
        settle(board, takeOver, now);

        if (RoundCommit.log(entries, tenant, board)) {
            entries.load(tenant);
            if (!entries.update(tenant, own -> deliveries.send(tenant, own, now)) || board.isConfigBroken()) {
                meters.failedRounds.increment();
            }
            entries.flush(tenant);
        } else {
            boards.remove(tenant);
            // The next round repeats the evaluations that were lost.
            health.remove(tenant);
        }
        lookedAt.put(tenant, System.currentTimeMillis());
    }

    /** The address of the node in links; may be empty. */
    String externalUrl() {
        return courier.settings().externalUrl();
    }

    private StaleMarkers markers(int tenant) {
        return markers.computeIfAbsent(tenant, first -> new StaleMarkers(samples.sink(tenant)));
    }

    private static Set<String> sources(AlertState board) {
        return board.rules.values().stream()
                .flatMap(group -> group.rules().stream().map(rule -> Evaluation.source(group, rule)))
                .collect(Collectors.toSet());
    }

    /** The tenant's board, reloaded if the log has changed. */
    private AlertState board(int tenant) {
        AlertState known = boards.get(tenant);
        Entries.Snapshot newest = entries.load(tenant);
        if (known != null && known.isAt(newest.version())) {
            return known;
        }
        AlertState read = new AlertState(newest);
        if (known != null) {
            read.keepEvaluations(known);
        }
        boards.put(tenant, read);
        return read;
    }

    private void evaluate(int tenant, AlertState board, RuleGroup group, long now) {
        long turn = now / group.intervalMillis();
        Map<String, Health> own = health(tenant);
        for (int i = 0; i < group.rules().size(); i++) {
            String key = group.key() + "/" + i;
            Health last = own.get(key);
            if (last != null && last.atMillis() / group.intervalMillis() == turn) {
                continue;
            }
            long start = System.nanoTime();
            String error = "";
            try {
                new Evaluation(
                                samples.of(tenant),
                                markers(tenant)
                                        .sink(Evaluation.source(
                                                group, group.rules().get(i))),
                                board,
                                now,
                                () -> samples.queries()
                                        .ofRule(tenant, () -> System.nanoTime() - start > RULE_NANOS_MAX),
                                takeOvers.get(tenant),
                                externalUrl())
                        .run(group, group.rules().get(i));
            } catch (QueryException trouble) {
                error = trouble.getMessage();
            } catch (RuntimeException trouble) {
                LOG.warn("a rule of the group {} could not be evaluated", group.key(), trouble);
                error = "the node failed to evaluate the rule: its log says why";
            }
            meters.evaluations.increment();
            meters.failedEvaluations.add(error.isEmpty() ? 0 : 1);
            own.put(key, new Health(now, (System.nanoTime() - start) / 1e9, error));
        }
    }

    /** Resolves alerts whose rule was removed or whose sender stopped; drops old silences. */
    static void settle(AlertState board, TakeOver takeOver, long now) {
        Set<String> sources = sources(board);
        for (String key : List.copyOf(board.alerts.keySet())) {
            Alert alert = board.alerts.get(key);
            boolean isLeft = alert.isOfRule()
                    ? !sources.contains(alert.rule())
                    : alert.endsAt() <= now && !takeOver.awaitsSender(key, alert, now);
            if (isLeft && alert.state() == State.PENDING) {
                board.withdraw(alert);
            } else if (isLeft && alert.firing()) {
                long end = alert.isOfRule() ? now : alert.endsAt();
                board.note(alert.with(State.RESOLVED, alert.firedAt(), 0, end));
            }
        }
        for (Silence silence : List.copyOf(board.silences.values())) {
            if (now - silence.end() > TimeUnit.DAYS.toMillis(5)) {
                board.forgetSilence(silence.id());
            }
        }
    }
}
