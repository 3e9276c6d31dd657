package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.NotifiedGroup.Receipt;
import io.windlass.metrics.alerting.NotifiedGroup.Timer;
import io.windlass.metrics.alerting.Pager.Recipients;
import io.windlass.metrics.alerting.notify.Integration;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.alerting.routing.RouteNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which destinations are due for a notification, by the timing of Alertmanager.
 *
 * <p>A group begins with its first firing alert. It is flushed after {@code group_wait} and then after every {@code
 * group_interval}. From a flush on, a destination is owed a notification for as long as its receipt differs from the
 * group. The group ends once none of its alerts fires and nothing is owed. Only a flush that has something to do is
 * logged, before its time, so a new leader keeps to it.
 */
final class Dispatcher {
    /** The groups of a tenant, see {@link NameCounts}. A long one counts once for each of its entries. */
    private static final int GROUPS_MAX = 20_000;

    /** The text of a group with one receipt, without its labels. */
    private static final int GROUP_CHARS = 400;

    /** The destinations to attempt now. */
    final List<Destination> due = new ArrayList<>();

    /** The alerts whose end a destination may still have to learn. */
    final Set<String> needed = new HashSet<>();

    private final AlertState board;
    private final NotificationLog log;
    private final Set<String> sending;
    private final long now;
    private final List<SentAlert> alerts;
    private final Muting muting;
    private Optional<String> refusal = Optional.empty();

    /** The ways on which 0.3.0 has left messages undelivered, by group. */
    private final Map<String, Set<String>> undelivered = new HashMap<>();

    /**
     * The present state of a group.
     *
     * @param audible its alerts that are not muted
     * @param firing the keys of those among them that fire
     * @param ended its resolved alerts, muted or not
     */
    record Group(
            String key,
            RouteNode route,
            Map<String, String> labels,
            List<SentAlert> audible,
            Set<String> firing,
            List<SentAlert> ended) {}

    /** Prepares a round; {@code sending} has the key of the group and of the destination for each attempt in flight. */
    Dispatcher(AlertState board, NotificationLog log, Set<String> sending, long now, String externalUrl) {
        this.board = board;
        this.log = log;
        this.sending = sending;
        this.now = now;
        this.alerts = SentAlert.all(board, externalUrl);
        this.muting = new Muting(board, alerts, now);
    }

    /** Advances all groups; returns the reason if some have to wait for room. */
    Optional<String> run(AlertMemory memory) {
        log.queued
                .values()
                .forEach(one -> undelivered
                        .computeIfAbsent(one.group(), first -> new HashSet<>())
                        .add(one.way()));

        Map<String, NotifiedGroup> unseen = new HashMap<>(log.groups);
        Map<String, Long> sizes = Alert.countByName(board.alerts.values());
        NameCounts counts = new NameCounts("alert groups", GROUPS_MAX);
        Map<String, RoutedGroup> fresh = new LinkedHashMap<>();
        for (RoutedGroup routed : RoutedGroup.all(board, alerts, this::refuse)) {
            String key = NotifiedGroup.key(routed.route().id(), routed.labels().asMap());
            if (unseen.containsKey(key)) {
                counts.add(routed.name(sizes), log.entries(key));
                advance(key, routed, unseen.remove(key));
            } else if (routed.alerts().stream().anyMatch(SentAlert::firing) || undelivered.containsKey(key)) {
                fresh.put(key, routed);
            }
        }
        unseen.keySet().forEach(key -> counts.addUnnamed(log.entries(key)));
        fresh.forEach((key, routed) -> {
            long bytes = AlertMemory.entryBytes(GROUP_CHARS + routed.labels().bytes());
            counts.admit(routed.name(sizes), bytes, memory).ifPresentOrElse(this::refuse, () -> begin(key, routed));
        });
        Set<String> known = keys(alerts.stream());
        unseen.forEach((key, notice) -> {
            // A group whose route is gone stays while its alerts do, in case the route comes back.
            if (notice.firing().noneMatch(known::contains)) {
                log.remove(key);
            }
        });
        return refusal;
    }

    private void refuse(String why) {
        refusal = Optional.of(why);
    }

    private void begin(String key, RoutedGroup routed) {
        Timer timer = new Timer(now, 0, true, false);
        advance(
                key,
                routed,
                new NotifiedGroup(routed.route().id(), routed.labels().asMap(), timer, Map.of()));
    }

