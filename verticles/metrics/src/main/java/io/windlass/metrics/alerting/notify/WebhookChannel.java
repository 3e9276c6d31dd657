package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.webhook.StandardWebhooks;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.template.TemplateLibrary;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Posts the JSON of Alertmanager, version 4, with the headers of Standard Webhooks.
 *
 * @param secret signs the messages; empty for none
 * @param alertsMax 0 for all
 * @param isShort whether it is the short form
 */
record WebhookChannel(
        Secret url,
        String secret,
        long alertsMax,
        HttpOptions http,
        boolean isShort,
        boolean isTemplate,
        Optional<JsonNode> payload,
        TemplateLibrary library)
        implements Channel {

    static WebhookChannel of(String url, String secret) {
        return new WebhookChannel(
                Secret.of(url), secret, 0, HttpOptions.PLAIN, true, false, Optional.empty(), TemplateLibrary.EMPTY);
    }

    static WebhookChannel read(Section config, Defaults defaults) {
        boolean isTemplate = isTemplate(config, defaults);
        Secret url = isTemplate ? HttpConfig.secret(config, "url") : Defaults.secretUrl(config, "url");
        if (url.isEmpty()) {
            throw config.invalid("url", "it is missing");
        }
        return new WebhookChannel(
                url,
                "",
                config.number("max_alerts").orElse(0L),
                defaults.http(config),
                false,
                isTemplate,
                WebhookPayload.read(config, defaults),
                defaults.library());
    }

    /** A malformed template is refused at its upload; one that 0.3.0 has stored stays a plain URL. */
    private static boolean isTemplate(Section config, Defaults defaults) {
        try {
            return defaults.field(config, "url", "").contains("{{");
        } catch (QueryException malformed) {
            config.unsupported("url", "it is not a valid template");
            return false;
        }
    }

    @Override
    public Way way() {
        return Way.WEBHOOK;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        List<GroupedAlert> all = group.alerts();
        List<GroupedAlert> told =
                alertsMax == 0 ? all : all.stream().limit(alertsMax).toList();
        String receiver = isShort ? group.receiver() : GroupData.quoted(group.receiver());
        Map<String, Object> body = GroupData.json(group.with(told, ""), receiver);
        body.put("version", "4");
        body.put("groupKey", group.groupKey());
        body.put("truncatedAlerts", all.size() - told.size());
        Supplier<Fields> fields = () -> GroupData.fields(group.with(told, ""), library);
        // The subject of a webhook is its expanded URL.
        String address = isTemplate ? fields.get().text(url.text()).strip().replace(" ", "%20") : "";
        String json = Json.write(payload.isPresent() ? WebhookPayload.expanded(payload.get(), fields.get()) : body);
        return List.of(new Draft(Defaults.origin(url), address, json));
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        return StandardWebhooks.post(
                        attempt.tenant(),
                        attempt.message().subject().isEmpty()
                                ? attempt.read(url)
                                : attempt.message().subject(),
                        secret.isEmpty() ? List.of() : List.of(secret),
                        attempt.message().id(),
                        attempt.nowMillis() / 1000,
                        attempt.message().body())
                .with(http);
    }
}
