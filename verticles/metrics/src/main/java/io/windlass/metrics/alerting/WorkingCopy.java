package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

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
            AlertState before = board;
            board = new AlertState(view);
            board.keepEvaluations(before);
        }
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

    /** The oldest changes that pass {@code filter}, as many as one command takes. */
    synchronized List<Change> offer(Predicate<Change> filter) {
        offered = Entries.command(unlogged.values().stream()
                .filter(filter)
                .limit(Entries.SHORT_AT_ONCE)
                .toList());
        return offered;
    }
}
