package io.windlass.metrics.alerting.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.metrics.config.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Alertmanager and the receivers of a node make the same requests of the same files. */
class ParityIT {
    private static final String FIRING_ONLY = "/services/T/B/other";
    private static final List<String> PATHS =
            List.of("/hook", "/hook/few", "/services/T/B/key", FIRING_ONLY, "/v2/enqueue", "/eu/v2/enqueue");

    private static final Map<String, String> GROUP = Map.of("alertname", "HostDown", "Zone", "eu");

    @TempDir
    private Path directory;

    private static GroupedAlert alert(boolean isFiring, String... pairs) {
        Map<String, String> labels = new HashMap<>(GROUP);
        labels.put("severity", "critical");
        for (int i = 0; i < pairs.length; i += 2) {
            labels.put(pairs[i], pairs[i + 1]);
        }
        Map<String, String> annotations =
                Map.of("summary", "<" + String.join(" ", pairs) + "> ü\n\"", "runbook", "https://wiki");
        return new GroupedAlert(
                labels, annotations, isFiring, Groups.START, Groups.START + 3_725_880, "http://p/graph?a=1&b=2", "");
    }

    private static List<GroupedAlert> alerts(boolean isFirstFiring, boolean areOthersFiring) {
        return List.of(
                alert(isFirstFiring, "job", "node", "instance", "b"),
                alert(areOthersFiring, "disk", "2", "a", "1"),
                alert(areOthersFiring, "job", "node", "instance", "a"),
                alert(areOthersFiring, "disk", "2"),
                alert(areOthersFiring, "job", "api"),
                alert(areOthersFiring, "disk", "1"),
                alert(areOthersFiring, "cpu", "3"));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = ParityIT.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void webhooksSlackAndPagerDutyGetTheSameJson() throws Exception {
        try (StandIns services = new StandIns()) {
            String file = resource("alertmanager.yml").replace("STAND_INS", services.url());
            Files.writeString(directory.resolve("alertmanager.yml"), file);
            Files.writeString(directory.resolve("team.tmpl"), resource("team.tmpl"));
            Receiver receiver = Groups.configured(file, Map.of("team.tmpl", resource("team.tmpl")));
            String address = "127.0.0.1:" + FreePort.next();
            Process peer = start(address);
            try {
                for (List<GroupedAlert> alerts : List.of(
                        alerts(true, true),
                        alerts(false, true),
                        alerts(false, false).subList(1, 7))) {
                    compare(services, receiver, address, alerts);
                }
            } finally {
                peer.destroyForcibly().waitFor();
            }
        }
    }

    private Process start(String address) throws IOException {
        return new ProcessBuilder(
                        "prometheus-alertmanager",
                        "--config.file=alertmanager.yml",
                        "--storage.path=data",
                        "--cluster.listen-address=",
                        "--web.listen-address=" + address,
                        "--web.external-url=http://node.example")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** Alertmanager may flush while it takes in the alerts, so its last message counts. */
    private static void compare(StandIns services, Receiver receiver, String address, List<GroupedAlert> alerts) {
        Map<String, String> ours = new HashMap<>();
        String groupKey = "{}:{Zone=\"eu\", alertname=\"HostDown\"}";
        Groups.send(
                receiver,
                new AlertGroup("team.a", "", groupKey, GROUP, alerts, "", "http://node.example", 0),
                (call, onResult) -> {
                    ours.put(URI.create(((HttpCall) call).url()).getPath(), ((HttpCall) call).body());
                    onResult.accept(CallResult.of(200, JsonMembers.NONE));
                },
                Groups.NO_PROVIDERS);
        services.taken.clear();
        Await.until(() -> post(address, alerts));
        assertEquals(alerts.get(1).firing(), ours.containsKey(FIRING_ONLY));
        for (String path : PATHS) {
            // The end of an alert is no news without send_resolved.
            if (alerts.get(0).firing() || !path.equals(FIRING_ONLY)) {
                Await.untilAsserted(() -> assertEquals(last(services, path), Json.tree(ours.get(path)), path));
            }
        }
    }

    /** Only the address of the page of alerts differs. */
    private static JsonNode last(StandIns services, String path) {
        String body = services.taken(path).stream().reduce("{}", (earlier, later) -> later);
        return Json.tree(body.replace("/#/alerts?receiver=team%5C.a", "/console/alerts"));
    }

    private static boolean post(String address, List<GroupedAlert> alerts) {
        List<Map<String, Object>> body = alerts.stream()
                .map(alert -> Map.<String, Object>of(
                        "labels", alert.labels(),
                        "annotations", alert.annotations(),
                        "generatorURL", alert.generatorUrl(),
                        "startsAt", Instant.ofEpochMilli(alert.startsAt()).toString(),
                        "endsAt",
                                alert.firing()
                                        ? "2200-01-01T00:00:00Z"
                                        : Instant.ofEpochMilli(alert.endsAt()).toString()))
                .toList();
        try {
            var call = (HttpURLConnection)
                    URI.create("http://" + address + "/api/v2/alerts").toURL().openConnection();
            call.setRequestProperty("Content-Type", "application/json");
            call.setDoOutput(true);
            call.getOutputStream().write(Json.write(body).getBytes(StandardCharsets.UTF_8));
            return call.getResponseCode() == 200;
        } catch (IOException starting) {
            return false;
        }
    }
}
