package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail about an alert comes once, whatever becomes of the node. */
class AlertsIT {
    private static final int PATIENCE_SECONDS = 30;

    private static final String RULES = """
            {"name": "disks", "interval": "1s", "rules": [
              {"alert": "DiskFull", "expr": "vector(0.95) > 0.9", "labels": {"host": "db1"}}]}
            """;

    /** Fills the pieces of a group with characters of three and four bytes. */
    private static final String LONG_TEXT = "€🔥".repeat(99_000);

    private static final String LONG_GROUP =
            "{\"rules\":[{\"alert\":\"A\",\"expr\":\"none\",\"annotations\":{\"a\":\"%s\"}}]}".formatted(LONG_TEXT);

    @TempDir
    private Path data;

    private static String next(SmallMailServer mail) throws InterruptedException {
        String letter = mail.letters().poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertNotNull(letter, "no mail came");
        return letter;
    }

    /** A kill between a delivery and its entry in the log would repeat the mail. */
    private static void awaitLoggedDeliveries(Client http) {
        Await.until(
                () -> http.get("/v1/alert-entries/0").expect(200).json().findValuesAsText("text"),
                texts -> texts.toString().matches(".*\"at\":[1-9].*"));
    }

    private static void receiversKeepTheirSecretsAndCallUploadedTemplates(Client http, SmallMailServer mail)
            throws InterruptedException {
        String receiver = """
                email_configs:
                  - {to: team@example.org, from: node@example.org, smarthost: "127.0.0.1:%d",
                     require_tls: false, auth_username: ann, auth_password: hunter2,
                     headers: {Subject: '{{ template "team" . }}'}}
                """.formatted(mail.port());
        String warned =
                http.put("/v1/receivers/team", receiver).expect(200).json().toString();
        assertTrue(warned.contains("the template team is not defined"), warned);
        String file = "/v1/alert-templates/team.tmpl";
        http.put(file, "{{ define \"team\" }}").expect(400);
        http.put(file, "{{ define \"team\" }}For {{ .Receiver }}{{ end }}").expect(200);
        http.get("/v1/alert-templates").has("/templates/0/name", "team.tmpl");
        http.post("/v1/receivers/team/test", "").has("/messages/0/result", "ok");
        assertTrue(next(mail).contains("Subject: For team\n"));
        for (String path : List.of("/v1/receivers", "/v1/alert-entries/0")) {
            assertFalse(http.get(path).expect(200).json().toString().contains("hunter2"), path);
        }
        http.delete(file).expect(200);
        http.get(file).expect(404);
    }

    @Test
    void aKilledNodeNeitherForgetsNorRepeatsAMail() throws Exception {
        try (SmallMailServer mail = new SmallMailServer()) {
            Launch launch = Launch.on(data).with("smtp.host=127.0.0.1").with("smtp.port=" + mail.port());
            try (RunningServer server = launch.asProcess().startReady()) {
                Client http = server.client();
                http.put("/v1/receivers/ops", "{\"email\":{\"to\":[\"ops@example.org\"]}}")
                        .expect(200);
                receiversKeepTheirSecretsAndCallUploadedTemplates(http, mail);
                http.put("/v1/routes/all", "{\"receiver\":\"ops\",\"group_wait_seconds\":0}")
                        .expect(200);
                http.put("/v1/routes/none", "{\"receiver\":\"nobody\"}")
                        .problem(400, "invalid-field", "not-executed", "never");
                http.put("/v1/alert-rules/disks", RULES).expect(200);
                assertTrue(next(mail).contains("Subject: [FIRING:1] DiskFull"));
                http.get("/api/v2/alerts").expect(200).has("/0/labels/host", "db1");
                awaitLoggedDeliveries(http);
                http.put("/v1/alert-rules/long", LONG_GROUP).expect(200);
                server.kill();
            }
            try (RunningServer server = launch.startReady()) {
                Client http = server.client();
                http.get("/api/v1/alerts").expect(200).has("/data/alerts/0/state", "firing");
                http.get("/v1/alert-rules/long").has("/groups/0/rules/0/annotations/a", LONG_TEXT);
                http.delete("/v1/alert-rules/disks").expect(200);
                assertTrue(next(mail).contains("Subject: [RESOLVED] DiskFull"));
                assertEquals(0, mail.letters().size());
            }
        }
    }

    @Test
    void webhooksAreToldOfAnAlert() throws Exception {
        BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        HttpServer hooks = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hooks.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
            heard.add(new String(body, StandardCharsets.UTF_8));
        });
        hooks.start();
        try (RunningServer server = Launch.on(data).startReady()) {
            Client http = server.client();
            String url = "http://127.0.0.1:" + hooks.getAddress().getPort();
            http.put("/v1/webhooks/w1", "{\"url\":\"" + url + "\",\"events\":[\"alert.*\"]}")
                    .expect(201);
            http.put("/v1/alert-rules/disks", RULES).expect(200);
            String first = heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(first.contains("\"type\":\"alert.firing\""), first);
            assertTrue(first.contains("\"host\":\"db1\""), first);
            http.delete("/v1/alert-rules/disks").expect(200);
            String second = heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(second.contains("\"type\":\"alert.resolved\""), second);
            aTestClosesItsIncident(http, url, heard);
            hooks.createContext("/hush", exchange -> {
                exchange.sendResponseHeaders(418, -1);
                exchange.close();
            });
            aTokenIsHiddenAndSurvivesAnEdit(http, url);
        } finally {
            hooks.stop(0);
        }
    }

    private static void aTestClosesItsIncident(Client http, String url, BlockingQueue<String> heard)
            throws InterruptedException {
        http.put("/v1/receivers/pager", "pagerduty_configs: [{routing_key: k, url: '" + url + "'}]")
                .expect(200);
        http.post("/v1/receivers/pager/test", "").has("/messages/0/result", "ok");
        for (String action : List.of("trigger", "resolve")) {
            assertTrue(heard.poll(PATIENCE_SECONDS, TimeUnit.SECONDS).contains("\"event_action\":\"" + action));
        }
    }

    private static void aTokenIsHiddenAndSurvivesAnEdit(Client http, String url) {
        http.put("/v1/receivers/chat", "webhook: {url: '" + url + "/hush?token=hush'}")
                .expect(200);
        for (String path : List.of("/v1/receivers", "/v1/alert-entries/0")) {
            assertFalse(http.get(path).expect(200).json().toString().contains("hush"), path);
        }
        http.put("/v1/receivers/chat", http.get("/v1/receivers/chat").json().toString())
                .expect(200);
        http.put("/v1/receivers/copy", "webhook: {url: '" + url + "/<secret>'}").expect(400);
        http.post("/v1/receivers/chat/test", "").has("/messages/0/to", url).has("/messages/0/result", "status 418");
    }

    @Test
    void aBacktestNeedsTheRightToReadMetrics() throws Exception {
        KeySecret secret = KeySecret.draw(new SecureRandom());
        String line = secret.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        try (RunningServer server = Launch.on(data).with("http.keys=" + line).startReady()) {
            Client owner = server.client().withKey(secret.text());
            Map.of("alerts:read", 403, "metrics:read", 200).forEach((grant, status) -> {
                String key = owner.post("/v1/keys", "{\"name\":\"a\",\"grants\":[\"" + grant + "\"]}")
                        .at("/key");
                owner.withKey(key)
                        .post("/v1/alert-rules/backtest", "{rule: {alert: A, expr: up}, from: 1, to: 2}")
                        .expect(status);
            });
        }
    }
}
