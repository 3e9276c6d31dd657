package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.Retention;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.Tombstone;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampleReplicationTest extends ThreeStores {

    @Test
    void aSampleIsOnAllNodesAMomentLater() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        pass(2);
        add("b", 7, "x", now);
        pass(1);

        assertEquals(1, samples("a", 7).size());
        assertEquals(samples("a", 7), samples("c", 7));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void whateverWasLostOrAwayAllNodesHaveTheSameInTheEnd(long seed) throws IOException {
        random = new Random(seed);
        loss = 0.01;
        for (String name : NAMES) {
            start(name);
        }
        for (int step = 0; step < 100; step++) {
            String name = NAMES.get(random.nextInt(3));
            if (!nodes.containsKey(name)) {
                start(name);
            } else if (random.nextInt(20) == 0 && nodes.size() == 3) {
                stop(name);
            } else {
                add(name, random.nextInt(2), "h" + random.nextInt(9), now - random.nextInt(60_000));
            }
            pass(random.nextInt(40));
        }
        loss = 0;
        for (String name : NAMES) {
            if (!nodes.containsKey(name)) {
                start(name);
            }
        }
        pass(60);

        for (int tenant = 0; tenant < 2; tenant++) {
            assertEquals(9, samples("a", tenant).size());
            assertEquals(samples("a", tenant), samples("b", tenant));
            assertEquals(samples("a", tenant), samples("c", tenant));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void theLastSampleOfAKilledNodeReachesAllIfItReachedOne(int secondsAway) throws IOException {
        // given a sample that only one other node has got
        for (String name : NAMES) {
            start(name);
        }
        pass(20);
        add("a", 0, "x", now);
        sent.removeIf(message -> message.to().equals("c"));
        // when the node that sent it is killed, and maybe comes back
        kill("a");
        pass(secondsAway);
        if (secondsAway == 0) {
            start("a");
        }
        pass(20);
        // then
        assertEquals(1, samples("b", 0).size());
        assertEquals(samples("b", 0), samples("c", 0));
    }

    @Test
    void aBacklogReachesANodeThatWasAwayEvenIfItRestartsWhileItCatchesUp() throws IOException {
        startAll();
        stop("c");
        add("a", 0, "backlog", now - 50 * HOUR);
        pass(1);
        compact("a");
        compact("b");
        // when it comes back, gets fresh samples but no page, and stops again
        start("c");
        isLost = message -> message.message()[0] == PAGE;
        add("a", 0, "fresh", now);
        pass(70);
        assertFalse(nodes.get("c").holding.hasAll());
        assertEquals(List.of("a", "b"), nodes.get("c").holding.complete());
        stop("c");
        isLost = message -> false;
        // The blocks have the time of the machine, which is later than the one of this test.
        assertTrue(FetchedTimes.read(directory.resolve("c/fetched")).get("a") < now - HOUR);
        start("c");
        pass(15);
        // then
        assertTrue(nodes.get("c").holding.hasAll());
        assertEquals(2, samples("c", 0).size());
        assertEquals(samples("a", 0), samples("c", 0));
    }

    @Test
    void aNewDiskGetsTheRetentionAndTheRollupsWithTheirTotalsOnce() throws IOException {
        start("a");
        Retention chosen = new Retention(2, 20, 900);
        nodes.get("a").stores.of(7).retention(chosen);
        for (int days : List.of(800, 10, 1)) {
            for (int i = 0; i < 500; i++) {
                add("a", 7, "h" + i % 2, now - days * 24L * HOUR + i * 7_003L);
            }
        }
        compact("a");
        Map<Labels, String> before = samples("a", 7);

        start("b");
        start("c");
        pass(15);
        stop("b");
        start("b");
        pass(15);

        for (String name : NAMES) {
            assertEquals(before, samples(name, 7), name);
            compact(name);
            assertEquals(before, samples(name, 7), name);
            assertEquals(1_500, count(name, 7), 1e-6, name);
            assertEquals(chosen, nodes.get(name).stores.of(7).retention());
        }
    }

    @Test
    void aDayOfOneSeriesThatExceedsAPageArrivesWhole() throws IOException {
        start("a");
        SampleBatch batch = nodes.get("a").stores.of(0).batch();
        batch.series(Labels.of(Labels.METRIC, "dense"));
        for (int i = 0; i < 600_000; i++) {
            batch.add(now - HOUR + i, i);
        }
        nodes.get("a").stores.of(0).add(batch);
        add("a", 0, "next", now - 2 * HOUR);

        start("b");
        pass(3);

        assertEquals(600_001, nodes.get("b").stores.of(0).samplesInMemory());
    }

    @Test
    void aFormerHolderDeletesItsSamplesOnlyWhenTheNewOneHasThem() throws IOException {
        placed = List.of("a");
        startAll();
        add("a", 0, "x", now);
        pass(1);
        Map<Labels, String> before = samples("a", 0);
        assertEquals(Map.of(), samples("b", 0));

        stop("a");
        placed = List.of("b");
        pass(15);
        isLost = message -> message.message()[0] == PAGE;
        start("a");
        pass(15);
        assertEquals(before, samples("a", 0));
        isLost = message -> false;
        pass(15);

        assertEquals(before, samples("b", 0));
        assertEquals(Map.of(), samples("a", 0));
    }

    @Test
    void aNodeWithoutDataGetsAllThatIsKept() throws IOException {
        start("a");
        for (int hour = 0; hour < 100; hour++) {
            add("a", 0, "x" + hour % 50, now - hour * 3_600_000L);
        }
        pass(5);
        start("b");
        pass(5);

        assertEquals(50, samples("b", 0).size());
        assertEquals(samples("a", 0), samples("b", 0));
    }

    @Test
    void aKilledNodeKeepsEverySampleThatItHasAcknowledged() throws IOException {
        start("a");
        for (int i = 1; i <= 3; i++) {
            add("a", 0, "h" + i, now);
            kill("a");
            start("a");
            assertEquals(i, samples("a", 0).size());
        }
    }

    private void delete(long fromMillis, long toMillis) throws IOException {
        for (Node node : nodes.values()) {
            node.stores.of(0).catchUp().delete(new Tombstone(now, "{host='x'}", fromMillis, toMillis));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10 * 24, 100 * 24})
    void aNodeThatMissedADeletionFollowsItAndKeepsWhatCameLater(int hoursAgo) throws IOException {
        startAll();
        long first = now - hoursAgo * HOUR;
        for (int i = 0; i < 300; i++) {
            add("a", 0, i % 3 == 0 ? "y" : "x", first + i * 1_000L);
        }
        pass(1);
        for (String name : NAMES) {
            nodes.get(name).stores.of(0).retention(new Retention(2, 20, 900));
            compact(name);
        }
        pass(5);
        stop("c");
        delete(Long.MIN_VALUE, Long.MAX_VALUE);
        add("a", 0, "x", first);
        pass(1);
        stop("a");
        stop("b");
        start("c");
        add("c", 0, "x", now);

        start("a");
        start("b");
        pass(15);

        for (String name : NAMES) {
            assertEquals(102, count(name, 0), 1e-6, name);
        }
    }

    @Test
    void aMissedDeletionTakesOnlyItsRangeAndAlsoSamplesAheadOfTheClock() throws IOException {
        startAll();
        for (long time : List.of(now - 2, now - 1, now + 9_000)) {
            add("a", 0, "x", time);
        }
        pass(1);
        stop("c");
        delete(now - 1_001, Long.MAX_VALUE);

        start("c");
        pass(15);

        for (String name : NAMES) {
            assertEquals(1, count(name, 0), name);
        }
    }
}
