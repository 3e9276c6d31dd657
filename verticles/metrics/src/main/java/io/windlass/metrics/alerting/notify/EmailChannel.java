package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends the mail of an item of {@code email_configs}.
 *
 * @param letter of templates
 * @param relay empty for the node's
 */
record EmailChannel(Letter letter, Optional<MailCall.Relay> relay, TemplateLibrary library) implements Channel {

    private static final int LIST_CHARS_MAX = 5_000;

    static EmailChannel read(Section config, Defaults defaults) {
        Smarthost host = defaults.smtp().with(config, "");
        Section given = config.section("headers");
        Map<String, String> headers = headers(given, defaults);
        if (host.relay().isEmpty() && (!host.equals(Smarthost.NONE) || claimsSender(headers))) {
            throw config.invalid(
                    "smarthost",
                    "it is missing: a sender, a login and TLS can be set only for a relay of your"
                            + " own; without them mail goes through the node's relay");
        }
        String subject = headers.remove("Subject");
        Letter letter = new Letter(
                host.relay().isEmpty() ? "" : addresses(config, "from", host.from(), defaults),
                addresses(config, "to", "", defaults),
                subject == null ? "{{ template \"email.default.subject\" . }}" : subject,
                headers,
                defaults.field(config, "text", ""),
                defaults.field(config, "html", "{{ template \"email.default.html\" . }}"));
        return new EmailChannel(letter, host.relay(), defaults.library());
    }

    private static boolean claimsSender(Map<String, String> headers) {
        return headers.containsKey("From") || headers.containsKey("Sender");
    }

    private static Map<String, String> headers(Section given, Defaults defaults) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        defaults.fields(given, given.names()).forEach((name, text) -> {
            if (!name.matches("(?i)(?!content-|mime-)[!-9;-~]{1,76}")) {
                throw given.invalid(name, "this header cannot be set");
            }
            if (headers.put(name, text) != null) {
                throw given.invalid(name, "this header is given twice");
            }
        });
        return headers;
    }

    private static String addresses(Section config, String name, String usual, Defaults defaults) {
        String field = defaults.field(config, name, usual);
        String list = field.isEmpty() ? usual : field;
        try {
            if (!list.contains("{{")) {
                Letter.check(list);
            }
        } catch (IllegalArgumentException malformed) {
            throw config.invalid(name, list.isEmpty() ? "it is missing" : malformed.getMessage());
        }
        return list;
    }

    @Override
    public Way way() {
        return Way.EMAIL;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        Fields fields = GroupData.fields(group, library);
        String to = Texts.line(fields.text(letter.to()), LIST_CHARS_MAX);
        Map<String, String> headers = new TreeMap<>();
        letter.headers().forEach((name, text) -> headers.put(name, line(text, fields)));
        Letter rendered = new Letter(
                line(letter.from(), fields),
                to,
                line(letter.subject(), fields),
                headers,
                fields.text(letter.text()),
                fields.html(letter.html()));
        return Draft.one(to, Json.write(rendered));
    }

    private static String line(String template, Fields fields) {
        return Texts.line(fields.text(template), Letter.LINE_CHARS_MAX);
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        return Json.read(attempt.message().body(), Letter.class).call(attempt, relay);
    }
}
