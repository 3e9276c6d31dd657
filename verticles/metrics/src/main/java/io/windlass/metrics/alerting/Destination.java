package io.windlass.metrics.alerting;

import io.windlass.base.retry.Backoff;
import io.windlass.metrics.alerting.NotifiedGroup.Receipt;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.Integration;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.alerting.notify.Texts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An integration beside the present state of one group. A recipient for whom a relay has refused a mail that others
 * got becomes a destination of its own, whose key is that of the integration, a space and the address.
 */
record Destination(
        Dispatcher.Group group, String key, Integration integration, Pager.Recipients recipients, Receipt receipt) {
    private static final Backoff BACKOFF = new Backoff(2_000, 60_000);

    /** The time for which the end of a group is offered to a destination that fails. */
    private static final long END_MILLIS_MAX = 86_400_000;

    Destination with(Receipt next) {
        return new Destination(group, key, integration, recipients, next);
    }

    /** Whether the destination has still to learn that {@code alert} has ended. */
    boolean lacksEnd(SentAlert alert) {
        return alert.alert().endsAt() > receipt.settledAt()
                || (integration.sendsResolved() && receipt.firing().contains(alert.key()));
    }

    /** The alerts of a notification that is rendered now. */
    Stream<SentAlert> alerts() {
        return group.audible().stream()
                .filter(alert -> alert.firing() || (integration.sendsResolved() && lacksEnd(alert)));
    }

    boolean hasNews(long at) {
        boolean hasEnds = alerts().anyMatch(alert -> !alert.firing());
        if (group.firing().isEmpty()) {
            return hasEnds && !receipt.firing().isEmpty();
        }
        return hasEnds
                || receipt.isUnsure()
                || !receipt.firing().containsAll(group.firing())
                || (Math.abs(at - receipt.at()) >= group.route().policy().repeatMillis()
                        && alerts().anyMatch(SentAlert::isConfirmed));
    }

    /** The destination after a flush: it is owed a notification, or lacks nothing. */
    Destination flushed(long now) {
        if (hasNews(now)) {
            return receipt.isOwed() ? this : with(receipt.dueAt(now + integration.delayMillis(), 0));
        }
        // The end of a muted alert is not sent. If it fires again, that is news.
        Set<String> left = new HashSet<>(receipt.firing());
        if (integration.sendsResolved() || group.firing().isEmpty()) {
            group.ended().forEach(alert -> left.remove(alert.key()));
        }
        return with(Receipt.settled(left, receipt.at(), now).with(left, receipt.isUnsure()));
    }

    /** The present state. Its id stays the same until that changes or is received, on whichever node. */
    AlertGroup news(String externalUrl, long now) {
        List<String> states = alerts().map(
                        one -> one.key() + one.firing() + one.alert().firedAt())
                .sorted()
                .toList();
        return new AlertGroup(
                group.route().receiver(),
                group.key(),
                group.route().groupKey(group.labels(), group.key()),
                group.labels(),
                alerts().map(SentAlert::grouped).toList(),
                Texts.digest(receipt.at() + "/" + states),
                externalUrl,
                now);
    }

    boolean isLastAttempt(long now) {
        return receipt.failures() > 0
                && alerts().allMatch(one -> !one.firing() && now - one.alert().endsAt() > END_MILLIS_MAX);
    }

    /** Notes the outcome of the attempt that began at {@code sentAt}. A refusal counts once all nodes have tried. */
    void note(NotificationLog log, Sent sent, int nodes, long sentAt, long now) {
        long interval = group.route().policy().intervalMillis();
        int failures = receipt.failures() + 1;
        long pause = sent.isRefused() && failures >= nodes ? interval : Math.min(interval, BACKOFF.millis(failures));
        Receipt failed = receipt.dueAt(now + Math.max(pause, sent.retryAfterSeconds() * 1_000), failures);
        if (sent.isDelivered() || !sent.missed().isEmpty() || isLastAttempt(sentAt)) {
            log.put(group.key(), key, Receipt.settled(group.firing(), sentAt - integration.delayMillis(), sentAt));
            sent.missed().forEach(address -> log.put(group.key(), key + " " + address, failed));
        } else if (sent.isUnsure()) {
            log.put(group.key(), key, inDoubt(failed));
        } else {
            log.put(group.key(), key, failed);
        }
    }

    /** Notes that an attempt begins. Should its outcome be lost, the next one is at {@code retryAt}. */
    void begin(NotificationLog log, long retryAt) {
        log.put(group.key(), key, inDoubt(receipt.dueAt(retryAt, receipt.failures())));
    }

    /** An attempt without an outcome may have opened an incident, which the end of the group has to close. */
    private Receipt inDoubt(Receipt known) {
        return known.with(known.firing().isEmpty() ? group.firing() : known.firing(), true);
    }
}
