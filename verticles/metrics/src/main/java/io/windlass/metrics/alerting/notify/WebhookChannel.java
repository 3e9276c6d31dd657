package io.windlass.metrics.alerting.notify;

import io.windlass.edge.node.outbound.SecretFiles;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.webhook.StandardWebhooks;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Posts the JSON of Alertmanager, version 4, with the headers of Standard Webhooks.
 *
 * @param secret signs the messages; empty for none
 * @param alertsMax 0 for all
 * @param isShort whether it is the short form
 */
record WebhookChannel(Secret url, String secret, long alertsMax, HttpOptions http, boolean isShort) implements Channel {

    static WebhookChannel of(String url, String secret) {
        return new WebhookChannel(Secret.of(url), secret, 0, HttpOptions.PLAIN, true);
    }

    static WebhookChannel read(Section config, Defaults defaults) {
        Secret url = Defaults.secretUrl(config, "url");
        if (url.isEmpty()) {
            throw config.invalid("url", "it is missing");
        }
        return new WebhookChannel(url, "", config.number("max_alerts").orElse(0L), defaults.http(config), false);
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
        return Draft.one(Defaults.origin(url), Json.write(body));
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        return StandardWebhooks.post(
                        attempt.tenant(),
                        SecretFiles.read(attempt.tenant(), url),
                        secret.isEmpty() ? List.of() : List.of(secret),
                        attempt.message().id(),
                        attempt.nowMillis() / 1000,
                        attempt.message().body())
                .with(http);
    }
}
