package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Series;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Time and identity of the alerts of rules. */
class EvaluationTest {
    private static final String PAGE = "{alert: Full, expr: vector(97) > 95, for: 10s, labels: {severity: page}}";

    private final Watched watched = new Watched();

    private void rules(String... rules) {
        watched.rules("{interval: 1s, rules: [" + String.join(", ", rules) + "]}");
    }

    private List<String> firing() {
        return watched.states().stream()
                .filter(state -> state.endsWith("FIRING"))
                .toList();
    }

    /** A second in which a counter rises by ten. */
    private void count() {
        watched.set(watched.now() / 100.0, "__name__", "errors");
        watched.pass(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 15, 100, 3_600})
    void aGapResolvesNothing(int seconds) {
        watched.set(1, "__name__", "failed");
        IntStream.range(0, 40).forEach(second -> count());
        rules(
                "{record: r, expr: 'rate(errors[12s])'}",
                "{record: mean, expr: 'avg_over_time(r[10s])'}",
                "{alert: A, expr: r > 7}",
                "{alert: B, expr: mean > 7}",
                "{alert: C, expr: 'sum_over_time(failed[30s]) > 27'}",
                "{alert: High, expr: 'rate(errors[12s]) > 13'}");
        IntStream.range(0, 20).forEach(second -> count());
        watched.pause("__name__", "errors");
        watched.outage(seconds);
        watched.pass(2);
        for (int second = 0; second < 60; second++) {
            assertEquals(List.of("A FIRING", "B FIRING", "C FIRING"), firing(), "second " + second);
            count();
        }
        watched.set(0, "__name__", "failed");
        watched.pass(20);
        assertEquals(List.of(), firing());
    }

