package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which alert groups are due for a notification. */
final class Dispatcher {

    /** The most alerts of a group that are tracked; their keys must fit one entry. */
    private static final int FOLLOWED_MAX = 900;

    private final AlertState board;
    private final long now;
    private final Muting muting;
    private final String externalUrl;
    private final boolean isFormat3;

    /**
     * A group with its alerts: those that fire, and those that have ended since the last message.
     */
    private record Group(
            AlertRoute route, NotifiedGroup notice, List<Alert> firing, List<Alert> resolved) {}

    Dispatcher(AlertState board, long now, String externalUrl, boolean isFormat3) {
        this.externalUrl = externalUrl;
        this.isFormat3 = isFormat3;
        this.board = board;
        this.now = now;
        this.muting = new Muting(board, now);
    }

    /** Adds the due notifications to the board. */
    void run() {
        List<Alert> audible =
                board.alerts.values().stream()
                        .filter(alert -> alert.state() != State.PENDING && !muting.isMuted(alert))
                        .sorted(Comparator.comparingLong(Alert::firedAt).thenComparing(Alert::key))
                        .toList();
        Set<String> seen = new HashSet<>();
        board.routes.forEach(
                (name, route) -> {
                    for (Group group : groups(name, route, audible)) {
                        seen.add(group.notice().key());
                        if (isDue(group)) {
                            tell(group);
                        }
                    }
                });
        for (NotifiedGroup notice : List.copyOf(board.notices.values())) {
            boolean isOver = notice.firing().stream().noneMatch(board.alerts::containsKey);
            if (!seen.contains(notice.key()) && isOver) {
                board.forgetNotice(notice.key());
            }
        }
    }

    private List<Group> groups(String name, AlertRoute route, List<Alert> audible) {
        List<Matcher> conditions = route.conditions();
        Map<Labels, Group> groups = new LinkedHashMap<>();
        for (Alert alert : audible) {
            if (!Conditions.pass(conditions, alert)) {
                continue;
            }
            Group group =
                    groups.computeIfAbsent(
                            route.group(alert), labels -> empty(name, route, labels.asMap()));
            if (alert.firing()) {
                group.firing().add(alert);
            } else if (group.notice().firing().contains(alert.key())) {
                group.resolved().add(alert);
            }
        }
        return List.copyOf(groups.values());
    }

    private Group empty(String name, AlertRoute route, Map<String, String> labels) {
        NotifiedGroup notice = board.notices.get(NotifiedGroup.key(name, labels));
        return new Group(
                route,
                notice == null ? new NotifiedGroup(name, labels, List.of(), 0, 0) : notice,
                new ArrayList<>(),
                new ArrayList<>());
    }

    private boolean isDue(Group group) {
        NotifiedGroup notice = group.notice();
        AlertRoute route = group.route();
        boolean isNew = notice.firing().isEmpty();
        if (isNew) {
            return !group.firing().isEmpty()
                    && now - group.firing().get(0).firedAt() >= route.waitMillis();
        }
        Set<String> told = new HashSet<>(notice.firing());
        boolean hasChanged =
                !group.resolved().isEmpty()
                        || group.firing().stream()
                                .limit(FOLLOWED_MAX)
                                .anyMatch(alert -> !told.contains(alert.key()));
        long since = now - notice.lastAt();
        boolean isOver = group.firing().isEmpty() && !group.resolved().isEmpty();
        return (hasChanged && (isOver || since >= route.intervalMillis()))
                || (!group.firing().isEmpty() && since >= route.repeatMillis());
    }

    private void tell(Group group) {
        NotifiedGroup before = group.notice();
        Receiver receiver = board.receivers.get(group.route().receiver());
        NotifiedGroup after =
                new NotifiedGroup(
                        before.route(),
                        before.labels(),
                        group.firing().stream().limit(FOLLOWED_MAX).map(Alert::key).toList(),
                        now,
                        before.count() + 1);
        AlertGroup news = news(group, after);
        List<Notification> messages = new ArrayList<>();
        if (receiver != null) {
            receiver.integrations().forEach(one -> messages.addAll(one.notifications(news)));
        }
        if (!board.hasRoom(after, messages)) {
            return;
        }
        messages.forEach(board::note);
        board.note(after);
        group.resolved().forEach(this::told);
    }

    private AlertGroup news(Group group, NotifiedGroup notice) {
        List<Alert> all =
                Stream.concat(group.firing().stream(), group.resolved().stream()).toList();
        return new AlertGroup(
                group.route().receiver(),
                notice.key(),
                notice.route() + ":" + notice.key(),
                notice.labels(),
                all.stream().map(Dispatcher::grouped).toList(),
                all.get(0).firedAt() + "/" + notice.count(),
                externalUrl,
                now,
                isFormat3);
    }

    private static GroupedAlert grouped(Alert alert) {
        return new GroupedAlert(
                alert.labels(),
                alert.annotations(),
                alert.firing(),
                alert.activeAt(),
                alert.endsAt(),
                "",
                alert.value());
    }

    /** An alert that has ended stays for other routes; it is forgotten when its time is over. */
    private void told(Alert alert) {
        if (now - alert.endsAt() > Evaluation.KEPT_MILLIS) {
            board.forget(alert);
        }
    }
}
