package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.alerting.routing.AlertmanagerConfig;
import io.windlass.metrics.alerting.rules.RuleFile;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.QuerySource;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Alerts over metrics whose values a test sets, looked at every second without a node. */
final class Watched {

    static final String URL = "http://node:8080";

    /** 08:00 UTC. */
    private static final long START = 1_800_000_000_000L;

    private final Map<Kind, Map<String, String>> entries = new EnumMap<>(Kind.class);
    private final Map<Labels, Double> values = new TreeMap<>();
    final List<Notification> messages = new ArrayList<>();
    final List<Announcement> events = new ArrayList<>();

    private final List<Post> posts = new ArrayList<>();
    private final Announcements announcements = new Announcements(
            0,
            (call, onResult) -> {
                events.add((Announcement) call);
                onResult.accept(CallResult.of(200, JsonMembers.NONE));
            },
            new NotificationMeters());
    private final AlertMemory memory;
    private AlertState board;
    private final List<GroupRun> runs = new ArrayList<>();
    private final Map<Labels, TreeMap<Long, Series>> stored = new TreeMap<>();
    private TenantRules tenant;
    final Map<String, String> unscraped = new TreeMap<>();
    boolean isAlone;
    boolean isStoreOutside;
    boolean isStoreDown;
    boolean isStoreFull;
    boolean isDiskFull;
    private long now = START;

    /** The body of a webhook, and the second since the start at which it was logged. */
    record Post(long second, JsonNode body) {}

    private record Remote(SampleSource samples) implements QuerySource {
        @Override
        public boolean hasOwnDialect() {
            return false;
        }

        @Override
        public void read(List<Matcher> matchers, long from, long to, SampleBudget budget, Consumer<Series> reader) {
            samples.read(matchers, from, to, budget, reader);
        }

        @Override
        public QueryResult instant(String query, long atMillis, SampleBudget budget) {
            return new Engine(samples).instant(query, atMillis, budget);
        }

        @Override
        public QueryResult range(String query, long from, long to, long step, SampleBudget budget) {
            return new Engine(samples).range(query, from, to, step, budget);
        }
    }

    /** The values of each second without an outage, and the samples of rules. */
    final class Store implements Samples {
        @Override
        public long nowMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public SampleSource of(int number) {
            if (isStoreDown) {
                throw QueryException.timeout("the store fails");
            }
            return isStoreOutside ? new Remote(own()) : own();
        }

        private SampleSource own() {
            return (matchers, from, to, budget, reader) -> stored.forEach((labels, all) -> {
                if (Matchers.match(matchers, labels)) {
                    Map<Long, Series> some = all.subMap(from, true, to, true);
                    reader.accept(new Series(
                            labels,
                            some.keySet().stream().mapToLong(time -> time).toArray(),
                            some.values().stream()
                                    .mapToDouble(one -> one.value(0))
                                    .toArray()));
                }
            });
        }

        @Override
        public Map<String, String> unscraped(int number) {
            return unscraped;
        }

        @Override
        public QueryRoom queries() {
            return new QueryRoom(new MemoryPool("queries", 1 << 26), 1);
        }

        @Override
        public SampleSink sink(int number) {
            if (isDiskFull) {
                throw QueryException.unavailable("the disk is full");
            }
            if (isStoreFull) {
                throw QueryException.execution("there are too many series");
            }
            return (time, samples) -> samples.forEach((labels, sample) -> store(labels, time, sample));
        }
    }

    Watched() {
        this(PartMemory.alone("alerts", 64 << 20));
    }

    Watched(PartMemory part) {
        memory = new AlertMemory(part.of("alerts"), 0);
        outage(0);
    }

    private void store(Labels labels, long time, Series sample) {
        stored.computeIfAbsent(labels, first -> new TreeMap<>()).putIfAbsent(time, sample);
    }

    /** The newest value of a series. */
    double last(String... labels) {
        return stored.get(Labels.of(labels)).lastEntry().getValue().value(0);
    }

    /** The errors of the last evaluations. */
    List<String> errors() {
        return runs.stream()
                .flatMap(run -> run.health.values().stream())
                .map(GroupRun.Health::error)
                .filter(error -> !error.isEmpty())
                .toList();
    }

    void set(double value, String... labels) {
        values.put(Labels.of(labels), value);
    }

    void rules(String yaml) {
        for (RuleGroup group : RuleFile.parse("rules", yaml)) {
            put(Kind.RULES, group.key(), yaml);
        }
    }