    private void advance(String key, RoutedGroup routed, NotifiedGroup notice) {
        Timer timer = notice.timer();
        RouteNode.Policy policy = routed.route().policy();
        long next = timer.isWaiting() ? firstFlush(routed) : nextFlush(routed.route(), timer);
        long flushAt = timer.dueAt() == 0 ? next : Math.min(timer.dueAt(), next);
        Group group = group(key, routed);
        List<Destination> destinations = destinations(group, notice);
        boolean isOver = group.ended().size() == routed.alerts().size();
        boolean hasWork = timer.isWaiting() ? !isOver : isOver || hasWork(group, destinations, flushAt);
        boolean isFlush = flushAt <= now && (hasWork || timer.dueAt() != 0);
        if (isFlush) {
            timer = new Timer(now, 0, isOver, timer.hasEnded() && !isOver);
        } else if (isOver && policy.resolvesAtOnce() && !timer.hasEnded() && !timer.isWaiting()) {
            // The group lingers for an interval, in case its alerts come back.
            timer = new Timer(now, now + policy.intervalMillis(), true, true);
            isFlush = true;
        } else if (hasWork) {
            timer = new Timer(timer.flushedAt(), flushAt, timer.isWaiting(), timer.hasEnded());
        }
        Map<String, Receipt> receipts = new HashMap<>();
        for (Destination destination : destinations) {
            // An attempt may have been in flight at the last flush of a group.
            boolean isLeft = isOver && timer.isWaiting() && destination.hasNews(now);
            receipts.put(destination.key(), advance(destination, isFlush || isLeft));
        }
        if (isOver && timer.dueAt() == 0 && receipts.values().stream().noneMatch(Receipt::isOwed)) {
            log.remove(key);
        } else {
            log.put(key, notice.with(timer, receipts));
        }
    }

    private Receipt advance(Destination before, boolean isFlush) {
        Receipt receipt = before.receipt();
        for (SentAlert alert : before.group().ended()) {
            if (before.lacksEnd(alert) && (!receipt.isOwed() || receipt.firing().contains(alert.key()))) {
                needed.add(SentAlert.identity(alert.alert()));
            }
        }
        if (!(isFlush || isDue(receipt)) || sending.contains(before.group().key() + before.key())) {
            return receipt;
        }
        Destination after = before.flushed(now);
        if (isDue(after.receipt())) {
            due.add(after);
        }
        return after.receipt();
    }

    private boolean isDue(Receipt receipt) {
        return receipt.isOwed() && receipt.dueAt() <= now;
    }

    private static boolean hasWork(Group group, List<Destination> destinations, long at) {
        return destinations.stream()
                .filter(one -> !one.receipt().isOwed())
                .anyMatch(one -> one.hasNews(at) || group.ended().stream().anyMatch(one::lacksEnd));
    }

    /** An alert that is older than {@code group_wait} when it arrives has waited enough. */
    private long firstFlush(RoutedGroup routed) {
        long wait = routed.route().policy().waitMillis();
        long first = Long.MAX_VALUE;
        for (SentAlert alert : routed.alerts()) {
            long arrivedAt = Math.min(now, alert.alert().firedAt());
            if (alert.firing()) {
                first = Math.min(first, arrivedAt + (alert.startsAt() + wait < arrivedAt ? 0 : wait));
            }
        }
        return first;
    }

    private long nextFlush(RouteNode route, Timer timer) {
        long interval = route.policy().intervalMillis();
        // The clock may have been set back since.
        long last = Math.min(now, timer.flushedAt());
        long intervals = Math.max(1, (now - last + interval - 1) / interval);
        return last + intervals * interval;
    }

    private Group group(String key, RoutedGroup routed) {
        boolean isInTime = routed.route().schedule().mutedBy(now).isEmpty();
        List<SentAlert> audible = routed.alerts().stream()
                .filter(alert -> isInTime && !muting.isMuted(alert))
                .toList();
        return new Group(
                key,
                routed.route(),
                routed.labels().asMap(),
                audible,
                keys(audible.stream().filter(SentAlert::firing)),
                routed.alerts().stream().filter(alert -> !alert.firing()).toList());
    }

    private static Set<String> keys(Stream<SentAlert> alerts) {
        return alerts.map(SentAlert::key).collect(Collectors.toUnmodifiableSet());
    }

    private List<Destination> destinations(Group group, NotifiedGroup notice) {
        Receiver receiver = board.receivers.get(group.route().receiver());
        List<Destination> all = new ArrayList<>();
        for (Integration integration : receiver == null ? List.<Integration>of() : receiver.integrations()) {
            String key = group.route().receiver() + "/" + integration.key();
            Receipt receipt = notice.receipts().containsKey(key) ? notice.receipt(key) : byLabels(notice.receipt(key));
            if (undelivered
                    .getOrDefault(group.key(), Set.of())
                    .contains(integration.way().name())) {
                receipt = receipt.with(keys(group.audible().stream()), true).dueAt(now + integration.delayMillis(), 0);
            }
            String prefix = key + " ";
            Set<String> apart = notice.receipts().keySet().stream()
                    .filter(other -> other.startsWith(prefix))
                    .map(other -> other.substring(prefix.length()))
                    .collect(Collectors.toSet());
            all.add(new Destination(group, key, integration, new Recipients(apart, false), receipt));
            apart.forEach(to -> all.add(new Destination(
                    group, prefix + to, integration, new Recipients(Set.of(to), true), notice.receipt(prefix + to))));
        }
        return all;
    }

    /** Translates a receipt of 0.3.0, which has the names of the alerts' entries. */
    private Receipt byLabels(Receipt old) {
        Stream<String> keys = old.firing().stream()
                .map(name -> board.alerts.containsKey(name) ? SentAlert.identity(board.alerts.get(name)) : name);
        return old.with(keys.collect(Collectors.toSet()), old.isUnsure());
    }
}
