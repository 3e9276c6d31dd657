package io.windlass.metrics.alerting.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.HttpCalls;
import io.windlass.edge.node.outbound.OutsideCalls;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The integrations against stand-ins of their services. */
class ServicesTest {
    private static final Sent DELIVERED = new Sent(true, false, "ok", 0);
    private static final Vertx VERTX = Vertx.vertx();
    private static final Outside OUTSIDE =
            new OutsideCalls(new HttpCalls(VERTX, EgressSettings.of(new AddressPolicy(List.of(), true))), null, null);
    private static final AlertGroup ONE = Groups.of(1, "down", true);

    private final StandIns services = new StandIns();
    private String token = "token";

    @AfterEach
    void stopServices() {
        services.close();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private List<Sent> send(String receiver, AlertGroup group) {
        var phone = new NotifierSettings.Phone(services.url(), StandIns.ACCOUNT, Secret.of(token), "+15550000000");
        String yaml = receiver.replace("URL", services.url()).replace("KEY", StandIns.ROUTING_KEY);
        return Groups.send(
                Groups.receiver(yaml), group, OUTSIDE, new NotifierSettings(Optional.empty(), "", phone, ""));
    }

    private JsonNode first(String path) {
        return Json.tree(services.taken(path).get(0));
    }

    private static List<Sent> refused(String words) {
        return List.of(new Sent(false, true, words, 0));
    }

    @Test
    void pagerDutyKeepsOneAlertOpenUntilAllOfTheGroupHaveEnded() {
        String pager = "pagerduty_configs: [{url: 'URL/v2/enqueue', routing_key: KEY}]";
        send(pager, ONE);
        send(pager, Groups.of(List.of(Groups.alert("h0", "", false), Groups.alert("h1", "", true))));
        assertEquals(1, services.open.size());

        assertEquals(List.of(DELIVERED), send(pager, Groups.of(2, "", false)));
        assertEquals(Set.of(), services.open);
    }

    @Test
    void aStormAndEmptyFieldsStayWithinWhatPagerDutyTakes() {
        String pager = """
                pagerduty_configs:
                  - {url: 'URL/v2/enqueue', routing_key: KEY,
                     description: '{{ range .Alerts }}{{ .Annotations.summary }}{{ end }}'}
                  - {url: 'URL/v2/enqueue', routing_key: KEY, description: '{{ .GroupLabels.a }}',
                     source: '', severity: '{{ .GroupLabels.a }}'}
                """;

        assertEquals(List.of(DELIVERED, DELIVERED), send(pager, Groups.of(2_000, "🔥".repeat(99), true)));
        JsonNode payload = first("/v2/enqueue").path("payload");
        assertEquals("🔥".repeat(1_023) + "…", payload.path("summary").asText());
        assertEquals("2000", payload.at("/custom_details/num_firing").asText());
        assertTrue(payload.at("/custom_details/firing").asText().contains("instance = h0\n"));
    }

    @Test
    void aRefusalHasItsReason() {
        assertEquals(
                refused("status 400: [routing_key is invalid]"),
                send("pagerduty_configs: [{url: 'URL/v2/enqueue', routing_key: short}]", ONE));
        assertEquals(
                refused("status 404"), send("slack_configs: [{api_url: 'URL/services/T/B/key', channel: '#no'}]", ONE));
        assertEquals(refused("status 400: error 21211"), send("phone: {to: ['123']}", ONE));
        token = "old";
        assertEquals(refused("status 401: error 20003"), send("phone: {to: ['+15551234567']}", ONE));
    }

    @Test
    void aRateLimitOrAnOutageIsTriedAgain() {
        String all = """
                phone: {to: ['+15551234567']}
                webhook_configs: [{url: 'URL/hook'}]
                slack_configs: [{api_url: 'URL/services/T/B/key'}]
                pagerduty_configs: [{url: 'URL/v2/enqueue', routing_key: KEY}]
                """;
        services.outage = 429;
        assertEquals(Set.of(new Sent(false, false, "status 429", 30)), Set.copyOf(send(all, ONE)));
        services.outage = 500;
        assertEquals(Set.of(new Sent(false, false, "status 500", 0)), Set.copyOf(send(all, ONE)));
        services.outage = 0;
        assertEquals(List.of(DELIVERED, DELIVERED, DELIVERED, DELIVERED), send(all, ONE));
        assertEquals(List.of(DELIVERED, DELIVERED), send(all, Groups.of(1, "", false)));
    }

    @Test
    void theWebApiOfSlackRefusesWithStatus200() {
        String slack = "slack_configs: [{api_url: 'URL/api/chat.postMessage', channel: '#ops',"
                + " title: '{{ .CommonAnnotations.summary }}',"
                + " http_config: {authorization: {credentials: xoxb-%d}}}]";

        assertEquals(refused("invalid_auth"), send(slack.formatted(2), ONE));
        assertEquals(List.of(DELIVERED), send(slack.formatted(1), Groups.of(1, "x".repeat(2_000), true)));
        JsonNode attachment = first("/api/chat.postMessage").at("/attachments/0");
        assertEquals("x".repeat(1_023) + "…", attachment.path("title").asText());
        assertEquals(
                "http://node.example/console/alerts",
                attachment.path("title_link").asText());
    }

    @Test
    void aCallCountsOnlyOnceItIsAnswered() {
        services.callStates.addAll(List.of("ringing", "no-answer", "in-progress"));

        assertEquals(refused("the call was not answered: no-answer"), send("phone: {to: ['+15551234567']}", ONE));
        assertEquals(List.of(DELIVERED), send("phone: {to: ['+15551234567']}", ONE));
    }

    @Test
    void twilioSaysMarkupAsText() {
        String summary = "a</Say><Dial>+1 & \uFFFF\u0001ü";
        send("phone: {to: ['+15551234567', '15557654321']}", Groups.of(1, summary, true));

        String said = " Alert. a</Say><Dial>+1 &   ü.";
        assertEquals(List.of("+15551234567" + said, "+15557654321" + said), services.taken("calls"));
        assertEquals(
                List.of(DELIVERED), send("phone: {to: ['+15551234567']}", Groups.of(2_000, "&".repeat(999), true)));
    }

    @Test
    void aWebhookLogsInAndATenantsFileIsNotRead() {
        String hook = "webhook_configs: [{url: 'URL/hook/locked', http_config: {%s}}]";

        assertEquals(refused("status 401"), send(hook.formatted(""), ONE));
        assertEquals(List.of(DELIVERED), send(hook.formatted("basic_auth: {username: a, password: b}"), ONE));
        assertEquals(
                List.of(Sent.failed("only tenant 0 may name files of the host")),
                send("webhook_configs: [{url_file: /nowhere/url}]", ONE));
    }

    @Test
    void everyAlertArrivesOnce() {
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            List<GroupedAlert> alerts = new ArrayList<>();
            for (int i = seed == 0 ? 50 : 1 + random.nextInt(200); i > 0; i--) {
                int[] points = random.ints(random.nextInt(1_000), 1, 0x800).toArray();
                alerts.add(Groups.alert("h" + i, new String(points, 0, points.length), i % 3 > 0));
            }
            services.taken.clear();
            send("webhook: {url: 'URL/hook'}", new AlertGroup("ops", "key", "", ONE.labels(), alerts, "1", "", 0));

            List<String> heard = new ArrayList<>();
            services.taken("/hook")
                    .forEach(body -> heard.addAll(Json.tree(body).path("alerts").findValuesAsText("summary")));
            assertEquals(
                    alerts.stream()
                            .map(one -> one.annotations().get("summary"))
                            .sorted()
                            .toList(),
                    heard.stream().sorted().toList(),
                    "seed " + seed);
            assertEquals(1, services.taken("/hook").size(), "seed " + seed);
        }
    }
}
