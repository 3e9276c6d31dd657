package io.windlass.metrics.alerting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.base.wire.Urls;
import io.windlass.metrics.alerting.notify.LongBodies;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.alerting.notify.Receiver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that are due. Thread-safe.
 *
 * <p>Before each attempt it logs the time of the next one, at the version of the board. So a
 * replaced leader sends nothing, and a new leader waits for the attempt that the old one has begun.
 * A delivery removes the message from the log. A failure writes nothing, so it cannot bring back a
 * message that another node has delivered.
 */
final class Deliveries {

    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int SENDING_MAX = 100;

    /** Long bodies wait while this much is on its way. */
    private static final long SENDING_CHARS_MAX = 8 << 20;

    private static final long STOP_SECONDS = 5;

    private final Map<Integer, AlertmanagerClient> relays = new ConcurrentHashMap<>();
    private final Vertx vertx;
    private final Entries entries;
    private final NotificationSender sender;
    private final NotificationMeters meters = new NotificationMeters();
    private final AtomicLong sendingChars = new AtomicLong();

    /** The attempts whose outcome is not logged yet, by tenant and message id. */
    private final Map<String, Future<Void>> sending = new ConcurrentHashMap<>();

    /** The messages whose receiver has asked for a pause, by the same key. */
    private final Set<String> held = ConcurrentHashMap.newKeySet();

    Deliveries(Vertx vertx, Entries entries, NotificationSender sender) {
        this.vertx = vertx;
        this.entries = entries;
        this.sender = sender;
    }

    /** Plans and starts the notifications that are due; false if some lack room. */
    boolean send(int tenant, AlertState board, long now) {
        String url = sender.settings().externalUrl();
        new Announcements(board, now).run();
        boolean hasRoom = new Dispatcher(board, now, url).run();
        endEscalations(board, now);
        removeOrphans(board);
        List<Notification> due =
                due(tenant, board, now).stream().map(one -> one.again(now)).toList();
        due.forEach(board::note);
        due.forEach(message -> attempt(tenant, board, message, now));
        relays.computeIfAbsent(tenant, first -> new AlertmanagerClient(tenant, sender.outside(), meters))
                .run(board, url, now);
        return hasRoom;
    }

    /** Drops the due phone calls that nobody needs any more. */
    static void endEscalations(AlertState board, long now) {
        List<Notification> calls = board.messages.values().stream()
                .filter(one -> one.way() == Notification.Way.PHONE && one.nextAt() <= now)
                .toList();
        if (calls.isEmpty()) {
            return;
        }
        List<SentAlert> alerts = SentAlert.all(board, "");
        Muting muting = new Muting(board, alerts, now);
        Set<String> audible = alerts.stream()
                .filter(alert -> alert.firing() && !muting.isMuted(alert))
                .map(SentAlert::key)
                .collect(Collectors.toSet());
        for (Notification call : calls) {
            NotifiedGroup notice = board.notices.get(call.group());
            if (notice == null || notice.firing().stream().noneMatch(audible::contains)) {
                board.forgetMessage(call.id());
            }
        }
    }

    /** The messages to attempt. A storm has an event for each alert, so events come last. */
    private List<Notification> due(int tenant, AlertState board, long roundAt) {
        List<Notification> waiting = board.messages.values().stream()
                .filter(message -> message.way() != Way.PART)
                .sorted(Comparator.comparing((Notification one) -> one.way() == Way.EVENT)
                        .thenComparingLong(Notification::firstAt))
                .toList();
        Map<List<Object>, Long> oldest = new HashMap<>();
        List<Notification> due = new ArrayList<>();
        long chars = sendingChars.get();
        for (Notification message : waiting) {
            if (due.size() + sending.size() >= SENDING_MAX) {
                break;
            }
            boolean isNext = oldest.computeIfAbsent(lane(message), first -> message.firstAt()) == message.firstAt();
            boolean isBusy = sending.containsKey(key(tenant, message)) || held.contains(key(tenant, message));
            boolean hasRoom = message.parts() == null || chars + message.chars() <= SENDING_CHARS_MAX;
            if (isNext && !isBusy && hasRoom && message.nextAt() <= roundAt) {
                due.add(message);
                chars += message.chars();
            }
        }
        return due;
    }

    /**
     * Names the messages that keep their order: a trigger that is retried after its resolution
     * would open an incident for ever.
     */
    private static List<Object> lane(Notification message) {
        if (message.group().isEmpty() || message.way() == Way.PHONE) {
            return List.of(message.id());
        }
        String place = message.integration() == null ? message.to() : message.integration();
        return List.of(message.receiver(), message.group(), place);
    }

    /** Removes the parts whose message has been delivered, or was never logged. */
    private static void removeOrphans(AlertState board) {
        board.messages.values().stream()
                .filter(message -> LongBodies.isOrphan(message, board.messages))
                .toList()
                .forEach(part -> board.forgetMessage(part.id()));
    }

    NotificationMeters meters() {
        return meters;
    }

    private static String key(int tenant, Notification message) {
        return tenant + "/" + message.id();
    }

    private void attempt(int tenant, AlertState board, Notification message, long now) {
        Promise<Void> done = Promise.promise();
        sending.put(key(tenant, message), done.future());
        sendingChars.addAndGet(message.chars());
        Runnable finish = () -> {
            sendingChars.addAndGet(-message.chars());
            sending.remove(key(tenant, message));
            done.complete();
        };
        Receiver receiver = board.receivers.get(message.receiver());
        try {
            sender.send(
                    tenant, message, board.messages, receiver, now, result -> sent(tenant, message, result, finish));
        } catch (RuntimeException unsendable) {
            sent(tenant, message, Sent.failed(unsendable.toString()), finish);
        }
    }

    private void sent(int tenant, Notification message, Sent result, Runnable finish) {
        boolean isOver = result.isDelivered() || result.isRefused() || message.isGivenUp();
        meters.count(message.way().word(), result.isDelivered(), isOver);
        if (!result.isDelivered()) {
            LOG.warn(
                    "{} to {} of receiver {} {}: {}",
                    message.way(),
                    Urls.masked(message.to()),
                    message.receiver(),
                    isOver ? "is given up" : "is sent again",
                    result.words());
        }
        if (isOver) {
            vertx.executeBlocking(() -> entries.update(tenant, board -> {
                        board.forgetMessage(message.id());
                        return board;
                    }))
                    .onComplete(done -> finish.run());
            return;
        }
        if (result.retryAfterSeconds() > 0 && held.add(key(tenant, message))) {
            vertx.setTimer(
                    TimeUnit.SECONDS.toMillis(result.retryAfterSeconds()), timer -> held.remove(key(tenant, message)));
        }
        finish.run();
    }

    /** Waits a few seconds for the attempts in flight, so that a restart does not repeat them. */
    Future<Void> drain() {
        return Future.join(List.copyOf(sending.values()))
                .timeout(STOP_SECONDS, TimeUnit.SECONDS)
                .transform(end -> Future.succeededFuture());
    }
}
