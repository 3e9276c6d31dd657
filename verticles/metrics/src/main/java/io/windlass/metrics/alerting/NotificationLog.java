package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.NotifiedGroup.Receipt;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.HashMap;
import java.util.Map;

/** The notified groups among the entries of a board, for one update of it. */
final class NotificationLog {

    final Map<String, NotifiedGroup> groups;

    /** The messages that 0.3.0 has left undelivered, by name. */
    final Map<String, Queued> queued;

    private final AlertState board;

    /** The entries of each group by name. */
    private final Map<String, Map<String, String>> texts = new HashMap<>();

    /** A rendered message of 0.3.0. */
    record Queued(String way, String group, String to, String body) {}

    NotificationLog(AlertState board) {
        this.board = board;
        Entries.Snapshot snapshot = board.snapshot();
        snapshot.of(Kind.GROUP)
                .forEach((name, text) -> texts.computeIfAbsent(name.split("/", 2)[0], first -> new HashMap<>())
                        .put(name, text));
        this.groups = snapshot.parsed()
                .all(
                        Kind.GROUP.name(),
                        texts,
                        (key, own) -> AlertState.parse(Kind.GROUP, key, () -> GroupEntry.read(key, own)));
        this.queued = AlertState.read(snapshot, Kind.MESSAGE, (name, text) -> Json.read(text, Queued.class));
        texts.keySet().stream().filter(key -> !groups.containsKey(key)).toList().forEach(this::remove);
    }

    /** The number of entries that a known group takes. */
    int entries(String key) {
        return texts.get(key).size();
    }

    void put(String key, NotifiedGroup group) {
        if (!group.equals(groups.put(key, group))) {
            write(key, GroupEntry.texts(key, group));
        }
    }

    void put(String key, String destination, Receipt receipt) {
        NotifiedGroup group = groups.get(key);
        if (group != null) {
            Map<String, Receipt> receipts = new HashMap<>(group.receipts());
            receipts.put(destination, receipt);
            put(key, group.with(group.timer(), receipts));
        }
    }

    void remove(String key) {
        groups.remove(key);
        write(key, Map.of());
    }

    private void write(String key, Map<String, String> next) {
        Map<String, String> before = texts.getOrDefault(key, Map.of());
        next.forEach((name, text) -> board.change(Kind.GROUP, name, text));
        before.keySet().stream()
                .filter(name -> !next.containsKey(name))
                .forEach(name -> board.change(Kind.GROUP, name, ""));
        texts.put(key, next);
    }
}
