package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Triggers and resolves one alert of PagerDuty for each group, by its Events API v2, or v1 with a service key. */
final class PagerDutyChannel implements Channel {
    private static final int FIELD_CHARS_MAX = 1_024;
    private static final int LINK_CHARS_MAX = 2_000;

    /** PagerDuty takes 512,000 bytes; the rest is for the routing key. */
    private static final int EVENT_BYTES_MAX = 511_000;

    private static final Map<String, String> DETAILS = Map.of(
            "firing", "{{ template \"pagerduty.default.instances\" .Alerts.Firing }}",
            "resolved", "{{ template \"pagerduty.default.instances\" .Alerts.Resolved }}",
            "num_firing", "{{ len .Alerts.Firing }}",
            "num_resolved", "{{ len .Alerts.Resolved }}");

    private final boolean isV1;
    private final String url;
    private final Secret routingKey;
    private final HttpOptions http;
    private final TemplateLibrary library;
    private final Map<String, String> event = new LinkedHashMap<>();
    private final Map<String, String> payload = new LinkedHashMap<>();
    private final Map<String, String> details = new TreeMap<>(DETAILS);
    private final List<Map<String, String>> images;
    private final List<Map<String, String>> links;

    PagerDutyChannel(Section config, Defaults defaults) {
        Secret service = HttpConfig.secret(config, "service_key");
        Secret routing = HttpConfig.secret(config, "routing_key");
        String address = Defaults.url(config, "url", defaults.pagerDutyUrl());
        this.isV1 = !service.isEmpty();
        this.url = isV1 ? address.replace("/v2/enqueue", "/generic/2010-04-15/create_event.json") : address;
        this.routingKey = isV1 ? service : routing;
        if (routingKey.isEmpty()) {
            throw config.invalid("routing_key", "it is missing");
        }
        defaults.field(config, isV1 ? "service_key" : "routing_key", "");
        this.http = defaults.http(config);
        this.library = defaults.library();
        this.images = items(config, "images", List.of("src", "alt", "href"), defaults);
        this.links = items(config, "links", List.of("href", "text"), defaults);
        event.put("client", defaults.field(config, "client", usual("client")));
        event.put("client_url", defaults.field(config, "client_url", usual("clientURL")));
        payload.put("summary", defaults.field(config, "description", usual("description")));
        payload.put("source", defaults.field(config, "source", event.get("client")));
        payload.putAll(defaults.fields(config, List.of("severity", "class", "component", "group")));
        String severity = payload.get("severity");
        if (!severity.contains("{{") && !severity.matches("|critical|error|warning|info")) {
            throw config.invalid("severity", "it has to be critical, error, warning or info");
        }
        Section given = config.section("details");
        details.putAll(defaults.fields(given, given.names()));
    }

    private static String usual(String name) {
        return "{{ template \"pagerduty.default." + name + "\" . }}";
    }

    private static List<Map<String, String>> items(
            Section config, String name, List<String> members, Defaults defaults) {
        List<Section> items = Defaults.items(config, name);
        List<Map<String, String>> read =
                items.stream().map(item -> defaults.fields(item, members)).toList();
        items.forEach(Section::end);
        return read;
    }

    @Override
    public Way way() {
        return Way.PAGERDUTY;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        Fields fields = GroupData.fields(group, library);
        Map<String, Object> body = Defaults.expanded(event, fields, LINK_CHARS_MAX);
        if (routingKey.text().contains("{{")) {
            body.put("routing_key", Texts.cut(fields.text(routingKey.text()), FIELD_CHARS_MAX));
        }
        body.put("dedup_key", Texts.sha256(group.groupKey()));
        body.put("event_action", group.isFiring() ? "trigger" : "resolve");
        Map<String, Object> shown = Defaults.expanded(payload, fields, FIELD_CHARS_MAX);
        // PagerDuty refuses an event without these.
        shown.putIfAbsent("summary", Texts.cut(group.groupKey(), FIELD_CHARS_MAX));
        shown.putIfAbsent("source", "Windlass");
        shown.putIfAbsent("severity", "error");
        body.put("payload", shown);
        putItems(body, "images", images, "src", fields);
        putItems(body, "links", links, "href", fields);
        Map<String, String> custom = new TreeMap<>();
        details.forEach((name, text) -> custom.put(name, Texts.cut(fields.text(text), EVENT_BYTES_MAX)));
        shown.put("custom_details", custom);
        // The details are cut rather than dropped, so the counts and the first alerts arrive.
        for (int most = EVENT_BYTES_MAX; most > 1 && isTooLong(body); most /= 2) {
            int chars = most;
            custom.replaceAll((name, text) -> Texts.cut(text, chars));
        }
        return Draft.one(Defaults.origin(Secret.of(url)), Json.write(body));
    }

    private static boolean isTooLong(Map<String, Object> body) {
        return Json.write(body).getBytes(StandardCharsets.UTF_8).length > EVENT_BYTES_MAX;
    }

    private static void putItems(
            Map<String, Object> body, String name, List<Map<String, String>> items, String needed, Fields fields) {
        List<Map<String, Object>> shown = items.stream()
                .map(item -> Defaults.expanded(item, fields, LINK_CHARS_MAX))
                .filter(item -> item.containsKey(needed))
                .toList();
        if (!shown.isEmpty()) {
            body.put(name, shown);
        }
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        ObjectNode body = (ObjectNode) Json.tree(attempt.message().body());
        if (!body.has("routing_key")) {
            body.put("routing_key", attempt.read(routingKey));
        }
        if (isV1) {
            body.set("service_key", body.remove("routing_key"));
            body.set("incident_key", body.remove("dedup_key"));
            body.set("event_type", body.remove("event_action"));
            body.set("description", body.at("/payload/summary"));
            body.set("details", body.at("/payload/custom_details"));
            body.remove(List.of("payload", "images", "links"));
        }
        return HttpCall.post(attempt.tenant(), url, Json.write(body)).with(http);
    }
}
