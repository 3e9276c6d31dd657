package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.metrics.alertstore.Entry.Kind;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another node that takes over at any time neither forgets a message nor repeats one. */
class TakeOverTest {

    private static final String RULES = """
            name: load
            interval: 5s
            rules:
              - alert: Busy
                expr: load > 1
                for: 20s
            """;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void itTellsTheSameAsOneThatStays(long seed) {
        List<String> stays = told(seed, false);

        assertFalse(stays.isEmpty());
        assertEquals(stays, told(seed, true));
    }

    private static List<String> told(long seed, boolean restarts) {
        Random random = new Random(seed);
        Watched watched = new Watched();
        watched.rules(RULES);
        watched.put(Kind.RECEIVER, "r", "{\"phone\":{\"to\":[\"+1555\"]}}");
        watched.put(
                Kind.ROUTE,
                "all",
                "{\"receiver\":\"r\",\"group_wait_seconds\":3,\"group_interval_seconds\":20,"
                        + "\"repeat_hours\":0.05}");
        for (int i = 0; i < 100; i++) {
            String host = "host" + random.nextInt(4);
            watched.set(random.nextInt(3), "__name__", "load", "host", host);
            watched.pass(1 + random.nextInt(20));
            if (restarts) {
                watched.restart();
            }
        }
        return Stream.concat(
                        watched.messages.stream().map(one -> one.id() + one.to()),
                        watched.events.stream().map(one -> one.id() + one.event()))
                .toList();
    }

    @Test
    void aGroupGoesOnPagingAfterTheClockWasSetBack() {
        Watched watched = new Watched();
        watched.rules(RULES);
        watched.put(Kind.RECEIVER, "r", "{\"phone\":{\"to\":[\"+1555\"]}}");
        watched.put(Kind.ROUTE, "all", "{\"receiver\":\"r\",\"group_wait_seconds\":3,\"group_interval_seconds\":20}");
        watched.set(2, "__name__", "load", "host", "a");
        watched.pass(30);
        assertEquals(1, watched.messages.size());

        watched.outage(-8 * 3_600);
        watched.pass(30);
        watched.messages.clear();
        watched.set(2, "__name__", "load", "host", "b");
        watched.pass(60);

        assertEquals(1, watched.messages.size());
    }

    @Test
    void anHourlyRuleRecordsNoSecondSampleInItsHour() {
        Watched watched = new Watched();
        watched.rules("{name: g, interval: 1h, rules: [{record: cost, expr: vector(time())}]}");
        long first = watched.now();
        watched.begin();

        watched.outage(1_800);
        watched.begin();
        assertEquals(first / 1e3, watched.last("__name__", "cost"));

        watched.outage(1_800);
        watched.begin();
        assertEquals(first / 1e3 + 3_600, watched.last("__name__", "cost"));
    }

    @Test
    void newAlertsOfAnHourlyGroupSeeThePresentAndWhatTheGroupHasRecorded() {
        String group = "{name: g, interval: 1h, rules: [{record: cost, expr: vector(1)}%s]}";
        Watched watched = new Watched();
        watched.rules(group.formatted(""));
        long first = watched.now() / 1_000;
        watched.begin();
        watched.outage(1_800);

        watched.rules(group.formatted(", {alert: Past, expr: 'vector(time()) <= " + first + "'}"
                + ", {alert: Present, expr: 'vector(time()) > " + first + "'}, {alert: Costly, expr: cost}"));
        watched.begin();

        assertEquals(
                List.of("Costly", "Present"),
                watched.board().alerts.values().stream()
                        .map(Alert::name)
                        .sorted()
                        .toList());
    }
}
