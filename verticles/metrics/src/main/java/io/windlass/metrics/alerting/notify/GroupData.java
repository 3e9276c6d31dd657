package io.windlass.metrics.alerting.notify;

import io.windlass.metrics.alerting.template.Template;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.alerting.template.TemplateStruct;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A group as Alertmanager shows it to webhooks and to templates. */
final class GroupData {

    /** The zero time of Go, which is the end of an alert that fires. */
    private static final Instant OPEN_END = Instant.parse("0001-01-01T00:00:00Z");

    private static final long STEPS = 200_000;
    private static final long STEPS_PER_ALERT = 1_000;
    private static final long STEPS_MAX = 4_000_000;

    private GroupData() {}

    /** The receiver's name as Alertmanager tells it: quoted for a regular expression. */
    static String quoted(String receiver) {
        return receiver.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
    }

    static Map<String, Object> json(AlertGroup group, String receiver) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("receiver", receiver);
        json.put("status", status(group.isFiring()));
        json.put("alerts", group.alerts().stream().map(GroupData::json).toList());
        json.put("groupLabels", new TreeMap<>(group.labels()));
        json.put("commonLabels", common(group.alerts(), GroupedAlert::labels));
        json.put("commonAnnotations", common(group.alerts(), GroupedAlert::annotations));
        json.put("externalURL", group.externalUrl());
        return json;
    }

    private static Map<String, Object> json(GroupedAlert alert) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("status", status(alert.firing()));
        json.put("labels", new TreeMap<>(alert.labels()));
        json.put("annotations", new TreeMap<>(alert.annotations()));
        json.put("startsAt", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(start(alert)));
        json.put("endsAt", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(end(alert)));
        json.put("generatorURL", alert.generatorUrl());
        json.put("fingerprint", alert.fingerprint());
        return json;
    }

    static TemplateLibrary.Fields fields(AlertGroup group, TemplateLibrary library) {
        Map<String, Object> json = json(group, quoted(group.receiver()));
        Map<String, Object> fields = capitalized(json);
        fields.put("Alerts", group.alerts().stream().map(GroupData::struct).toList());
        long steps =
                Math.min(STEPS_MAX, STEPS + STEPS_PER_ALERT * group.alerts().size());
        return library.over(new TemplateStruct(fields, json), group.now(), steps);
    }

    /**
     * Tries fields on an alert that fires, and on one that has ended, and returns the first warning. Not thread-safe.
     */
    static Function<String, Optional<String>> trial(TemplateLibrary library) {
        Map<String, String> labels = Map.of("alertname", "Sample");
        List<TemplateLibrary.Fields> samples = Stream.of(true, false)
                .map(isFiring -> new GroupedAlert(labels, Map.of("summary", "1"), isFiring, 0, 1, "", "1"))
                .map(alert -> fields(new AlertGroup("sample", "", "", labels, List.of(alert), "", "", 1), library))
                .toList();
        return field -> samples.stream()
                .flatMap(sample -> Template.warning(sample.text(field)).stream())
                .findFirst();
    }

    private static TemplateStruct struct(GroupedAlert alert) {
        Map<String, Object> json = json(alert);
        Map<String, Object> fields = capitalized(json);
        fields.put("StartsAt", start(alert));
        fields.put("EndsAt", end(alert));
        fields.put("Value", alert.value());
        return new TemplateStruct(fields, json);
    }

    private static Map<String, Object> capitalized(Map<String, Object> json) {
        Map<String, Object> fields = new LinkedHashMap<>();
        json.forEach((name, value) -> fields.put(Character.toUpperCase(name.charAt(0)) + name.substring(1), value));
        return fields;
    }

    private static String status(boolean isFiring) {
        return isFiring ? "firing" : "resolved";
    }

    private static ZonedDateTime start(GroupedAlert alert) {
        return Instant.ofEpochMilli(alert.startsAt()).atZone(ZoneId.of("UTC"));
    }

    private static ZonedDateTime end(GroupedAlert alert) {
        Instant end = alert.firing() ? OPEN_END : Instant.ofEpochMilli(alert.endsAt());
        return end.atZone(ZoneId.of("UTC"));
    }

    private static Map<String, String> common(
            List<GroupedAlert> alerts, Function<GroupedAlert, Map<String, String>> part) {
        Map<String, String> common = new TreeMap<>(part.apply(alerts.get(0)));
        alerts.forEach(alert -> common.entrySet().retainAll(part.apply(alert).entrySet()));
        return common;
    }
}
