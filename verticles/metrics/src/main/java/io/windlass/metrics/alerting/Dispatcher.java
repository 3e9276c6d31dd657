package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Alert.State;
import io.windlass.metrics.alerting.NotifiedGroup.Timer;
import io.windlass.metrics.alerting.NotifiedGroup.Told;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.Integration;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.routing.RouteNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which alert groups are due for a notification, by the timing of Alertmanager.
 *
 * <p>A group begins with its first firing alert. It is flushed after {@code group_wait} and then
 * after every {@code group_interval}, and ends with the flush at which none of its alerts fires. A
 * flush notifies if an alert has begun or ended, or if {@code repeat_interval} has passed. Only a
 * flush that has something to do is logged, before its time, so a new leader keeps to it.
 */
final class Dispatcher {
    private final AlertState board;
    private final long now;
    private final String externalUrl;
    private final List<SentAlert> alerts;
    private final Muting muting;

    /** The alerts whose end a receiver may still have to learn. */
    private final Set<String> needed = new HashSet<>();

    private boolean lacksRoom;

    /**
     * A group with the alerts that a flush would pass on.
     *
     * @param firing without muted alerts, as {@code resolved}
     * @param ended the keys of all alerts that have ended since the last flush
     * @param isOver whether none fires, not even a muted one
     */
    private record Group(
            RouteNode route,
            NotifiedGroup notice,
            List<SentAlert> firing,
            List<SentAlert> resolved,
            Set<String> ended,
            boolean isOver) {}

    Dispatcher(AlertState board, long now, String externalUrl) {
        this.board = board;
        this.now = now;
        this.externalUrl = externalUrl;
        this.alerts = SentAlert.all(board, externalUrl);
        this.muting = new Muting(board, alerts, now);
    }

    /** Adds the due notifications to the board; false if some have to wait for room on the log. */
    boolean run() {
        Set<String> seen = new HashSet<>();
        Collection<RoutedGroup> groups = RoutedGroup.all(board, alerts);
        lacksRoom = RoutedGroup.isFull(groups);
        for (RoutedGroup routed : groups) {
            Map<String, String> labels = routed.labels().asMap();
            String key = NotifiedGroup.key(routed.route().id(), labels);
            seen.add(key);
            NotifiedGroup notice = board.notices.get(key);
            if (notice != null) {
                advance(routed, notice);
            } else if (routed.alerts().stream().anyMatch(SentAlert::firing)) {
                advance(routed, NotifiedGroup.begun(routed.route().id(), labels, now));
            }
        }
        for (String key : List.copyOf(board.notices.keySet())) {
            // A group whose route is gone stays while its alerts do, in case the route comes back.
            if (!seen.contains(key) && board.notices.get(key).firing().stream().noneMatch(board.alerts::containsKey)) {
                board.forgetNotice(key);
            }
        }
        for (String key : List.copyOf(board.alerts.keySet())) {
            Alert alert = board.alerts.get(key);
            if (alert.state() == State.RESOLVED
                    && now - alert.endsAt() > Evaluation.KEPT_MILLIS
                    && !needed.contains(key)) {
                board.forget(alert);
            }
        }
        return !lacksRoom;
    }

    private void advance(RoutedGroup routed, NotifiedGroup notice) {
        Timer timer = notice.timer();
        long next = timer.isWaiting() ? firstFlush(routed) : nextFlush(routed.route(), timer);
        long due = timer.dueAt() == 0 ? next : Math.min(timer.dueAt(), next);
        Group group = group(routed, notice, Math.max(now, due));
        needed.addAll(group.ended());
        if (due <= now && (timer.dueAt() != 0 || hasWork(group, now))) {
            flush(group, false);
        } else if (group.isOver()
                && routed.route().policy().resolvesAtOnce()
                && !timer.hasEnded()
                && !timer.isWaiting()) {
            flush(group, true);
        } else if (due > now && due != timer.dueAt() && hasWork(group, due)) {
            keep(notice.dueAt(due), List.of());
        }
    }

    /** An alert that is older than {@code group_wait} when it arrives has waited enough. */
    private static long firstFlush(RoutedGroup routed) {
        long wait = routed.route().policy().waitMillis();
        long first = Long.MAX_VALUE;
        for (SentAlert alert : routed.alerts()) {
            long arrivedAt = alert.alert().firedAt();
            if (alert.firing()) {
                first = Math.min(first, arrivedAt + (alert.startsAt() + wait < arrivedAt ? 0 : wait));
            }
        }
        return first;
    }

    private long nextFlush(RouteNode route, Timer timer) {
        long interval = route.policy().intervalMillis();
        long intervals = Math.max(1, (now - timer.flushedAt() + interval - 1) / interval);
        return timer.flushedAt() + intervals * interval;
    }

