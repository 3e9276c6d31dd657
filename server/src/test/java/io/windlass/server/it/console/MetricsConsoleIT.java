package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sections Metrics and Alerts, on a node with keys. */
@Tag("metrics")
@Tag("full")
class MetricsConsoleIT {
    private static final KeySecret OWNER = KeySecret.draw(new Random(7));
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    /** One alert in each state. The host of the firing one needs escapes in a matcher. */
    private static final String RULES = """
            name: disks
            interval: 1s
            rules:
              - alert: DiskFull
                expr: vector(0.95) > 0.9
                labels: {severity: page, rack: a, host: 'db "1", C:\\d'}
                annotations: {summary: "%s", runbook: "javascript:alert(1)"}
              - {alert: Slow, expr: vector(1) > 0 and vector(2) > 1, labels: {rack: a, tier: low}}
              - {alert: Warm, expr: vector(1), for: 1h, labels: {severity: warning}}
            """.formatted(MARKUP);

    private static final String ROUTING = """
            route:
              receiver: tickets
              group_wait: 1h
              routes: [{matchers: [severity = page], receiver: dba}]
            inhibit_rules: [{source_match: {severity: page}, target_match: {tier: low}}]
            receivers: [{name: tickets}, {name: dba}]
            """;

    private static final String LINES = "Chart.getChart(document.querySelector('canvas')).data.datasets"
            + ".map(line => line.label + ' ' + line.data.at(-1).y).join()";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static RunningServer server;
    private static Client owner;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        server = Launch.on(data).with("http.keys=" + line).startReady();
        owner = server.client().withKey(OWNER.text());
        user = new ConsoleUser(profile, owner.base());
        signIn(OWNER.text(), "/console/alerts", DESKTOP).sees("No alert is firing or pending.");
        owner.put("/v1/alertmanager-config", ROUTING).expect(200);
        user.loadsSampleOf("Metrics").goesTo("Alerts").clicks("Rules").clicks("Add rules");
        user.fills("File name", "disks").fills("Rules", "rules: [{alert: A}]").clicks("Add rules");
        user.browser().await("document.activeElement.matches('[name=rules][aria-invalid]')");
        user.fills("Rules", RULES).clicks("Add rules").sees("The rules are added.");
        // The sample pages nobody.
        owner.get("/v1/alert-rules/sample-disk").expect(404);
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aMetricIsFoundInTheListOrByCompletionAndIsDrawn(int width) {
        signIn(OWNER.text(), "/", width).goesTo("Metrics").fills("Name or description", "demo");
        user.clicks("Filter").seesNo("jvm_").clicks("windlass_demo_cpu_ratio");
        user.sees("sample=\"true\"").clicks("5m").findsNoFault("query");
        user.fills("PromQL query", "count(demo_cp").clicks("windlass_demo_cpu_ratio");
        user.clicks("Run query").sees("parse error");
        assertEquals(
                "count(windlass_demo_cpu_ratio",
                user.browser().evaluate("document.querySelector('[aria-invalid]').value"));
        user.fills("PromQL query", "6 * 7").clicks("Run query").seesNo("parse error");
        awaitLines("value 42");
        user.fills("PromQL query", "windlass_demo_cpu_ratio[1m]").clicks("Run query");
        user.sees("Last sample").clicks("Node history").sees("Memory in MiB");
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aJobIsAddedAndItsTargetNeedsAttention(int width) {
        String target = owner.base().getAuthority();
        signIn(OWNER.text(), "/console/metrics/jobs", width).clicks("Add scrape job");
        user.fills("Name", "shop").fills("Targets", target).fills("Path", "/health/live");
        user.fills("Interval in seconds", "1").clicks("Add scrape job").sees("not in the text");
        owner.get("/v1/scrapes/shop").has("/targets/0", target);
        String error = "line 1 is not in the text format of Prometheus";
        user.goesTo("Overview").clicks("The target " + target + " is down: " + error);
        user.sees("1 of 2 up").seesNo("own meters").findsNoFault("targets").clicks("Scrape jobs");
        user.clicks("shop").clicks("Delete").clicks("Delete").sees("No scrape jobs yet.");
        owner.get("/v1/scrapes/shop").expect(404);
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void anAlertIsSilencedAndFiresAgainWhenTheSilenceExpires(int width) {
        signIn(OWNER.text(), "/", width).sees("DiskFull is firing: " + MARKUP).clicks("1 firing");
        user.seesNo("Warm").goesTo("Alerts").sees("1 pending 0 silenced 1 inhibited");
        user.sees(MARKUP).findsNoFault("alerts").clicks("Silence", "DiskFull");
        user.fills("Owner", "ann").fills("Reason", "disk " + width).clicks("Silence");
        user.sees("Silenced alerts").sees("DiskFull").seesNo("1 firing").findsNoFault("silence");
        String disk = "/api/v2/alerts?filter=alertname%3DDiskFull";
        owner.get(disk).has("/0/status/state", "suppressed");
        user.goesTo("Alerts").clicks("Silences").clicks("Expire").clicks("Expire");
        user.sees("The silence is expired.").sees("1 firing");
        owner.get(disk).has("/0/status/state", "active");
    }

    @Test
    void anAlertLeadsToItsInhibitorAndToTheGraphOfItsRule() {
        signIn(OWNER.text(), "/console/alerts?state=inhibited", DESKTOP).clicks("Slow");
        user.sees("Inhibited by");
        awaitLines("value 1");
        user.clicks("DiskFull").sees("javascript:alert(1)");
        awaitLines("value 0.95,threshold 0.9");
        assertEquals(null, user.browser().evaluate("document.querySelector('[href^=java]')?.href"));
        user.findsNoFault("alert").clicks("DiskFull").sees("evaluated every 1s");
    }

    @Test
    void theLinksOfNotificationsLeadToTheirViews() {
        signIn(OWNER.text(), "/#/alerts?receiver=dba", DESKTOP).sees("DiskFull").seesNo("Slow");
        String source = owner.get("/api/v2/alerts?receiver=dba").at("/0/generatorURL");
        user.opens("/console/metrics?" + URI.create(source).getRawQuery(), DESKTOP);
        awaitLines("value 0.95");
        user.opens("/graph?g0.expr=1+%2B+2&g0.tab=0", DESKTOP);
        awaitLines("value 3");
        user.opens("/#/silences/new?filter=%7Bhost%3D~%22(%22%7D", DESKTOP);
        user.clicks("Create silence").fills("Owner", "ann").fills("Reason", "r");
        user.clicks("Create silence").sees("missing closing )");
        user.browser().await("document.activeElement.matches('[name=matchers][aria-invalid]')");
    }

    @Test
    void routingShowsNoSecretAndAReaderChangesNothing() {
        JsonObject webhook = JsonObject.of("url", owner.base() + "/hook?token=hush");
        owner.put("/v1/receivers/chat", JsonObject.of("webhook", webhook).encode())
                .expect(200);
        signIn(OWNER.text(), "/console/alerts/routing", PHONE).sees("severity = page dba");
        user.sees("webhook " + owner.base().getAuthority()).seesNo("hush").findsNoFault("routing");
        user.clicks("Send test").clicks("Send test").sees("failed status").seesNo("hush");
        String reader = "{\"name\":\"r\",\"grants\":[\"alerts:read\"]}";
        signIn(owner.post("/v1/keys", reader).at("/key"), "/console/alerts", DESKTOP);
        user.cannotClick("Silence").clicks("DiskFull").sees("Firing since").goesTo("Alerts");
        user.clicks("Routing").sees("Only a key with the grant alerts:operate");
    }

    private static void awaitLines(String lines) {
        user.browser()
                .await("(() => { try { return %s === '%s'; } catch { return false; } })()".formatted(LINES, lines));
    }

    private static ConsoleUser signIn(String key, String path, int width) {
        user.opens("/docs/concepts", width).browser().evaluate("sessionStorage.clear()");
        return user.opens(path, width).fills("API key", key).clicks("Sign in");
    }
}
