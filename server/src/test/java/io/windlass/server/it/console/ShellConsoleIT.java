package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell of the console and its sections for operators, on a node with keys. */
@Tag("full")
class ShellConsoleIT {
    private static final KeySecret OWNER = KeySecret.draw(new Random(5));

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
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @Test
    void aWrongKeyIsNamedAndAKeyThatEndsSignsItsTabOut() {
        var key = owner.post("/v1/keys", "{\"name\":\"brief\",\"grants\":[\"read\"]}")
                .expect(201);
        signIn("windlass_wrong", "/console/cluster", PHONE).sees("does not know this key");
        user.findsNoFault("sign-in");
        signIn(key.at("/key"), "/console/cluster", PHONE).sees("Partitions");
        owner.delete("/v1/keys/" + key.at("/key_id")).expect(200);
        user.browser().arrive("document.title === 'Windlass' && document.forms[0].key");
        user.sees("Sign in to Windlass").seesNo("Partitions");
    }

    @Test
    void actionsBeyondTheGrantsOfAKeyAreDisabled() {
        String key = key(3, "\"webhooks:read\",\"keys:read\",\"wallet:write:shop-\",\"score\"");
        signIn(key, "/console/webhooks", DESKTOP).sees("tenant 3").cannotClick("Add webhook");
        user.goesTo("Keys").sees("wallet:write:shop-").cannotClick("Create key");
        user.goesTo("Overview").cannotClick("Load all samples").findsNoFault("few-grants");
        user.searches("shop-1").sees("This key cannot search all webhooks.");
        Object allowed = user.browser().evaluate("""
                                import('/console/core/session.js').then(({ may }) => [
                                  'wallet:write', 'wallet:write:shop-1', 'wallet:write:bank',
                                  'wallet:read', 'leaderboards:write', 'leaderboards:read',
                                  'keys:write', 'cluster:operate'].filter(may).join())""");
        assertEquals("wallet:write,wallet:write:shop-1,leaderboards:write", allowed);
        signIn(key(3, "\"keys:read\""), "/console/search?q=shop-1", DESKTOP)
                .sees("Nothing that this key can read was found.");
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void theSampleFillsTheOverviewAndTheSearchFindsItsObjects(int width) {
        signIn(key(width, "\"read\",\"write\",\"operate\""), "/", width);
        user.sees("Welcome to Windlass").seesNo("curl").findsNoFault("overview-empty");
        user.clicks("Show a first request", "Wallet").sees("curl -X PUT");
        user.clicks("Load all samples").clicks("Load all samples").sees("The sample is loaded.");
        user.sees("Needs attention").sees("5 businesses").seesNo("Load sample");
        user.sees("48.00 SAMPLE of the payment sample-disputed is disputed").sees("sample-mails has dead letters");
        user.sees("SampleDiskFull is firing").sees("Firing alerts 1").sees("Queue lag 3 messages");
        user.findsNoFault("overview");
        user.searches("sample-harbour").sees("Hotel Harbour").sees("Business Harbour");
        user.findsNoFault("search");
        user.searches("sample-orders").sees("ordered lunch");
        assertEquals(true, user.browser().evaluate("location.pathname.startsWith('/console/queue/')"));
        user.searches("<b>nothing</b>").sees("<b>nothing</b>").sees("Nothing was found");
        user.goesTo("Overview").clicks("Remove samples").clicks("Remove samples");
        user.sees("The sample is removed.").seesNo("Checking…").seesNo("5 businesses");
        user.seesNo("is disputed").seesNo("has dead letters");
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aWebhookIsAddedAndItsFailureNeedsAttention(int width) {
        String name = "w" + width;
        signIn(OWNER.text(), "/", width).goesTo("Webhooks").clicks("Add webhook");
        user.fills("Name", name).fills("URL", "ftp://localhost/").fills("Events", "shop.*");
        user.clicks("Add webhook").browser().await("document.activeElement.name === 'url'");
        user.findsNoFault("field-error").fills("URL", owner.base() + "/health/live");
        user.clicks("Add webhook");
        user.sees("whsec_").clicks("Done").sees("No event has matched yet.");
        String message = "{\"message_id\":\"" + name + "\",\"event\":\"shop.opened\",\"data\":{}}";
        owner.post("/v1/webhooks/announcements", message).has("/webhooks", "1");
        user.sees("shop.opened").findsNoFault("webhook");
        user.goesTo("Webhooks").sees(name + " failing").findsNoFault("webhooks");
        user.browser().await("/^[0-9]+ (s|min)$/.test(document.querySelector('td[data-label=Lag]')?.innerText)");
        user.goesTo("Overview").sees("The webhook " + name + " is failing").searches(name);
        user.clicks("Delete").clicks("Delete").sees("No webhooks yet.");
        owner.get("/v1/webhooks/" + name).expect(404);
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aKeyIsCreatedAndTheLoadOfTheNodeIsDrawn(int width) {
        signIn(OWNER.text(), "/console/keys", width).clicks("Create key");
        user.fills("Name", "k" + width).clicks("Create key").sees("Choose at least one grant.");
        user.fills("Metrics: read", "true").fills("Wallet: write", "true").clicks("Limit a system to some names");
        user.fills("Wallet: names begin with", "shop-").findsNoFault("grants").clicks("Create key");
        String key = (String) user.sees("Copy the key").browser().evaluate(shown("dialog pre"));
        owner.withKey(key)
                .get("/v1/whoami")
                .has("/grants/0", "wallet:write:shop-")
                .has("/grants/1", "metrics:read")
                .has("/runs_cluster", "false");
        user.clicks("Done").sees("k" + width).findsNoFault("keys");
        user.goesTo("Cluster").sees("leader").findsNoFault("cluster").clicks("Load");
        user.browser()
                .await("Chart.getChart(document.querySelectorAll('canvas')[1])"
                        + ".data.datasets[1].data.some(point => point.y > 0)"
                        + " || !fetch('/v1/accounts')");
        user.findsNoFault("load");
    }

    @Test
    void theNodeServesItsPagesAndNoOtherResource() {
        Client anybody = server.client();
        for (String path : List.of("", "/", "/hotel", "/wallet/", "/wallet/accounts/a.js", "/core/api.js")) {
            anybody.get("/console" + path).expect(200);
        }
        for (String path : List.of("nothing", "core", "%2E%2E/sample/sample.json", "a%2F..%2Fx.js")) {
            anybody.get("/console/" + path).expect(404);
        }
        String tag = anybody.get("/console/main.js").header("ETag");
        anybody.startGet("/console/main.js", "If-None-Match", tag).join().expect(304);
        anybody.get("/v1/whoami").expect(401);
    }

    private static String key(int tenant, String grants) {
        String body = "{\"name\":\"k\",\"tenant\":" + tenant + ",\"grants\":[" + grants + "]}";
        return owner.post("/v1/keys", body).expect(201).at("/key");
    }

    private static String shown(String selector) {
        return "document.querySelector('" + selector + "').textContent";
    }

    private static ConsoleUser signIn(String key, String path, int width) {
        user.opens("/docs/concepts", width).browser().evaluate("sessionStorage.clear()");
        return user.opens(path, width).fills("API key", key).clicks("Sign in");
    }
}
