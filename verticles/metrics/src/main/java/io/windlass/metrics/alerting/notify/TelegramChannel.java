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
import java.util.List;

/** Sends a message by the Bot API of Telegram. */
final class TelegramChannel implements Channel {
    private static final int TEXT_CHARS_MAX = 4_096;

    private final String url;
    private final Secret token;
    private final Secret chat;
    private final String message;
    private final String markup;
    private final HttpOptions http;
    private final TemplateLibrary library;
    private final ObjectNode options = Json.MAPPER.createObjectNode();

    TelegramChannel(Section config, Defaults defaults) {
        Section global = defaults.global();
        Secret own = HttpConfig.secret(config, "bot_token");
        this.url =
                Defaults.url(config, "api_url", Defaults.url(global, "telegram_api_url", "https://api.telegram.org"));
        this.token = own.isEmpty() ? HttpConfig.secret(global, "telegram_bot_token") : own;
        this.chat = HttpConfig.secret(config, "chat_id");
        if (token.isEmpty() || chat.isEmpty()) {
            throw config.invalid(token.isEmpty() ? "bot_token" : "chat_id", "it is missing");
        }
        this.message = defaults.field(config, "message", "{{ template \"telegram.default.message\" . }}");
        this.markup = config.text("parse_mode").orElse("HTML");
        if (!markup.matches("|HTML|Markdown|MarkdownV2")) {
            throw config.invalid("parse_mode", "it has to be HTML, Markdown, MarkdownV2 or empty");
        }
        this.http = defaults.http(config);
        this.library = defaults.library();
        options.put("disable_web_page_preview", true)
                .put("disable_notification", config.flag("disable_notifications", false));
        config.number("message_thread_id").ifPresent(id -> options.put("message_thread_id", id));
    }

    @Override
    public Way way() {
        return Way.TELEGRAM;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        Fields fields = GroupData.fields(group, library);
        String text = markup.equals("HTML") ? fields.html(message) : fields.text(message);
        ObjectNode body = options.deepCopy();
        // Telegram refuses an empty text, and markup that a cut has left open.
        if (text.isBlank() || text.codePointCount(0, text.length()) > TEXT_CHARS_MAX) {
            text = Texts.cut(text.isBlank() ? group.groupKey() : text, TEXT_CHARS_MAX);
        } else if (!markup.isEmpty()) {
            body.put("parse_mode", markup);
        }
        return Draft.one(chat.text() + chat.file(), Json.write(body.put("text", text)));
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        ObjectNode body = Json.read(attempt.message().body(), ObjectNode.class).put("chat_id", attempt.read(chat));
        String address = url.replaceFirst("/$", "") + "/bot" + attempt.read(token) + "/sendMessage";
        return HttpCall.post(attempt.tenant(), address, Json.write(body)).with(http);
    }
}