    @Test
    void afterTwoGapsInARowARuleResolvesOnceAllItsSeriesAreBack() {
        rules("{alert: Down, expr: up == 0}");
        List<String> hosts = List.of("healed", "gone");
        hosts.forEach(host -> watched.set(0, "__name__", "up", "host", host));
        watched.pass(5);
        hosts.forEach(host -> watched.pause("__name__", "up", "host", host));
        for (int seconds : List.of(3_600, 3)) {
            watched.outage(seconds);
            watched.pass(10);
        }
        assertEquals(2, firing().size());

        watched.set(1, "__name__", "up", "host", "healed");
        watched.set(0, "__name__", "up", "host", "new");
        watched.pass(1);
        assertEquals(3, firing().size());

        watched.set(0, "__name__", "up", "host", "gone");
        watched.pass(1);
        assertEquals(2, firing().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSeriesThatEndedBetweenTwoGapsHoldsAlertsOnlyIfTheNodeWasAlone(boolean isAlone) {
        rules("{alert: Down, expr: up == 0}");
        watched.set(0, "__name__", "up", "host", "healed");
        watched.set(1, "__name__", "up", "host", "removed");
        watched.pass(10);
        watched.outage(30);
        watched.isAlone = isAlone;
        watched.pass(10);
        watched.unset("__name__", "up", "host", "removed");
        watched.pass(20);
        watched.isAlone = false;
        watched.outage(30);

        watched.set(1, "__name__", "up", "host", "healed");
        watched.pass(2);

        assertEquals(isAlone ? List.of("Down FIRING") : List.of(), firing());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12, 13, 14})
    void aSeriesWhoseAlertResolvedJustBeforeAGapHoldsNoOtherAlert(int seconds) {
        rules("{alert: Down, expr: down == 1}");
        watched.set(1, "__name__", "down", "host", "before");
        watched.pass(seconds);
        watched.unset("__name__", "down", "host", "before");
        watched.pass(1);
        watched.outage(3);
        watched.set(1, "__name__", "down", "host", "after");
        watched.pass(2);
        assertEquals(List.of("Down FIRING"), firing());

        watched.unset("__name__", "down", "host", "after");
        watched.pass(1);

        assertEquals(List.of(), firing());
    }

    @Test
    void aSeriesThatNeverReturnsDelaysTheEndOfItsAlertByFiveMinutes() {
        rules("{alert: Down, expr: up == 0}");
        watched.set(0, "__name__", "up");
        watched.pass(5);
        watched.pause("__name__", "up");
        watched.outage(3_600);

        watched.pass(299);
        assertEquals(1, firing().size());
        watched.pass(1);
        assertEquals(0, firing().size());
    }

    @Test
    void aNodeAloneHoldsNoPendingAlertForLongAndResolvesNoneAtAFreshMarker() {
        rules("{alert: Full, expr: disk > 95, for: 10m}", "{alert: Busy, expr: disk > 90}");
        watched.set(97, "__name__", "disk");
        watched.pass(8);
        watched.outage(10);
        watched.isAlone = true;
        watched.pass(5);

        watched.unset("__name__", "disk");
        watched.pass(70);

        assertEquals(List.of("Busy FIRING"), watched.states());
    }

    @Test
    void anAlertOnATargetWaitsForItsFirstScrapeAfterAGap() {
        rules("{alert: Down, expr: up == 0}");
        watched.set(1, "__name__", "up");
        watched.pass(10);
        watched.pause("__name__", "up");
        // The alert of a node that was alone, whose samples were dropped.
        watched.set(0, "__name__", "up", "host", "dropped");
        watched.pass(1);
        watched.forget("__name__", "up", "host", "dropped");
        watched.outage(30);

        watched.pass(10);
        assertEquals(List.of("Down FIRING"), firing());

        watched.set(1, "__name__", "up");
        watched.pass(1);
        assertEquals(List.of(), firing());
    }

    @Test
    void aGapDelaysNoAlertOnARecordedRatio() {
        rules("{record: r, expr: 'avg_over_time(failed[5m])'}", "{alert: Fails, expr: r > 1}");
        watched.set(0, "__name__", "failed");
        watched.pass(60);
        watched.outage(35);
        watched.pass(5);

        watched.set(100, "__name__", "failed");
        watched.pass(1);

        assertEquals(List.of("Fails FIRING"), firing());
    }

    @Test
    void aShortGapDoesNotDelayTheEndOfAnAlertOnTheNewestSample() {
        rules("{alert: Down, expr: up == 0}");
        watched.set(0, "__name__", "up");
        watched.pass(10);
        watched.outage(35);
        watched.pass(1);

        watched.set(1, "__name__", "up");
        watched.pass(1);

        assertEquals(List.of(), firing());
    }

    @Test
    void aGapDoesNotCountTowardsFor() {
        rules(PAGE);
        watched.pass(6);
        watched.outage(600);
        watched.pass(4);
        assertEquals(List.of("Full PENDING"), watched.states());
        watched.pass(1);
        assertEquals(List.of("Full FIRING"), watched.states());
    }

    @Test
    void aNodeAloneFiresButDoesNotResolveForLackOfSamples() {
        rules("{alert: Down, expr: up == 0}", "{alert: Gone, expr: absent(up)}");
        watched.set(0, "__name__", "up");
        watched.pass(5);
        watched.pause("__name__", "up");
        watched.outage(10);
        watched.isAlone = true;
        watched.pass(400);
        assertEquals(List.of("Down FIRING", "Gone FIRING"), watched.states());
    }

    @Test
    void aNodeAloneResolvesByAValueButNotByAFailedScrape() {
        rules("{alert: Full, expr: disk > 95, for: 3s}");
        watched.set(97, "__name__", "disk");
        watched.pass(8);
        watched.unset("__name__", "disk");
        watched.outage(10);
        watched.isAlone = true;
        watched.pass(400);
        assertEquals(List.of("Full FIRING"), firing());

        watched.set(50, "__name__", "disk");
        watched.pass(1);
        assertEquals(List.of(), firing());
    }

    @Test
    void aPostedAlertWaitsForItsSenderAndEndsWhenTheSenderSaysSo() {
        watched.post("[{\"labels\":{\"alertname\":\"A\"}},{\"labels\":{\"alertname\":\"B\"}}]");
        watched.pass(5);
        watched.outage(3_600);
        watched.pass(10);
        assertEquals(List.of("A FIRING", "B FIRING"), watched.states());

        String end = Silence.time(watched.now() + 2_000);
        watched.post("[{\"labels\":{\"alertname\":\"A\"},\"endsAt\":\"" + end + "\"}]");
        watched.pass(2);
        assertEquals(List.of("A RESOLVED", "B FIRING"), watched.states());

        watched.pass(300);
        assertEquals(List.of("A RESOLVED"), watched.states());
    }

    @Test
    void anAlertOutlivesTheMovesOfItsRule() {
        rules(PAGE);
        watched.pass(11);
        rules(PAGE.replace("page", "warning"), PAGE);
        watched.pass(2);
        assertEquals(List.of("Full FIRING", "Full PENDING"), watched.states());
        rules(PAGE.replace("95", "99"), PAGE.replace("95", "98"), PAGE.replace("95", "90"));
        watched.pass(2);
        assertEquals(List.of("Full FIRING"), watched.states());
        rules("{record: other, expr: vector(1)}");
        watched.rules("{name: renamed, interval: 5s, rules: [" + PAGE + "]}");
        watched.pass(6);
        assertEquals(List.of("Full FIRING"), watched.states());
    }

    @Test
    void anAlertGoesOnFromTheSamplesOfPrometheus() {
        watched.set(watched.now() / 1e3 - 60, "__name__", "ALERTS_FOR_STATE", "alertname", "Full", "severity", "page");
        rules(PAGE);
        watched.pass(1);
        assertEquals(List.of("Full FIRING"), watched.states());
    }

    @Test
    void seriesThatNoRuleWritesAnyMoreAreStale() {
        watched.set(1, "__name__", "x");
        rules("{record: a, expr: x}", "{record: b, expr: x}");
        watched.pass(1);
        rules("{record: b, expr: x * 2}");
        watched.pass(1);
        assertTrue(Series.isStale(watched.last("__name__", "a")));
        assertEquals(2, watched.last("__name__", "b"));
        watched.unset("__name__", "x");
        watched.pass(1);
        assertTrue(Series.isStale(watched.last("__name__", "b")));
    }

    @Test
    void theGlobalOffsetAppliesToGroupsThatNameNone() {
        ConfigFiles.changes("prometheus", "global: {rule_query_offset: 1m}").stream()
                .filter(piece -> !piece.text().isEmpty())
                .forEach(piece -> watched.put(piece.kind(), piece.name(), piece.text()));
        rules("{record: late, expr: time()}");
        watched.rules("{name: own, interval: 1s, query_offset: 0s, rules: [{record: prompt, expr: time()}]}");
        watched.pass(1);
        assertEquals(60, watched.last("__name__", "prompt") - watched.last("__name__", "late"));
    }

    @Test
    void aNodeThatLeadsAfterACutKeepsTheAlertOfATargetUntilItHasScrapedIt() {
        rules("{alert: Down, expr: up == 0}");
        watched.set(0, "__name__", "up");
        watched.pass(30);
        watched.isAlone = true;
        watched.pass(30);
        watched.unset("__name__", "up");
        watched.isAlone = false;
        watched.outage(3);

        watched.pass(10);
        assertEquals(List.of("Down FIRING"), firing());

        watched.set(1, "__name__", "up");
        watched.pass(1);
        assertEquals(List.of(), firing());
    }

    @Test
    void relabelingDropsAndChangesTheAlertsOfRulesUnlessItIsWrong() {
        Watched own = new Watched();
        own.rules("{interval: 1s, rules: [{alert: A, expr: vector(1)}, {alert: B, expr: vector(1)}]}");
        own.post("[{\"labels\":{\"alertname\":\"B\",\"by\":\"post\"}}]");
        own.pass(2);
        Map<String, List<String>> expected = Map.of(
                "{source_labels: [alertname], regex: B, action: drop}, {target_label: by, replacement: rule}",
                List.of("A rule", "B post"),
                "{action: wrong}",
                List.of("A null", "B null", "B post"));

        expected.forEach((steps, sent) -> {
            ConfigFiles.changes("prometheus", "alerting: {alert_relabel_configs: [" + steps + "]}").stream()
                    .filter(change -> !change.text().isEmpty())
                    .forEach(change -> own.put(change.kind(), change.name(), change.text()));
            assertEquals(
                    sent,
                    SentAlert.all(own.board(), "").stream()
                            .map(one -> one.labels().get("alertname") + " "
                                    + one.labels().asMap().get("by"))
                            .sorted()
                            .toList());
        });
    }

    @Test
    void alertsThatRelabelingMergesAreAnnouncedOnce() {
        Watched own = new Watched();
        own.config("{route: {receiver: a, group_wait: 1s, group_interval: 1s},"
                + " receivers: [{name: a, webhook_configs: [{url: 'http://hook'}]}]}");
        ConfigFiles.changes("prometheus", "alerting: {alert_relabel_configs: [{action: labeldrop, regex: replica}]}")
                .stream()
                .filter(change -> !change.text().isEmpty())
                .forEach(change -> own.put(change.kind(), change.name(), change.text()));
        own.rules("{interval: 1s, rules: [{alert: A, expr: load > 0}]}");

        for (int second = 0; second < 20; second++) {
            own.set(second < 10 ? 1 : 0, "__name__", "load", "replica", "a");
            own.set(second < 5 ? 0 : 1, "__name__", "load", "replica", "b");
            own.pass(1);
        }

        assertEquals(1, own.webhooks().size());
    }
}
