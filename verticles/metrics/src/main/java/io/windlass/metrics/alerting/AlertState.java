package io.windlass.metrics.alerting;

import io.windlass.kernel.ports.memory.Growth;
import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.notify.Receivers;
import io.windlass.metrics.alerting.routing.AlertmanagerConfig;
import io.windlass.metrics.alerting.routing.FlatForms;
import io.windlass.metrics.alerting.routing.InhibitRule;
import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.alerting.rules.RuleFile;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Globals;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Secrets;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.scrape.job.PrometheusConfig;
import io.windlass.metrics.scrape.job.Relabeling;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parsed alerting state of a tenant, and the changes of the current round. Not thread-safe. */
final class AlertState {

    /** The alerts of a tenant, see {@link NameCounts}. */
    static final int ALERTS_MAX = 25_000;

    private static final Logger LOG = LoggerFactory.getLogger(AlertState.class);

    final Map<String, RuleGroup> rules = new TreeMap<>();
    final Map<String, Receiver> receivers;
    final Optional<AlertmanagerConfig> config;

    /** The flat routes, then the root of the tree. */
    final List<RouteNode> routes = new ArrayList<>();

    final List<InhibitRule> inhibitions = new ArrayList<>();
    final Map<String, Silence> silences;
    final Map<String, Alert> alerts;

    /** The rules without a recent result, whose alerts are not repeated. Each round finds them anew. */
    final Set<String> unconfirmed = new HashSet<>();

    /** Whether this node sends the notifications of the round without a majority. */
    boolean isAlone;

    /** The texts of jobs that scrape targets. */
    final Map<String, String> scrapes;

    final Globals globals;
    final Relabeling relabeling;

    private final Map<String, Change> changes = new LinkedHashMap<>();

    /** The alerts by name; null until a new one needs it. */
    private NameCounts names;

    private final Snapshot snapshot;

    AlertState(Snapshot snapshot) {
        this.snapshot = snapshot;
        this.scrapes = ScrapeNotes.all(snapshot);
        Map<String, String> prometheus = Map.of("", scrapes.getOrDefault(ScrapeNotes.FILE, "{}"));
        this.globals = read(snapshot, prometheus, Kind.SCRAPE, (name, file) -> ScrapeNotes.globals(scrapes))
                .getOrDefault("", Globals.NONE);
        this.relabeling = read(
                        snapshot,
                        prometheus,
                        Kind.SCRAPE_CONFIG,
                        (name, file) -> PrometheusConfig.alertRelabeling(Section.of(Json.tree(file)), bytes -> {}))
                .getOrDefault("", Relabeling.NONE);
        read(
                        snapshot,
                        StoredRules.groups(snapshot.of(Kind.RULES)),
                        Kind.RULES,
                        (name, text) -> RuleFile.stored(file(name), text))
                .values()
                .forEach(group -> rules.put(group.key(), group.timed(globals)));
        this.config = config(snapshot);
        this.receivers = receivers(snapshot);
        routes.addAll(read(snapshot, Kind.ROUTE, FlatForms::route).values());
        inhibitions.addAll(read(snapshot, Kind.INHIBITION, (name, text) -> FlatForms.inhibition(text))
                .values());
        config.ifPresent(file -> {
            receivers.putAll(file.receivers());
            routes.add(file.root());
            inhibitions.addAll(file.inhibitions());
        });
        this.silences = read(snapshot, Kind.SILENCE, (name, text) -> Json.read(text, Silence.class));
        this.alerts = read(snapshot, Kind.ALERT, (name, text) -> Json.read(text, Alert.class));
    }

    static String file(String name) {
        return name.substring(0, Math.max(0, name.indexOf('/')));
    }

    /**
     * The entries of a kind; one that cannot be read is left out. It comes from a newer version, or
     * from somebody who writes entries by hand.
     */
    static <T> Map<String, T> read(Snapshot snapshot, Kind kind, BiFunction<String, String, T> reader) {
        return read(snapshot, snapshot.of(kind), kind, reader);
    }

    private static <T> Map<String, T> read(
            Snapshot snapshot, Map<String, String> texts, Kind kind, BiFunction<String, String, T> reader) {
        return snapshot.parsed()
                .all(kind.name(), texts, (name, text) -> parse(kind, name, () -> reader.apply(name, text)));
    }

    static <T> Optional<T> parse(Kind kind, String name, Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (RuntimeException malformed) {
            // A group begins anew. The text of an exception may quote a secret.
            if (kind != Kind.GROUP) {
                LOG.warn("{} {} cannot be read and is left out: put it again", kind.word(), name);
            }
            return Optional.empty();
        }
    }

    static Receivers reader(Snapshot snapshot) {
        return new Receivers(ReceiversApi.templateFiles(snapshot.of(Kind.TEMPLATE)));
    }

