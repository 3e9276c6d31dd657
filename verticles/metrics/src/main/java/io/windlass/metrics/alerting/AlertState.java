package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.notify.Receivers;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parsed alerting state of a tenant, and the changes of the current round. Not thread-safe. */
final class AlertState {

    /** The log takes this many alerts of a tenant, and as many groups and messages. */
    static final int ENTRIES_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(AlertState.class);

    final Map<String, RuleGroup> rules = new TreeMap<>();
    final Map<String, Receiver> receivers;
    final Map<String, AlertRoute> routes;
    final Map<String, Inhibition> inhibitions;
    final Map<String, Silence> silences;
    final Map<String, Alert> alerts;
    final Map<String, NotifiedGroup> notices;
    final Map<String, Notification> messages;

    /** The texts of jobs that scrape targets. */
    final Map<String, String> scrapes;

    /** The texts of the files of notification templates. */
    final Map<String, String> templates;

    private final Map<String, Change> changes = new LinkedHashMap<>();

    /** Removed entries make room only once their removal is committed. */
    private int removed;

    private long version;

    AlertState(Snapshot snapshot) {
        this.version = snapshot.version();
        this.templates = snapshot.of(Kind.TEMPLATE);
        read(
                        StoredRules.groups(snapshot.of(Kind.RULES)),
                        Kind.RULES,
                        (name, text) -> RuleFile.stored(file(name), text))
                .values()
                .forEach(group -> rules.put(group.key(), group));
        Receivers reader = new Receivers(snapshot.of(Kind.TEMPLATE));
        this.receivers = read(snapshot, Kind.RECEIVER, (name, text) -> reader.parse(text));
        this.routes = read(snapshot, Kind.ROUTE, (name, text) -> AlertRoute.parse(text));
        this.inhibitions = read(snapshot, Kind.INHIBITION, (name, text) -> Inhibition.parse(text));
        this.silences =
                read(snapshot, Kind.SILENCE, (name, text) -> Json.read(text, Silence.class));
        this.alerts = read(snapshot, Kind.ALERT, (name, text) -> Json.read(text, Alert.class));
        this.notices =
                read(snapshot, Kind.GROUP, (name, text) -> Json.read(text, NotifiedGroup.class));
        this.messages =
                read(snapshot, Kind.MESSAGE, (name, text) -> Json.read(text, Notification.class));
        this.scrapes = snapshot.of(Kind.SCRAPE);
    }

    static String file(String name) {
        return name.substring(0, Math.max(0, name.indexOf('/')));
    }

    /**
     * The entries of a kind; one that cannot be read is left out. It comes from a newer version, or
     * from somebody who writes entries by hand.
     */
    private static <T> Map<String, T> read(
            Snapshot snapshot, Kind kind, BiFunction<String, String, T> reader) {
        return read(snapshot.of(kind), kind, reader);
    }

    private static <T> Map<String, T> read(
            Map<String, String> texts, Kind kind, BiFunction<String, String, T> reader) {
        Map<String, T> all = new TreeMap<>();
        texts.forEach(
                (name, text) -> {
                    try {
                        all.put(name, reader.apply(name, text));
                    } catch (RuntimeException malformed) {
                        LOG.debug(
                                "{} {} cannot be read: {}",
                                kind.word(),
                                name,
                                malformed.toString());
                    }
                });
        return all;
    }

    long version() {
        return version;
    }

    /** Marks the changes as committed at version {@code newest}. */
    void committed(long newest) {
        version = newest;
        changes.clear();
        removed = 0;
    }

    List<Change> changes() {
        return new ArrayList<>(changes.values());
    }

    /** The number of further alerts that the log takes. */
    int alertRoom() {
        return Math.max(0, ENTRIES_MAX - alerts.size() - removed);
    }

    /** Whether the log takes a group with its messages. A refusal would fail the whole round. */
    boolean hasRoom(NotifiedGroup notice, List<Notification> fresh) {
        return fits(notice)
                && messages.size() + fresh.size() <= ENTRIES_MAX
                && (notices.containsKey(notice.key()) || notices.size() + removed < ENTRIES_MAX);
    }

    static boolean fits(Object entry) {
        // The count of attempts in a message gains digits.
        return Json.write(entry).length() <= Entry.TEXT_CHARS_MAX - 10;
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

    void note(NotifiedGroup notice) {
        notices.put(notice.key(), notice);
        change(Kind.GROUP, notice.key(), Json.write(notice));
    }

    void forgetNotice(String key) {
        notices.remove(key);
        change(Kind.GROUP, key, "");
    }

    void note(Notification message) {
        if (!fits(message)) {
            LOG.warn("a message to {} is dropped: its labels are too long", message.receiver());
            return;
        }
        messages.put(message.id(), message);
        change(Kind.MESSAGE, message.id(), Json.write(message));
    }

    void forgetMessage(String id) {
        messages.remove(id);
        change(Kind.MESSAGE, id, "");
    }

    void forgetSilence(String id) {
        silences.remove(id);
        change(Kind.SILENCE, id, "");
    }

    private void change(Kind kind, String name, String text) {
        String key = kind + "/" + name;
        removed += text.isEmpty() ? 1 : 0;
        changes.remove(key);
        changes.put(key, new Change(kind, name, text));
    }
}
