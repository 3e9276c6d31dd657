package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restart resolves nothing, and delays only what it cannot know. */
class WarmUpTest {
    private final Watched watched = new Watched();

    @Test
    void anAlertOfARuleWaitsForItsOwnSamples() {
        watched.rules("{interval: 1s, rules: [{alert: Down, expr: up == 0}]}");
        List<String> hosts = List.of("healed", "down", "gone");
        hosts.forEach(host -> watched.set(0, "__name__", "up", "host", host));
        watched.pass(5);
        hosts.forEach(host -> watched.unset("__name__", "up", "host", host));
        watched.outage(3_600);
        watched.pass(10);
        assertEquals(List.of("Down FIRING", "Down FIRING", "Down FIRING"), watched.states());

        watched.set(1, "__name__", "up", "host", "healed");
        watched.pass(1);
        assertEquals(List.of("Down FIRING", "Down FIRING", "Down RESOLVED"), watched.states());

        watched.set(0, "__name__", "up", "host", "down");
        watched.pass(300);
        assertEquals(List.of("Down FIRING", "Down RESOLVED", "Down RESOLVED"), watched.states());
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

    @ParameterizedTest
    @CsvSource({
        "x, 110, true",
        "x, 10 90, false",
        "rate(x[2m]), 110, false",
        "rate(x[2m]), 105 115, false",
        "rate(x[2m]), 5 15 105 115, true"
    })
    void aRangeNeedsSamplesAtBothOfItsEnds(String query, String times, boolean isWhole) {
        long[] all =
                Arrays.stream(times.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        Series series = new Series(Labels.of("host", "a"), all, new double[all.length]);
        WarmUp warmUp =
                new WarmUp((matchers, from, to, budget, reader) -> reader.accept(series), 100, query, Set.of("host"));

        warmUp.select(List.of(), 0, 120, new SampleBudget(100));

        assertEquals(isWhole, warmUp.hasSamplesOf(Labels.of("host", "a")));
    }
}
