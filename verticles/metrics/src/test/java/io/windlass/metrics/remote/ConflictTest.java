package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.Tombstone;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConflictTest extends ThreeStores {
    private static final Labels VISITS = Labels.of(Labels.METRIC, "visits_total");

    @BeforeEach
    void begin() throws IOException {
        startAll();
    }

    /** Writes values a millisecond apart. */
    private void write(String node, long time, double... values) throws IOException {
        SampleStore store = nodes.get(node).stores.of(0);
        SampleBatch batch = store.batch();
        batch.series(VISITS);
        for (int i = 0; i < values.length; i++) {
            batch.add(time + i, values[i]);
        }
        store.add(batch);
    }

    private void assertAllHave(double... values) throws IOException {
        settle();
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            expected.append(START + i).append('=').append(values[i]).append(' ');
        }
        for (String name : nodes.keySet()) {
            assertEquals(expected.toString(), samples(name, 0).get(VISITS), name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "c"})
    void theGreaterOfConcurrentValuesWinsAndSurvivesAKill(String alone) throws IOException {
        cutOff = alone;
        write("a", START, 5, 8, Series.STALE_MARKER, -2);
        write("b", START, 6, 7, -1, Double.NaN);
        pass(20);
        cutOff = "";
        assertAllHave(6, 8, -1, -2);

        NAMES.forEach(this::kill);
        start("a");
        assertAllHave(6, 8, -1, -2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstValueOfANodeWinsAlsoOnAReplicaThatHasMissedIt(boolean isRestarted) throws IOException {
        cutOff = "c";
        write("a", START, 1, 2);
        pass(1);
        if (isRestarted) {
            compact("a");
            stop("a");
            start("a");
        }
        cutOff = "";
        write("a", START, 9);

        assertAllHave(1, 2);
    }

    @Test
    void aPageOfRecentSamplesHasTheFirstValueFromAnOlderBlock() throws IOException {
        // Blocks carry the time of the file system, so all of them are old a century later.
        now += 100 * 365 * 24 * HOUR;
        pass(5);
        long time = now;
        write("a", time, 1);
        compact("a");
        pass(5);
        cutOff = "a";
        write("a", time, 9);
        cutOff = "";
        settle();

        assertEquals(time + "=1.0 ", samples("b", 0).get(VISITS));
    }

    @Test
    void aWinnerSpreadsFromTheOnlyNodeThatHeardItsKilledSender() throws IOException {
        isLost = message -> message.from().equals("a") && message.to().equals("c");
        write("b", START, 5);
        write("a", START, 6);
        pass(1);
        kill("a");

        assertAllHave(6);
    }

    @Test
    void aDeletedWinnerDoesNotReplaceTheNextValue() throws IOException {
        write("a", START, 5, 1);
        write("b", START, 6, 1);
        pass(1);
        for (Node node : nodes.values()) {
            node.stores.of(0).catchUp().delete(new Tombstone(now, "visits_total", START, START));
        }
        write("a", START, 2);

        assertAllHave(2, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void replicasAgreeAfterLossesCutsAndKills(int seed) throws IOException {
        random = new Random(seed);
        loss = 0.2;
        for (int step = 0; step < 150; step++) {
            String node = NAMES.get(random.nextInt(3));
            switch (random.nextInt(20)) {
                case 0 -> cutOff = random.nextBoolean() ? node : "";
                case 1 -> compact(node);
                case 2 -> {
                    kill(node);
                    start(node);
                }
                case 3, 4 -> pass(1);
                default -> write(node, START + step / 4 + random.nextInt(5), random.nextInt(100));
            }
        }
        loss = 0;
        cutOff = "";
        settle();

        assertEquals(samples("a", 0), samples("b", 0));
        assertEquals(samples("a", 0), samples("c", 0));
    }
}
