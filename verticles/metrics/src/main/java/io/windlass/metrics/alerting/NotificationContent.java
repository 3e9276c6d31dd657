package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.Notification.Way;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Renders the notification of an alert group for each channel.
 *
 * @param firing alerts, the oldest first
 * @param resolved alerts that have ended since the last message
 */
record NotificationContent(
        String receiver, NotifiedGroup notice, List<Alert> firing, List<Alert> resolved, long now) {

    /** The greatest length of a body: messages are entries, which have a maximum. */
    private static final int BODY_CHARS_MAX = 14_000;

    private static final int SPOKEN_MAX = 3;

    /** The messages for a receiver; too long ones are shortened and lose their annotations. */
    List<Notification> messages(Receiver receiver) {
        List<Notification> whole = messages(receiver, BODY_CHARS_MAX);
        if (whole.stream().allMatch(AlertState::fits)) {
            return whole;
        }
        return new NotificationContent(this.receiver, notice, bare(firing), bare(resolved), now)
                .messages(receiver, BODY_CHARS_MAX / 2);
    }

    private List<Notification> messages(Receiver receiver, int charsMax) {
        List<Notification> messages = new ArrayList<>();
        if (receiver.email() != null) {
            for (String to : receiver.email().to()) {
                messages.add(message(Way.EMAIL, to, "", mail(charsMax), now));
            }
        }
        if (receiver.webhook() != null) {
            String secret = receiver.webhook().secret();
            String url = receiver.webhook().url();
            messages.add(
                    message(
                            Way.WEBHOOK,
                            url,
                            secret == null ? "" : secret,
                            webhook(charsMax),
                            now));
        }
        if (receiver.phone() != null && !firing.isEmpty()) {
            long at = now;
            for (String to : receiver.phone().to()) {
                messages.add(message(Way.PHONE, to, "", spoken(), at));
                at += receiver.phone().pauseMillis();
            }
        }
        return messages;
    }

    private static List<Alert> bare(List<Alert> alerts) {
        return alerts.stream().map(alert -> alert.seen(alert.value(), Map.of())).toList();
    }

    private Notification message(Way way, String to, String secret, String body, long at) {
        // The id does not depend on the time: a round that was committed in part is planned again.
        long firedAt = (firing.isEmpty() ? resolved : firing).get(0).firedAt();
        String id = "msg_" + Alert.fingerprint(notice.key() + firedAt + notice.count() + way + to);
        return new Notification(
                id, way, notice.key(), receiver, to, secret, subject(), body, 0, at, at);
    }

    private String status() {
        return firing.isEmpty() ? "resolved" : "firing";
    }

    private String subject() {
        String state = firing.isEmpty() ? "RESOLVED" : "FIRING:" + firing.size();
        String labels = String.join(" ", notice.labels().values());
        return plain("[" + state + "] " + labels, 200);
    }

    /** A text without line breaks, which would begin another header of a mail. */
    private static String plain(String text, int most) {
        String line = text.replaceAll("\\p{Cntrl}", " ").strip();
        return line.substring(0, Math.min(line.length(), most));
    }

    private String mail(int charsMax) {
        StringBuilder text = new StringBuilder();
        int left = firing.size() + resolved.size();
        for (Alert alert : Stream.concat(firing.stream(), resolved.stream()).toList()) {
            String part = described(alert);
            if (text.length() + part.length() > charsMax) {
                return text.append("... and ").append(left).append(" more\n").toString();
            }
            text.append(part);
            left--;
        }
        return text.toString();
    }

    private static String described(Alert alert) {
        StringBuilder text = new StringBuilder(alert.firing() ? "FIRING " : "RESOLVED ");
        text.append(alert.labels().getOrDefault("alertname", "")).append('\n');
        alert.annotations().forEach((name, value) -> text.append(name + ": " + value).append('\n'));
        text.append("labels: ").append(alert.set()).append('\n');
        text.append("value: ").append(alert.value()).append('\n');
        text.append("since: ").append(Silence.time(alert.activeAt())).append("\n\n");
        return text.toString();
    }

    private String spoken() {
        StringBuilder text = new StringBuilder();
        text.append(firing.size() == 1 ? "Alert. " : firing.size() + " alerts. ");
        firing.stream()
                .limit(SPOKEN_MAX)
                .forEach(
                        alert -> {
                            String name = alert.labels().getOrDefault("alertname", "");
                            String said = alert.annotations().getOrDefault("summary", name);
                            text.append(plain(said, 300)).append(". ");
                        });
        return text.toString().strip();
    }

    /** The body of a webhook in version 4 of Alertmanager. */
    private String webhook(int charsMax) {
        List<Map<String, Object>> shown = new ArrayList<>();
        List<Alert> all = Stream.concat(firing.stream(), resolved.stream()).toList();
        int length = 0;
        for (Alert alert : all) {
            Map<String, Object> one = shown(alert);
            length += Json.write(one).length();
            if (length > charsMax - 2_000 && !shown.isEmpty()) {
                break;
            }
            shown.add(one);
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("version", "4");
        body.put("groupKey", notice.route() + ":" + notice.key());
        body.put("truncatedAlerts", all.size() - shown.size());
        body.put("status", status());
        body.put("receiver", receiver);
        body.put("groupLabels", notice.labels());
        body.put("commonLabels", common(all.stream().map(Alert::labels).toList()));
        body.put("commonAnnotations", common(all.stream().map(Alert::annotations).toList()));
        body.put("externalURL", "");
        body.put("alerts", shown);
        return Json.write(body);
    }

    private static Map<String, Object> shown(Alert alert) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("status", alert.firing() ? "firing" : "resolved");
        shown.put("labels", alert.labels());
        shown.put("annotations", alert.annotations());
        shown.put("startsAt", Silence.time(alert.activeAt()));
        shown.put("endsAt", alert.firing() ? "0001-01-01T00:00:00Z" : Silence.time(alert.endsAt()));
        shown.put("generatorURL", "");
        shown.put("fingerprint", alert.fingerprint());
        return shown;
    }

    private static Map<String, String> common(List<Map<String, String>> all) {
        Map<String, String> common = new LinkedHashMap<>(all.get(0));
        all.forEach(one -> common.entrySet().retainAll(one.entrySet()));
        return common;
    }
}
