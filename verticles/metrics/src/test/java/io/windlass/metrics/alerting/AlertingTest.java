package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleFile;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlertingTest {

    private static final String DISK = """
            name: disk
            interval: 10s
            rules:
              - alert: DiskFull
                expr: disk_used > 0.9
                for: 1m
                keep_firing_for: 30s
                labels: {severity: page}
                annotations:
                  summary: "{{ $labels.host }} is {{ $value | humanizePercentage }} full"
              - record: host:disk_used:max
                expr: max by (host) (disk_used)
            """;

    private final Watched watched = new Watched();

    @BeforeEach
    void setUp() {
        watched.rules(DISK);
        watched.put(Kind.RECEIVER, "oncall", "{\"email\":{\"to\":[\"ops@example.org\"]}}");
        watched.put(Kind.ROUTE, "pages", "{\"receiver\":\"oncall\",\"group_by\":[\"host\"],\"repeat_hours\":0.5}");
    }

    private void disk(String host, double used) {
        watched.set(used, "__name__", "disk_used", "host", host);
    }

    @Test
    void anAlertIsPendingThenFiresAndEnds() {
        disk("a", 0.95);
        watched.pass(20);
        assertEquals(List.of("DiskFull PENDING"), watched.states());

        watched.pass(60);
        assertEquals(List.of("DiskFull FIRING"), watched.states());

        disk("a", 0.5);
        watched.pass(20);
        assertEquals(List.of("DiskFull FIRING"), watched.states());
        watched.pass(30);
        assertEquals(List.of("DiskFull RESOLVED"), watched.states());
        watched.pass(1_000);
        assertEquals(List.of(), watched.states());
    }

    @Test
    void aShortPeakIsNoAlert() {
        disk("a", 0.95);
        watched.pass(40);
        disk("a", 0.5);
        watched.pass(200);

        assertEquals(List.of(), watched.states());
        assertEquals(List.of(), watched.told());
    }

    @Test
    void webhooksAreToldOfEachBeginAndEndOnce() {
        disk("a", 0.95);
        watched.pass(200);
        watched.restart();
        watched.pass(100);
        disk("a", 0.5);
        watched.pass(200);
        disk("a", 0.95);
        watched.pass(100);

        List<String> told = watched.events.stream().map(Announcement::event).toList();
        assertEquals(List.of("alert.firing", "alert.resolved", "alert.firing"), told);
        assertEquals(3, watched.events.stream().map(Announcement::id).distinct().count());
        JsonNode data = Json.tree(JsonWriter.write(watched.events.get(1).data()).toString());
        assertEquals("DiskFull", data.path("alert").asText());
        assertEquals("a", data.at("/labels/host").asText());
        assertTrue(data.has("ended_at"));
    }

    @Test
    void eachGroupIsToldOnceUntilItIsRepeated() {
        disk("a", 0.95);
        disk("b", 0.99);
        watched.pass(1_500);
        assertEquals(List.of("ops@example.org: [FIRING:1] a", "ops@example.org: [FIRING:1] b"), watched.told());
        assertTrue(watched.messages.get(0).body().contains("summary: a is 95% full"));

        watched.pass(1_000);
        assertEquals(4, watched.told().size());

        disk("a", 0.5);
        watched.pass(120);
        assertEquals("ops@example.org: [RESOLVED] a", watched.told().get(4));
    }

    @Test
    void aSilenceKeepsAnAlertQuiet() {
        String wish = """
                {"matchers":[{"name":"host","value":"a|c","isRegex":true}],
                 "endsAt":"2100-01-01T00:00:00Z","createdBy":"ann","comment":"new disk"}
                """;
        Silence silence = Silence.parse(wish, "s1", watched.now());
        watched.put(Kind.SILENCE, "s1", Json.write(silence));
        disk("a", 0.95);
        disk("b", 0.95);
        watched.pass(300);

        assertEquals(List.of("ops@example.org: [FIRING:1] b"), watched.told());
    }

    @Test
    void anAlertInhibitsOthersThatShareItsLabels() {
        watched.put(
                Kind.INHIBITION,
                "power",
                "{\"source\":{\"alertname\":\"DiskFull\"},\"target\":{\"kind\":\"slow\"}," + "\"equal\":[\"host\"]}");
        watched.rules("""
                groups:
                  - name: slow
                    interval: 5s
                    rules:
                      - {alert: Slow, expr: disk_used > 0.1, labels: {kind: slow}}
                """);
        disk("a", 0.95);
        disk("b", 0.5);
        watched.pass(10);
        assertEquals(List.of(), muted());

        watched.pass(100);

        assertEquals(List.of("Slow a"), muted());
    }

    private List<String> muted() {
        List<SentAlert> all = SentAlert.all(watched.board(), "");
        return all.stream()
                .filter(new Muting(watched.board(), all, watched.now())::isMuted)
                .map(alert ->
                        alert.labels().get("alertname") + " " + alert.labels().get("host"))
                .toList();
    }

    @Test
    void recordingRulesWriteSamples() {
        disk("a", 0.25);
        watched.pass(10);

        assertEquals(0.25, watched.last("__name__", "host:disk_used:max", "host", "a"));
    }

    @Test
    void aWebhookGetsVersionFourAndPhonesRingOneAfterAnother() {
        watched.put(
                Kind.RECEIVER,
                "oncall",
                "{\"webhook\":{\"url\":\"http://127.0.0.1:9/\"},"
                        + "\"phone\":{\"to\":[\"+15551\",\"+15552\"],\"escalate_minutes\":2}}");
        disk("a", 0.95);
        watched.pass(120);

        JsonNode body = Json.tree(watched.messages.get(0).body());
        assertEquals("4", body.path("version").asText());
        assertEquals("firing", body.path("status").asText());
        assertEquals("a", body.path("alerts").get(0).path("labels").path("host").asText());
        assertEquals("Alert. a is 95% full.", watched.messages.get(1).body());
        watched.pass(99);
        assertEquals(2, watched.messages.size());
        watched.restart();
        watched.pass(1);
        assertEquals("+15552", watched.messages.get(2).to());
    }

    @Test
    void anEscalationEndsWithTheAlert() {
        watched.put(Kind.RECEIVER, "oncall", "{\"phone\":{\"to\":[\"+15551\",\"+15552\"]}}");
        disk("a", 0.95);
        watched.pass(120);
        disk("a", 0.5);
        watched.pass(600);

        assertEquals(List.of("+15551: "), watched.told());
    }

    @Test
    void rulesThatCouldNotWorkAreRefusedWithTheirPlace() {
        assertRefused("{name: x, rules: [{alert: A, expr: 'sum('}]}", "group \"x\", rule 1: could not");
        assertRefused("{name: x, rules: [{expr: up}]}", "one of 'record' or 'alert' must be set");
        assertRefused("{name: x, rules: [{alert: A, expr: up, fro: 5m}]}", "field fro not found");
        assertRefused("{name: x, rules: []}", "has no rules");
        assertRefused("{name: x, interval: soon, rules: [{alert: A, expr: up}]}", "group \"x\": not");
        assertRefused("[", "line 1, column 2");
        assertRefused("{name: x, rules: [{alert: A, expr: up, labels: {a: '{{ if }}'}}]}", "rule 1");
    }

    private static void assertRefused(String yaml, String words) {
        AlertingException refusal = assertThrows(AlertingException.class, () -> RuleFile.parse("f", yaml));
        assertTrue(refusal.getMessage().contains(words), refusal.getMessage());
    }

    @Test
    void rulesOfTheSameNameKeepTheirOwnAlerts() {
        watched.rules("""
                name: disk
                rules:
                  - {alert: Full, expr: disk_used > 0.8, for: 1m, labels: {severity: warning}}
                  - {alert: Full, expr: disk_used > 0.9, for: 1m, labels: {severity: page}}
                """);
        disk("a", 0.85);
        watched.pass(100);
        assertEquals(List.of("Full FIRING"), watched.states());
    }

    @Test
    void ruleFilesAreReadAsPeopleSaveThem() {
        String yaml = """
                name: x
                query_offset: 1m
                rules:
                  - &base
                    alert: A
                    expr: &down up == 0
                    labels: &team {team: db}
                  - {alert: B, expr: *down, labels: *team}
                  - <<: *base
                    alert: C
                """;
        RuleGroup group =
                RuleFile.parse("f", "\uFEFF" + yaml.replace("\n", "\r\n")).get(0);

        assertEquals(60_000, group.offsetMillis());
        assertEquals(
                List.of("A", "B", "C"), group.rules().stream().map(Rule::alert).toList());
        for (Rule rule : group.rules()) {
            assertEquals("up == 0", rule.expr());
            assertEquals(Map.of("team", "db"), rule.labels());
        }
        assertEquals(
                1,
                RuleFile.parse("f", "{\n\t\"rules\": [{\"alert\":\"A\",\"expr\":\"up\"}]}")
                        .size());
    }

    @Test
    void anErrorOfSyntaxNamesItsPlaceAndQuotesNoSecret() {
        String message = assertThrows(AlertingException.class, () -> Json.tree("a: 1\npassword: \"sesame\n"))
                .getMessage();

        assertTrue(message.contains("line 2, column 11") && !message.contains("sesame"), message);
    }

    @Test
    void aliasesThatMultiplyAreRefused() {
        StringBuilder yaml = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            yaml.append("a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(i, i - 1));
        }
        assertRefused(yaml.toString(), "not valid YAML");
    }

    @Test
    void aSeriesThatIsUnfitFailsItsRuleButNotItsNeighbours() {
        watched.rules("""
                name: disk
                interval: 1s
                rules:
                  - alert: Full
                    expr: disk_used
                    labels: {disk: ""}
                    annotations: {a: "{{ $labels.host }}", b: "{{ $labels.host }}"}
                """);
        disk("a", 1);
        watched.set(1, "__name__", "disk_used", "host", "a", "disk", "twin");
        disk("b".repeat(7_000), 1);
        disk("c".repeat(17_000), 1);

        watched.pass(1);
        assertEquals(List.of(Alert.TOO_LONG), watched.errors());
        assertEquals(List.of("Full FIRING", "Full FIRING"), watched.states());
    }

    @Test
    void aSilenceNeedsAnOwnerAndAReason() {
        String wish = """
                {"matchers":[{"name":"a","value":"b"}],"endsAt":"2100-01-01T00:00:00Z"}
                """;
        assertThrows(AlertingException.class, () -> Silence.parse(wish, "s1", watched.now()));
    }

    @Test
    void anAlertmanagerGetsChangesAtOnceAndRepeatsEveryMinute() {
        watched.put(Kind.RECEIVER, "oncall", "{\"alertmanager\":{\"url\":\"http://am:9093/\"}}");
        List<Long> validMillis = new ArrayList<>();
        Vertx vertx = Vertx.vertx();
        AlertmanagerClient relay = AlertmanagerClientTest.client(vertx, (call, onResult) -> {
            HttpCall post = (HttpCall) call;
            assertEquals("http://am:9093/api/v2/alerts", post.url());
            String end = Json.read(post.body(), JsonNode.class).at("/0/endsAt").asText();
            validMillis.add(Silence.millis(end) - watched.now());
        });

        for (int second = 0; second < 180; second++) {
            disk("a", second < 120 ? 0.95 : 0.5);
            watched.pass(1);
            watched.relay(relay);
        }

        vertx.close().await();
        assertEquals(List.of(240_000L, 240_000L, 0L), validMillis);
    }

    @Test
    void theRegularExpressionsOfASilenceShareOneLimit() {
        String one = "{\"name\":\"a\",\"value\":\"(a{300}){300}\",\"isRegex\":true}";
        String wish = "{\"matchers\":[%s,%1$s,%1$s],\"endsAt\":\"2100-01-01T00:00:00Z\",".formatted(one)
                + "\"createdBy\":\"ann\",\"comment\":\"repair\"}";

        AlertingException refusal = assertThrows(AlertingException.class, () -> Silence.parse(wish, "s1", 0));
        assertTrue(refusal.getMessage().contains("32 MB"), refusal.getMessage());
    }
}
