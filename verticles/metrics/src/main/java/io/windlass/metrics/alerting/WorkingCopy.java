package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A tenant's entries as this node knows them: those of the log, and its own changes that the log
 * has not taken yet. If somebody else logs an entry first, that text wins. Thread-safe.
 */
final class WorkingCopy {
    final AlertMemory memory;

    private final Map<String, Change> unlogged = new LinkedHashMap<>();
    private Snapshot logged = new Snapshot(-1, Map.of());
    private Snapshot view = logged;
    private AlertState board = new AlertState(view);

    /** The last command, whose texts are no news when the log shows them. */
    private List<Change> offered = List.of();

    WorkingCopy(AlertMemory memory) {
        this.memory = memory;
    }

    /** Takes the entries of the log, and returns them with the changes of this node. */
    synchronized Snapshot learn(Snapshot newest) {
        if (newest.version() > logged.version()) {
            unlogged.values().removeIf(own -> {
                Change theirs = newest.entry(own);
                return theirs.equals(own) || !(theirs.equals(logged.entry(own)) || offered.contains(theirs));
            });
            logged = newest;
            view = newest.with(unlogged.values());
        }
        return view;
    }

    /** See {@link Entries#update}. */
    synchronized <T> T update(Function<AlertState, T> work) {
        refresh();
        T result = work.apply(board);
        keep(board.changes());
        return result;
    }

    private void refresh() {
        if (!board.isAt(view)) {
            board = state();
        }
    }

    /** See {@link Entries#state}. */
    synchronized AlertState state() {
        AlertState state = new AlertState(view);
        state.keepEvaluations(board);
        return state;
    }

    /** Counts the present size of the copy in the pool. */
    synchronized void count() {
        refresh();
        memory.count(board, unlogged.values());
    }

    synchronized void keep(List<Change> changes) {
        for (Change change : changes) {
            String key = change.kind() + "/" + change.name();
            unlogged.remove(key);
            unlogged.put(key, change);
        }
        view = view.with(changes);
    }

    /** Drops the changes that have cancelled each other, and tells whether any is left. No command is in flight. */
    synchronized boolean isAhead() {
        unlogged.values().removeIf(own -> own.equals(logged.entry(own)));
        return !unlogged.isEmpty();
    }

    /**
     * Makes the alerts pending again that only this node has fired, and no receiver has got. The node may have been cut
     * off from its targets, so the leader's next evaluation decides. That holds also for those that have ended since.
     */
    synchronized void doubt() {
        refresh();
        Set<String> received = new NotificationLog(board)
                .groups.values().stream()
                        .flatMap(group -> group.receipts().values().stream())
                        .filter(receipt -> receipt.at() != 0)
                        .flatMap(receipt -> receipt.firing().stream())
                        .collect(Collectors.toCollection(HashSet::new));
        SentAlert.all(board, "").stream()
                .filter(sent -> received.contains(sent.key()))
                .toList()
                .forEach(sent -> received.add(SentAlert.identity(sent.alert())));
        for (Change own : unlogged.values()) {
            Alert alert = own.kind() == Kind.ALERT ? board.alerts.get(own.name()) : null;
            if (alert != null && alert.isOfRule() && !received.contains(SentAlert.identity(alert))) {
                Alert known = Optional.ofNullable(logged.of(Kind.ALERT).get(own.name()))
                        .flatMap(text -> AlertState.parse(Kind.ALERT, own.name(), () -> Json.read(text, Alert.class)))
                        .orElseGet(() -> alert.with(Alert.State.PENDING, 0, 0, 0));
                if (!known.firing() && alert.firedAt() > known.firedAt()) {
                    board.note(alert.with(Alert.State.PENDING, known.firedAt(), 0, known.endsAt()));
                }
            }
        }
        keep(board.changes());
    }

    /** The oldest changes that pass {@code filter}, as many as one command takes. */
    synchronized List<Change> offer(Predicate<Change> filter) {
        offered = Entries.command(unlogged.values().stream()
                .filter(filter)
                .limit(Entries.SHORT_AT_ONCE)
                .toList());
        return offered;
    }
}
