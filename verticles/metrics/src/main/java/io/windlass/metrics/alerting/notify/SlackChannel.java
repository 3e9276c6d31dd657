package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Posts a message with one attachment to an incoming webhook of Slack, or to chat.postMessage. */
final class SlackChannel implements Channel {
    private static final int TITLE_CHARS_MAX = 1_024;

    /** Slack cuts a message here. */
    private static final int TEXT_CHARS_MAX = 40_000;

    private static final int ITEM_CHARS_MAX = 4_000;

    private final Secret url;
    private final HttpOptions http;
    private final TemplateLibrary library;
    private final Map<String, String> message = new LinkedHashMap<>();
    private final Map<String, String> attachment = new LinkedHashMap<>();
    private final List<Field> table = new ArrayList<>();
    private final List<Action> actions = new ArrayList<>();
    private final List<String> markdownIn;
    private final boolean linksNames;

    private record Field(Map<String, String> texts, boolean isShort) {}

    /** A button; {@code confirm} is empty if it asks nothing. */
    private record Action(Map<String, String> texts, Map<String, String> confirm) {}

    private SlackChannel(Section config, Defaults defaults) {
        Secret own = Defaults.secretUrl(config, "api_url");
        this.url = own.isEmpty() ? defaults.slackUrl() : own;
        if (url.isEmpty()) {
            throw config.invalid("api_url", "it is missing, and so is global.slack_api_url");
        }
        this.http = defaults.http(config);
        this.library = defaults.library();
        this.linksNames = config.flag("link_names", false);
        this.markdownIn = config.has("mrkdwn_in") ? config.texts("mrkdwn_in") : List.of("fallback", "pretext", "text");
    }

    static SlackChannel read(Section config, Defaults defaults) {
        SlackChannel slack = new SlackChannel(config, defaults);
        slack.message.put("channel", defaults.field(config, "channel", ""));
        slack.message.put("text", defaults.field(config, "message_text", ""));
        for (String name : List.of("username", "icon_emoji", "icon_url")) {
            slack.message.put(name, defaults.field(config, name, usual(name)));
        }
        for (String name : "title title_link pretext text fallback callback_id footer color".split(" ", -1)) {
            slack.attachment.put(name, defaults.field(config, name, usual(name)));
        }
        slack.attachment.putAll(defaults.fields(config, List.of("image_url", "thumb_url")));
        boolean areShort = config.flag("short_fields", false);
        for (Section field : Defaults.items(config, "fields")) {
            Defaults.require(field, "title", "value");
            Map<String, String> texts = defaults.fields(field, List.of("title", "value"));
            slack.table.add(new Field(texts, field.flag("short", areShort)));
            field.end();
        }
        Defaults.items(config, "actions").forEach(one -> slack.actions.add(action(one, defaults)));
        return slack;
    }

    private static String usual(String name) {
        return "{{ template \"slack.default." + name.replace("_", "") + "\" . }}";
    }

    private static Action action(Section action, Defaults defaults) {
        Defaults.require(action, "type", "text", action.has("name") ? "name" : "url");
        Map<String, String> texts = defaults.fields(action, List.of("type", "text", "url", "style", "name", "value"));
        Map<String, String> question = Map.of();
        if (action.has("confirm")) {
            Section confirm = action.section("confirm");
            Defaults.require(confirm, "text");
            question = defaults.fields(confirm, List.of("text", "title", "ok_text", "dismiss_text"));
            confirm.end();
        }
        action.end();
        if (action.has("url")) {
            // A link only opens; the other members are for buttons that call an app.
            texts.keySet().removeAll(List.of("name", "value"));
            return new Action(texts, Map.of());
        }
        return new Action(texts, question);
    }

    @Override
    public Way way() {
        return Way.SLACK;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        Fields fields = GroupData.fields(group, library);
        Map<String, Object> body = Defaults.expanded(message, fields, TEXT_CHARS_MAX);
        if (linksNames) {
            body.put("link_names", true);
        }
        Map<String, Object> shown = Defaults.expanded(attachment, fields, TEXT_CHARS_MAX);
        shown.computeIfPresent("title", (name, text) -> Texts.cut((String) text, TITLE_CHARS_MAX));
        List.of("text", "fallback", "callback_id", "footer").forEach(name -> shown.putIfAbsent(name, ""));
        if (!table.isEmpty()) {
            shown.put("fields", table.stream().map(one -> shown(one, fields)).toList());
        }
        if (!actions.isEmpty()) {
            shown.put("actions", actions.stream().map(one -> shown(one, fields)).toList());
        }
        shown.put("mrkdwn_in", markdownIn);
        body.put("attachments", List.of(shown));
        String to = (String) body.getOrDefault("channel", Defaults.origin(url));
        return Draft.one(Texts.line(to, TITLE_CHARS_MAX), Json.write(body));
    }

    private static Map<String, Object> shown(Field field, Fields fields) {
        Map<String, Object> shown = Defaults.expanded(field.texts(), fields, ITEM_CHARS_MAX);
        shown.put("short", field.isShort());
        return shown;
    }

    private static Map<String, Object> shown(Action action, Fields fields) {
        Map<String, Object> shown = Defaults.expanded(action.texts(), fields, ITEM_CHARS_MAX);
        if (!action.confirm().isEmpty()) {
            shown.put("confirm", Defaults.expanded(action.confirm(), fields, ITEM_CHARS_MAX));
        }
        return shown;
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        String address = attempt.read(url);
        return HttpCall.post(attempt.tenant(), address, attempt.message().body())
                .with(http);
    }
}
