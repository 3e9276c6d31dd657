package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.AlertsQuestion.Page;
import io.windlass.metrics.alertstore.AlertsQuestion.Shown;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Logs the changes of a round. In a storm, clients and deliveries raise the version all the time.
 * So a round goes on at a newer version, unless another leader has written a group or a message, or
 * somebody has changed an entry that the round changes too.
 */
final class RoundCommit {
    private static final int CONFLICTS_MAX = 50;

    private final Entries entries;
    private final int tenant;
    private Snapshot base;
    private List<Change> left;
    private boolean isBehind;

    private RoundCommit(Entries entries, int tenant, AlertState board) {
        this.entries = entries;
        this.tenant = tenant;
        this.base = board.snapshot();
        this.left = board.changes();
    }

    /** Returns false if only the first changes, or none, are logged; the board is then useless. */
    static boolean log(Entries entries, int tenant, AlertState board) {
        RoundCommit commit = new RoundCommit(entries, tenant, board);
        while (!commit.left.isEmpty()) {
            if (!entries.exclusively(tenant, commit::next)) {
                return false;
            }
        }
        board.committed(commit.base, commit.isBehind);
        return true;
    }

    private boolean next() {
        for (int i = 0; i < CONFLICTS_MAX && !left.isEmpty(); i++) {
            List<Change> some = Entries.command(left);
            Optional<Long> version = entries.change(tenant, Optional.of(base.version()), some);
            if (version.isPresent()) {
                List<Shown> logged = some.stream()
                        .map(one -> new Shown(0, one.kind(), one.name(), one.text()))
                        .toList();
                base = base.with(new Page(version.get(), logged));
                left = left.subList(some.size(), left.size());
                return true;
            }
            if (!rebase(entries.load(tenant))) {
                return false;
            }
        }
        return left.isEmpty();
    }

    private boolean rebase(Snapshot newest) {
        if (!newest.of(Kind.GROUP).equals(base.of(Kind.GROUP))
                || !base.of(Kind.MESSAGE)
                        .entrySet()
                        .containsAll(newest.of(Kind.MESSAGE).entrySet())) {
            return false;
        }
        List<Change> kept = new ArrayList<>();
        for (Change change : left) {
            String text = newest.of(change.kind()).get(change.name());
            if (Objects.equals(text, base.of(change.kind()).get(change.name()))) {
                kept.add(change);
            } else if (!isPosted(change.kind(), text)) {
                return false;
            }
        }
        left = kept;
        base = newest;
        isBehind = true;
        return true;
    }

    /** An alert that its sender has just posted again stays as it was posted. */
    private static boolean isPosted(Kind kind, String text) {
        return kind == Kind.ALERT
                && text != null
                && !Json.read(text, Alert.class).isOfRule();
    }
}