    /** Reads entries that depend on the templates, again whenever either changes. */
    private static <T> Optional<T> withTemplates(Snapshot snapshot, Kind kind, Supplier<T> reader) {
        Map<String, Object> source = Map.of(kind.word(), List.of(snapshot.of(kind), snapshot.of(Kind.TEMPLATE)));
        return snapshot
                .parsed()
                .all(kind.name(), source, (name, texts) -> parse(kind, "file", reader))
                .values()
                .stream()
                .findAny();
    }

    private static Map<String, Receiver> receivers(Snapshot snapshot) {
        Supplier<Map<String, Receiver>> all = () -> {
            Receivers reader = reader(snapshot);
            Map<String, Receiver> read = new TreeMap<>();
            snapshot.of(Kind.RECEIVER)
                    .forEach((name, text) ->
                            parse(Kind.RECEIVER, name, () -> reader.parse(text)).ifPresent(one -> read.put(name, one)));
            return read;
        };
        return new TreeMap<>(withTemplates(snapshot, Kind.RECEIVER, all).orElse(Map.of()));
    }

    private static Optional<AlertmanagerConfig> config(Snapshot snapshot) {
        return ConfigFiles.text(snapshot.of(Kind.CONFIG), AlertmanagerConfig.FILE)
                .flatMap(text -> withTemplates(
                        snapshot,
                        Kind.CONFIG,
                        () -> AlertmanagerConfig.read(Section.of(Json.tree(text)), reader(snapshot))));
    }

    /** Whether the tenant has an {@code alertmanager.yml} that cannot be read, or a receiver without its key. */
    boolean isConfigBroken() {
        return (config.isEmpty()
                        && ConfigFiles.text(snapshot.of(Kind.CONFIG), AlertmanagerConfig.FILE)
                                .isPresent())
                || snapshot.of(Kind.RECEIVER).values().stream().anyMatch(Secrets::isLocked);
    }

    long resolveMillis() {
        return config.map(AlertmanagerConfig::resolveMillis).orElse(AlertmanagerConfig.RESOLVE_MILLIS);
    }

    Map<String, String> externalLabels() {
        return globals.externalLabels();
    }

    /** The entries without the uncommitted changes. */
    Snapshot snapshot() {
        return snapshot;
    }

    /** Whether this board shows exactly these entries. */
    boolean isAt(Snapshot entries) {
        return changes.isEmpty() && snapshot.texts().equals(entries.texts());
    }

    /** Takes the values and annotations that {@code before} has only in memory. */
    void keepEvaluations(AlertState before) {
        unconfirmed.addAll(before.unconfirmed);
        alerts.replaceAll((key, logged) -> {
            Alert known = before.alerts.get(key);
            boolean isSame = known != null
                    && logged.isOfRule()
                    && known.seen(logged.value(), logged.annotations()).equals(logged);
            return isSame ? known : logged;
        });
    }

    List<Change> changes() {
        return new ArrayList<>(changes.values());
    }

    /** Takes the room that {@code alert} needs beyond its present version, or returns the reason why there is none. */
    Optional<String> admit(Alert alert, AlertMemory memory) {
        Alert before = alerts.get(alert.key());
        if (before != null) {
            long added = AlertMemory.bytes(alert) - AlertMemory.bytes(before);
            return added <= 0 ? Optional.empty() : memory.take(alert.name(), added, Growth.CHANGE);
        }
        if (names == null) {
            names = new NameCounts("alerts", ALERTS_MAX);
            alerts.values().forEach(known -> names.add(known.name(), 1));
        }
        return names.admit(alert.name(), AlertMemory.bytes(alert), memory);
    }

    /** Keeps an alert and notes it on the log. */
    void note(Alert alert) {
        alerts.put(alert.key(), alert);
        change(Kind.ALERT, alert.key(), Json.write(alert));
    }

    void forget(Alert alert) {
        alerts.remove(alert.key());
        change(Kind.ALERT, alert.key(), "");
    }

    /** Drops a pending alert, or makes it the resolved one that it was before. */
    void withdraw(Alert pending) {
        if (pending.firedAt() == 0) {
            forget(pending);
        } else {
            note(pending.with(Alert.State.RESOLVED, pending.firedAt(), 0, pending.endsAt()));
        }
    }

    void forgetSilence(String id) {
        silences.remove(id);
        change(Kind.SILENCE, id, "");
    }

    void change(Kind kind, String name, String text) {
        String key = kind + "/" + name;
        changes.remove(key);
        // Half of a surrogate pair becomes a question mark; the log would refuse the whole command.
        String whole = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        changes.put(key, new Change(kind, name, whole));
    }
}