    private Group group(RoutedGroup routed, NotifiedGroup notice, long at) {
        boolean isInTime = routed.route().schedule().mutedBy(at).isEmpty();
        Set<String> told = new HashSet<>(notice.firing());
        List<SentAlert> firing = new ArrayList<>();
        List<SentAlert> resolved = new ArrayList<>();
        Set<String> ended = new HashSet<>();
        for (SentAlert alert : routed.alerts()) {
            if (!alert.firing()) {
                if (!told.contains(alert.key())
                        && alert.alert().endsAt() <= notice.timer().flushedAt()) {
                    continue;
                }
                ended.add(alert.key());
            }
            if (isInTime && !muting.isMuted(alert)) {
                (alert.firing() ? firing : resolved).add(alert);
            }
        }
        boolean isOver = routed.alerts().stream().noneMatch(SentAlert::firing);
        return new Group(routed.route(), notice, firing, resolved, ended, isOver);
    }

    private boolean hasWork(Group group, long at) {
        return group.notice().timer().isWaiting()
                || group.isOver()
                || !group.ended().isEmpty()
                || hasNews(group, true, at)
                || (!integrations(group, false).isEmpty() && hasNews(group, false, at));
    }

    /** Whether a flush notifies the integrations with or without {@code send_resolved}. */
    private static boolean hasNews(Group group, boolean sendsResolved, long at) {
        Told told = group.notice().told(sendsResolved);
        if (group.firing().isEmpty()) {
            return !group.resolved().isEmpty() && !told.firing().isEmpty();
        }
        return !new HashSet<>(told.firing()).containsAll(keys(group.firing()))
                || (sendsResolved && !group.resolved().isEmpty())
                || at - told.at() >= group.route().policy().repeatMillis();
    }

    private static List<String> keys(List<SentAlert> alerts) {
        return alerts.stream().map(SentAlert::key).toList();
    }

    private List<Integration> integrations(Group group, boolean sendsResolved) {
        Receiver receiver = board.receivers.get(group.route().receiver());
        return receiver == null
                ? List.of()
                : receiver.integrations().stream()
                        .filter(one -> one.sendsResolved() == sendsResolved)
                        .toList();
    }

    private void flush(Group group, boolean isEarly) {
        NotifiedGroup before = group.notice();
        if (board.messages.size() >= AlertState.ENTRIES_MAX) {
            // Spares the rendering, which each round would repeat.
            lacksRoom = true;
            return;
        }
        List<Notification> messages = new ArrayList<>();
        Told told = tell(group, true, messages);
        Told others = integrations(group, false).isEmpty() ? null : tell(group, false, messages);
        // The end of a muted alert is not sent. If it fires again, that is news.
        List<String> left = told.firing().stream()
                .filter(key -> !group.ended().contains(key))
                .toList();
        NotifiedGroup after = before.flushed(new Told(left, told.at()), others, !messages.isEmpty(), now);
        if (isEarly) {
            keep(after.lingeringUntil(now + group.route().policy().intervalMillis()), messages);
        } else if (keep(after, messages) && group.isOver()) {
            board.forgetNotice(after.key());
        }
    }

    /** Adds the notifications for one class of integrations, and returns what they then know. */
    private Told tell(Group group, boolean sendsResolved, List<Notification> messages) {
        if (!hasNews(group, sendsResolved, now)) {
            return group.notice().told(sendsResolved);
        }
        List<SentAlert> all = new ArrayList<>(group.firing());
        all.addAll(sendsResolved ? group.resolved() : List.of());
        if (!all.isEmpty()) {
            // The ids do not depend on the time: a round that was logged in part is planned again.
            long firedAt =
                    all.stream().mapToLong(one -> one.alert().firedAt()).min().orElseThrow();
            AlertGroup news = new AlertGroup(
                    group.route().receiver(),
                    group.notice().key(),
                    group.route()
                            .groupKey(group.notice().labels(), group.notice().key()),
                    group.notice().labels(),
                    all.stream().map(SentAlert::grouped).toList(),
                    firedAt + "/" + group.notice().count(),
                    externalUrl,
                    now);
            integrations(group, sendsResolved).forEach(one -> messages.addAll(one.notifications(news)));
        }
        return new Told(keys(group.firing()), now);
    }

    /** Logs a group after its notifications, unless the log has no room for them. */
    private boolean keep(NotifiedGroup notice, List<Notification> messages) {
        if (!board.hasRoom(notice, messages)) {
            lacksRoom = true;
            needed.addAll(notice.firing());
            return false;
        }
        messages.forEach(board::note);
        board.note(notice);
        return true;
    }
}
