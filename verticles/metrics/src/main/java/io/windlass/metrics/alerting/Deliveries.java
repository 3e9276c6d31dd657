package io.windlass.metrics.alerting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the notifications that are due, and notes what was received. It waits neither for the log nor for a receiver.
 * Thread-safe.
 *
 * <p>The attempts about one alert name at one destination form a lane. Lanes have limits of their own, so neither a
 * storm nor a receiver that hangs holds back other pages.
 */
final class Deliveries {
    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int LANE_MAX = 100;

    /** Mails share few connections. */
    private static final int MAIL_LANE_MAX = 20;

    /** Above this many attempts of a tenant, only idle lanes begin one. */
    private static final int BUSY = 200;

    private static final int SENDING_MAX = 1_000;

    /** While this much is on its way from the node, only idle lanes begin an attempt, and only a short one. */
    private static final long SENDING_CHARS_MAX = 8 << 20;

    private static final long SHORT_CHARS = 20_000;

    /** The time that a new leader leaves the old one to finish an attempt and log its receipt. */
    private static final long ATTEMPT_MILLIS = 10_000;

    private static final long STOP_SECONDS = 5;

    final Pager pager;

    private final Entries entries;
    private final NotificationSender sender;
    private final Executor workers;
    private final NotificationMeters meters = new NotificationMeters();
    private final AtomicLong sendingChars = new AtomicLong();
    private final Map<Integer, Paging> tenants = new ConcurrentHashMap<>();

    Deliveries(Vertx vertx, Entries entries, NotificationSender sender) {
        this(entries, sender, on(vertx.createSharedWorkerExecutor("notifications", 2)));
    }

    Deliveries(Entries entries, NotificationSender sender, Executor workers) {

        this.entries = entries;
        this.sender = sender;
        this.workers = workers;
        this.pager = new Pager(entries, sender, workers);
    }

    private static Executor on(WorkerExecutor workers) {
        return task -> workers.executeBlocking(Executors.callable(task), false);
    }

    /** Does a round of a tenant, within {@link Entries#update}; false if groups lack room. */
    boolean send(int tenant, AlertState board, long now) {
        return tenants.computeIfAbsent(tenant, Paging::new).round(board, now);
    }

    NotificationMeters meters() {
        return meters;
    }

    /** Waits a few seconds for the attempts in flight and their receipts, so that a restart does not repeat them. */
    Future<Void> drain() {
        return Future.join(tenants.values().stream()
                        .flatMap(one -> one.sending.values().stream())
                        .toList())
                .timeout(STOP_SECONDS, TimeUnit.SECONDS)
                .transform(end -> Future.succeededFuture());
    }

    /** The notifications of one tenant. Only updates of its entries change them. */
    private final class Paging {
        private final int tenant;

        private final Announcements announcements;
        private final AlertmanagerClient relay;
        private final Map<String, Future<Void>> sending = new ConcurrentHashMap<>();
        private final Map<String, Integer> lanes = new HashMap<>();
        private final Queue<Consumer<NotificationLog>> outcomes = new ConcurrentLinkedQueue<>();
        private boolean hasRoom = true;

        Paging(int tenant) {
            this.tenant = tenant;
            this.announcements = new Announcements(tenant, sender.outside(), meters);
            this.relay = new AlertmanagerClient(tenant, pager, meters);
        }

        boolean round(AlertState board, long now) {
            board.isAlone = entries.duty().isAlone();
            String url = sender.settings().externalUrl();
            NotificationLog log = new NotificationLog(board);
            Dispatcher dispatcher = new Dispatcher(board, log, sending.keySet(), now, url);
            Optional<String> refusal = dispatcher.run(entries.memory(tenant));
            if (hasRoom && refusal.isPresent()) {
                LOG.warn("notifications of tenant {} wait: {}", tenant, refusal.get());
            }
            hasRoom = refusal.isEmpty();
            dispatcher.due.sort(Comparator.comparingLong(one -> one.receipt().dueAt()));
            dispatcher.due.forEach(destination -> attempt(board, log, destination, url, now));
            relay.run(board, log, url, now);
            announcements.run(board, log.queued);
            announcements.forgetEnded(board, dispatcher.needed, now);
            return hasRoom;
        }

        private void attempt(AlertState board, NotificationLog log, Destination destination, String url, long now) {
            Dispatcher.Group group = destination.group();
            String lane =
                    destination.key() + "/" + group.audible().get(0).labels().get("alertname");
            int inLane = lanes.getOrDefault(lane, 0);
            int laneMax = destination.integration().way() == Way.EMAIL ? MAIL_LANE_MAX : LANE_MAX;
            if (inLane >= laneMax || sending.size() >= (inLane == 0 ? SENDING_MAX : BUSY)) {
                return;
            }
            AlertGroup news = destination.news(url, now);
            long chars = news.chars();
            if (sendingChars.get() > SENDING_CHARS_MAX && (inLane > 0 || chars > SHORT_CHARS)) {
                return;
            }
            Promise<Void> done = Promise.promise();
            sending.put(group.key() + destination.key(), done.future());
            lanes.put(lane, inLane + 1);
            sendingChars.addAndGet(chars);
            destination.begin(log, now + ATTEMPT_MILLIS);
            long start = System.nanoTime();
            Consumer<Sent> onSent = sent -> note(later -> {
                sending.remove(group.key() + destination.key());
                lanes.compute(lane, (same, count) -> count == 1 ? null : count - 1);
                sendingChars.addAndGet(-chars);
                destination.note(later, sent, pager.nodes(), now, now + (System.nanoTime() - start) / 1_000_000);
                count(destination, sent, now);
                done.complete();
            });
            Pager.Page page = new Pager.Page(tenant, destination.integration().key(), news, destination.recipients());
            pager.send(
                    board.receivers.get(news.receiver()),
                    page,
                    destination.receipt().failures(),
                    onSent);
        }

        private void count(Destination destination, Sent sent, long sentAt) {
            boolean isLast = destination.isLastAttempt(sentAt);
            meters.count(destination.integration().way().word(), sent.isDelivered(), isLast);
            if (!sent.isDelivered()) {
                LOG.warn(
                        "a notification to {} {}: {}",
                        destination.key(),
                        isLast ? "is given up" : "is sent again",
                        sent.words());
            }
        }

        /** Notes an outcome on a worker, in one update with the others that have come by then. */
        private void note(Consumer<NotificationLog> outcome) {
            outcomes.add(outcome);
            workers.execute(() -> {
                if (!outcomes.isEmpty()) {
                    entries.update(tenant, this::noteOutcomes);
                }
            });
        }

        private Void noteOutcomes(AlertState board) {
            NotificationLog log = new NotificationLog(board);
            while (!outcomes.isEmpty()) {
                outcomes.remove().accept(log);
            }
            return null;
        }
    }
}
