package io.windlass.metrics.alerting.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The requests of Telegram, of webhooks with templates, and of PagerDuty's older API. Nothing is sent. */
class IntegrationsTest {
    private static HttpCall call(String yaml, AlertGroup group) throws IOException {
        Integration only = Groups.receiver(yaml).integrations().get(0);
        return (HttpCall) only.channel()
                .call(new Channel.Attempt(0, only.notifications(group).get(0), Groups.NO_PROVIDERS, 0));
    }

    @Test
    void telegramGetsEscapedHtmlOrACutPlainText() throws IOException {
        String yaml = "telegram_configs: [{api_url: 'http://a', bot_token: '1:hush', chat_id: -7}]";
        HttpCall one = call(yaml, Groups.of(1, "<i>", true));
        JsonNode body = Json.tree(one.body());
        JsonNode many = Json.tree(call(yaml, Groups.of(99, "", false)).body());

        assertEquals("http://a/bot1:hush/sendMessage", one.url());
        assertEquals(
                "-7 HTML",
                body.get("chat_id").asText() + " " + body.get("parse_mode").asText());
        assertTrue(body.get("text").asText().contains("summary = &lt;i&gt;"), one.body());
        assertEquals(4_096, many.get("text").asText().length());
        assertFalse(many.has("parse_mode"));
        assertFalse(Receivers.masked(Json.tree(yaml)).toString().contains("hush"));
    }

    @Test
    void aWebhookExpandsItsUrlAndItsPayloadButNoTextOfAnAlert() throws IOException {
        HttpCall call = call("""
webhook_configs:
- url: 'http://a/b?job={{ .CommonLabels.job }}'
  payload:
    '{{ .Status }}': ['{{ len .Alerts }}', true, '[1] down']
    about: '{{ toJson .CommonAnnotations }}'
    hosts: '{{ range .Alerts }}- {{ println .Labels.instance }}{{ end }}'
""", Groups.of(2, "{{ 1 }}", true));

        assertEquals("http://a/b?job=node", call.url());
        assertEquals(
                "{'firing':[2,true,'[1] down'],'about':{'summary':'{{ 1 }}'},'hosts':['h0','h1']}",
                call.body().replace('"', '\''));
    }

    @Test
    void aServiceKeyGoesToTheFirstEventsApi() throws IOException {
        HttpCall call = call(
                "pagerduty_configs: [{service_key: k, url: 'http://a/v2/enqueue', description: d}]",
                Groups.of(1, "", true));
        JsonNode body = Json.tree(call.body());

        assertEquals("http://a/generic/2010-04-15/create_event.json", call.url());
        assertEquals(
                List.of("k", "trigger", "d", "1"),
                Stream.of("/service_key", "/event_type", "/description", "/details/num_firing")
                        .map(path -> body.at(path).asText())
                        .toList());
    }

    @Test
    void serviceKeysTelegramAndPayloadsAreReadWithoutWarnings() {
        for (String yaml : List.of(
                "pagerduty_configs: [{service_key: k}]",
                "telegram_configs: [{bot_token: k, chat_id: 1}]",
                "webhook_configs: [{url: 'http://a', payload: {a: b}}]")) {
            Section body = Section.of(Json.tree(yaml));
            new Receivers(Map.of()).parse(body);
            assertEquals(List.of(), body.warnings());
        }
    }

    @Test
    void aTemplateFileWarnsOnlyOfWhatNoAlertWouldCure() {
        String file = """
{{ define "ended" }}{{ range .Alerts.Resolved }}{{ .EndsAt.Rond 1 }}{{ end }}{{ end }}
{{ define "list" }}{{ range . }}{{ .EndsAt.Sub .StartsAt }}{{ end }}{{ end }}
{{ define "third" }}{{ index .Alerts 2 }}{{ end }}
""";

        assertEquals(
                List.of("ended: it fails on a sample alert: can't evaluate field Rond"),
                TemplateFiles.check(file, Map.of()));
    }
}
