package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.notify.Texts;
import io.windlass.metrics.config.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the webhooks of the node that an alert fires and that it has ended, each once, whatever
 * routes and silences say.
 */
final class Announcements {
    /** Announcements wait above this backlog, to leave room for notifications. */
    private static final int WAITING_MAX = 5_000;

    /** Longer announcements lose their annotations. */
    private static final int DATA_CHARS_MAX = 14_000;

    private final AlertState board;
    private final long now;

    Announcements(AlertState board, long now) {
        this.board = board;
        this.now = now;
    }

    /** Notes the messages that are due. */
    void run() {
        for (Alert alert : List.copyOf(board.alerts.values())) {
            if (alert.firing() != alert.isAnnounced() && board.messages.size() < WAITING_MAX) {
                board.note(message(alert));
                board.note(alert.announced(alert.firing()));
            }
        }
    }

    private Notification message(Alert alert) {
        String event = alert.firing() ? "alert.firing" : "alert.resolved";
        String id = "msg_" + Texts.digest(alert.key() + alert.firedAt() + event);
        Map<String, Object> data = data(alert);
        if (Json.write(data).length() > DATA_CHARS_MAX) {
            data.put("annotations", Map.of());
        }
        return new Notification(id, Way.EVENT, "", "webhooks", event, "", "", Json.write(data), 0, now, now);
    }

    private static Map<String, Object> data(Alert alert) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("alert", alert.labels().getOrDefault("alertname", ""));
        data.put("labels", alert.labels());
        data.put("annotations", alert.annotations());
        data.put("value", alert.value());
        data.put("active_at", Silence.time(alert.activeAt()));
        if (!alert.firing()) {
            data.put("ended_at", Silence.time(alert.endsAt()));
        }
        return data;
    }
}