    void put(Kind kind, String name, String text) {
        entries.computeIfAbsent(kind, first -> new TreeMap<>()).put(name, text);
        restart();
    }

    /** Replaces the alertmanager.yml; an empty text removes it. */
    void config(String yaml) {
        ConfigFiles.changes(AlertmanagerConfig.FILE, yaml).forEach(this::commit);
        restart();
    }

    /** Ends a series with a stale marker. */
    void unset(String... labels) {
        pause(labels);
        store(Labels.of(labels), now + 1, Series.of(Labels.EMPTY, now, Series.STALE_MARKER));
    }

    /** Drops all samples of a series. */
    void forget(String... labels) {
        pause(labels);
        stored.remove(Labels.of(labels));
    }

    /** Stops the samples of a series. */
    void pause(String... labels) {
        values.remove(Labels.of(labels));
    }

    /** Posts alerts as another program does, and returns the refusals. */
    List<String> post(String json) {
        return PostedAlerts.note(PostedAlerts.list(json), board, memory, now);
    }

    /** Lets time pass without any node, and then one take over. */
    void outage(int seconds) {
        now += seconds * 1_000L;
        restart();
        runs.clear();
        tenant = new TenantRules(
                new TenantRules.Ports(0, new Store(), work -> work.accept(board), memory, new AlertMeters(), URL), now);
    }

    List<Post> webhooks() {
        return posts;
    }

    private Snapshot snapshot() {
        Map<Kind, Map<String, String>> copy = new EnumMap<>(Kind.class);
        entries.forEach((kind, texts) -> copy.put(kind, new TreeMap<>(texts)));
        return new Snapshot(0, copy);
    }

    /** Resumes from the stored state, as another node does when it takes over. */
    void restart() {
        board = new AlertState(snapshot());
    }

    /** Evaluates the new groups at once, as a node does. */
    void begin() {
        tenant.follow(board, now).forEach(run -> run.evaluate(now));
    }

    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            look();
        }
    }

    private void look() {
        values.forEach((labels, value) -> store(labels, now, Series.of(labels, now, value)));
        if (isAlone) {
            tenant.gap.leaveOpen();
        }
        runs.addAll(tenant.follow(board, now));
        runs.removeIf(run -> !run.isCurrent());
        tenant.settle(board, now);
        runs.stream().filter(run -> now % run.group.intervalMillis() == 0).forEach(run -> run.evaluate(now));
        tenant.mark(now);
        send();
        commitChanges();
        memory.count(board, List.of());
    }

    void relay(AlertmanagerClient client) {
        client.run(board, new NotificationLog(board), "", now);
        commitChanges();
    }

    private void commitChanges() {
        board.changes().forEach(this::commit);
        if (!board.changes().isEmpty()) {
            AlertState before = board;
            restart();
            board.keepEvaluations(before);
        }
    }

    private void commit(Change change) {
        Map<String, String> kind = entries.computeIfAbsent(change.kind(), first -> new TreeMap<>());
        if (change.text().isEmpty()) {
            kind.remove(change.name());
            return;
        }
        kind.put(change.name(), change.text());
    }

    /** Sends to receivers that take everything at once. */
    private void send() {
        NotificationLog log = new NotificationLog(board);
        Dispatcher dispatcher = new Dispatcher(board, log, Set.of(), now, URL);
        dispatcher.run(memory);
        for (Destination due : dispatcher.due) {
            for (Notification message : due.integration().notifications(due.news(URL, now))) {
                messages.add(message);
                if (due.integration().way() == Notification.Way.WEBHOOK) {
                    posts.add(new Post((now - START) / 1_000, Json.read(message.body(), JsonNode.class)));
                }
            }
            due.note(log, Sent.DELIVERED, 1, now, now);
        }
        announcements.run(board, log.queued);
        announcements.forgetEnded(board, dispatcher.needed, now);
    }

    /** The states of all alerts, by name. */
    List<String> states() {
        return board.alerts.values().stream()
                .map(alert -> alert.labels().get("alertname") + " " + alert.state())
                .sorted()
                .toList();
    }

    AlertState board() {
        return board;
    }

    long now() {
        return now;
    }

    /** Subjects and addresses of the messages so far. */
    List<String> told() {
        return messages.stream().map(one -> one.to() + ": " + subject(one)).toList();
    }

    private static String subject(Notification message) {
        return message.to().contains("@")
                ? Json.tree(message.body()).path("subject").asText()
                : "";
    }
}
