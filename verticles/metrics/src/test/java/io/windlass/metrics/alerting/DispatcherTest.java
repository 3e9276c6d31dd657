package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DispatcherTest {
    private static final String RULE = "{interval: 1s, rules: [{alert: Down, expr: up == 0%s}]}";

    private static final String FILE = """
            route: {receiver: ops, group_wait: 5s, group_interval: 20s, repeat_interval: 50s%s}
            receivers:
              - name: ops
                webhook_configs: [{url: "http://127.0.0.1:9/", send_resolved: %s}]
            """;

    private final Watched watched = new Watched();

    @BeforeEach
    void setUp() {
        watched.rules(RULE.formatted(""));
        watched.config(FILE.formatted("", true));
    }

    private void up(String host, int value) {
        watched.set(value, "__name__", "up", "instance", host);
    }

    /** The webhooks so far: the second, then the firing (+) and resolved (-) hosts. */
    private List<String> heard() {
        List<String> heard = new ArrayList<>();
        watched.webhooks().forEach(post -> {
            StringBuilder line = new StringBuilder().append(post.second());
            for (JsonNode alert : post.body().path("alerts")) {
                line.append(alert.path("status").asText().equals("firing") ? " +" : " -");
                line.append(alert.at("/labels/instance").asText());
            }
            heard.add(line.toString());
        });
        return heard;
    }

    @Test
    void aGroupWaitsThenTellsChangesAtItsIntervalAndRepeatsAtTheFirstOneAfterThat() {
        up("a", 0);
        watched.pass(7);
        up("b", 0);
        watched.pass(85);
        up("a", 1);
        up("b", 1);
        watched.pass(100);

        assertEquals(List.of("6 +a", "26 +a +b", "86 +a +b", "106 -a -b"), heard());
        assertEquals(Map.of(), watched.board().snapshot().of(Kind.GROUP));
    }

    @Test
    void anAlertIsItsLabelsAlsoInAGroupOfTheLastRelease() {
        up("a", 0);
        watched.pass(10);
        String route = watched.board().routes.get(0).id();
        watched.put(
                Kind.GROUP,
                NotifiedGroup.key(route, Map.of()),
                Json.write(Map.of(
                        "route",
                        route,
                        "labels",
                        Map.of(),
                        "last_at",
                        watched.now(),
                        "firing",
                        watched.board().alerts.keySet())));
        watched.pass(1);
        watched.rules(RULE.formatted("").replace("[", "[{alert: Down, expr: up == 2, labels: {a: b}}, "));
        watched.pass(40);

        assertEquals(List.of("6 +a"), heard());
    }

    @Test
    void anAlertThatFlapsBetweenFlushesIsToldOnce() {
        for (int second = 0; second < 50; second++) {
            up("a", second % 5 == 3 ? 1 : 0);
            watched.pass(1);
        }

        assertEquals(List.of("6 +a"), heard());
    }

    @Test
    void theEndOfAnAlertIsToldAlthoughItIsPendingAgain() {
        watched.rules(RULE.formatted(", for: 30s"));
        up("a", 0);
        watched.pass(40);
        up("a", 1);
        watched.pass(2);
        up("a", 0);
        watched.pass(40);

        assertEquals(List.of("36 +a", "56 -a", "78 +a"), heard());
    }

    @Test
    void theEndOfAnAlertOutlivesALongGroupInterval() {
        watched.config(FILE.formatted("", true).replace("20s", "20m").replace("50s", "1h"));
        up("a", 0);
        watched.pass(10);
        up("a", 1);
        watched.pass(1_200);

        assertEquals(List.of("6 +a", "1206 -a"), heard());
        assertEquals(List.of(), watched.states());
    }

    @Test
    void aFlatRouteTellsAnEndAtOnceUntilItsGroupFlaps() {
        watched.config("");
        watched.put(Kind.RECEIVER, "r", "{\"webhook\":{\"url\":\"http://127.0.0.1:9/\"}}");
        watched.put(Kind.ROUTE, "all", "{\"receiver\":\"r\",\"group_wait_seconds\":0}");
        for (int second = 0; second < 100; second++) {
            up("a", second / 5 % 2);
            watched.pass(1);
        }
        watched.pass(300);

        assertEquals(List.of("1 +a", "6 -a", "11 +a", "311 -a"), heard());
    }

    @Test
    void aMutedRouteSendsAtTheFirstFlushAfterItsTimeInterval() {
        watched.config(FILE.formatted(", routes: [{mute_time_intervals: [early]}]", true) + """
                        time_intervals:
                          - name: early
                            time_intervals: [{times: [{start_time: "08:00", end_time: "08:01"}]}]
                        """);
        up("a", 0);
        watched.pass(70);

        assertEquals(List.of("66 +a"), heard());
    }

    @Test
    void aWebhookHasTheKeysAndLinksOfAlertmanager() {
        watched.config(FILE.formatted(
                ", routes: [{match_re: {instance: a|b}, matchers: [alertname = Down],"
                        + " group_by: [instance, alertname]}]",
                true));
        up("a", 0);
        watched.pass(10);

        JsonNode body = watched.webhooks().get(0).body();
        assertEquals(
                "{}/{alertname=\"Down\",instance=~\"^(?:a|b)$\"}:{alertname=\"Down\"," + " instance=\"a\"}",
                body.path("groupKey").asText());
        assertEquals(Watched.URL, body.path("externalURL").asText());
        assertEquals(
                Watched.URL + "/console/metrics?expr=up+%3D%3D+0",
                body.at("/alerts/0/generatorURL").asText());
    }

    @Test
    void theGlobalsOfPrometheusTimeTheRulesAndLabelTheirAlerts() {
        watched.put(
                Kind.CONFIG,
                "prometheus/0",
                "global: {evaluation_interval: 7s, external_labels: {site: x, instance: lost}}");
        watched.rules("rules: [{alert: A, expr: up, annotations: {a: '{{ $externalLabels.site }}"
                + " {{ $externalURL }}'}}]");
        up("a", 0);
        watched.pass(20);

        JsonNode alert = watched.webhooks().get(0).body().at("/alerts/0");
        assertEquals(
                "{\"alertname\":\"A\",\"instance\":\"a\",\"site\":\"x\"}",
                alert.path("labels").toString());
        assertEquals("x " + Watched.URL, alert.at("/annotations/a").asText());
        assertEquals(7_000, watched.board().rules.get("rules/rules").intervalMillis());
    }

    @Test
    void twoThousandAlertsOfAGroupArriveAndEndOnceAcrossARestart() {
        watched.config(FILE.formatted("", true).replace("5s", "0s").replace("20s", "2s"));
        for (int value : new int[] {0, 1}) {
            for (int host = 0; host < 2_000; host++) {
                up("h" + host, value);
            }
            watched.pass(1);
            watched.restart();
            watched.pass(3);
        }

        assertEquals(
                List.of("firing 2000", "resolved 2000"),
                watched.webhooks().stream()
                        .map(one -> one.body().path("status").asText()
                                + " "
                                + one.body().path("alerts").size())
                        .toList());
        assertEquals(Map.of(), watched.board().snapshot().of(Kind.GROUP));
    }

    @Test
    void anAlertOnBothSidesOfAnInhibitionIsMutedOnlyByAPureSource() {
        watched.config(FILE.formatted("", true)
                + "inhibit_rules: [{source_matchers: ['instance=~a|b|c'],"
                + " target_match_re: {instance: b|c|d}}]");
        List.of("b", "c", "d").forEach(host -> up(host, 0));
        watched.pass(10);
        up("a", 0);
        watched.pass(20);

        assertEquals(List.of("6 +b +c", "26 +a"), heard());
    }

    @Seeds(10)
    void notificationsAreThoseOfAModelOfAlertmanagerWhateverRestarts(long seed) {
        Random random = new Random(seed);
        Model model = new Model(random.nextBoolean());
        watched.config(FILE.formatted("", model.sendsResolved));
        Set<String> down = new TreeSet<>();
        for (int second = 1; second <= 600; second++) {
            String host = "h" + random.nextInt(3);
            if (random.nextInt(second / 100 % 2 == 0 ? 8 : 40) == 0) {
                up(host, down.remove(host) || !down.add(host) ? 1 : 0);
            }
            if (random.nextInt(10) == 0) {
                watched.restart();
            }
            watched.pass(1);
            model.pass(second, down);
        }

        assertTrue(model.heard.size() > 2);
        assertEquals(model.heard, heard());
    }

    /** One aggregation group with its timer, and the notification log of one integration. */
    private static final class Model {
        final List<String> heard = new ArrayList<>();
        final boolean sendsResolved;
        private final Map<String, Boolean> alerts = new TreeMap<>();
        private Set<String> told = Set.of();
        private int toldAt;
        private int flushAt;

        Model(boolean sendsResolved) {
            this.sendsResolved = sendsResolved;
        }

        void pass(int second, Set<String> firing) {
            flushAt = alerts.isEmpty() ? second + 5 : flushAt;
            alerts.replaceAll((host, before) -> false);
            firing.forEach(host -> alerts.put(host, true));
            if (second != flushAt) {
                return;
            }
            flushAt += 20;
            boolean isDue = firing.isEmpty()
                    ? !told.isEmpty()
                    : !told.containsAll(firing)
                            || (sendsResolved && alerts.containsValue(false))
                            || second - toldAt >= 50;
            StringBuilder line = new StringBuilder();
            alerts.forEach((host, fires) -> line.append(fires ? " +" + host : sendsResolved ? " -" + host : ""));
            if (isDue) {
                told = Set.copyOf(firing);
                toldAt = second;
            }
            if (isDue && !line.isEmpty()) {
                heard.add(second + line.toString());
            }
            alerts.values().removeIf(fires -> !fires);
        }
    }
}
