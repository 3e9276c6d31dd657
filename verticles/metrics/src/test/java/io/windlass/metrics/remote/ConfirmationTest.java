package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.Tombstone;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of a node that acts alone reach the others only if no other node has led meanwhile. */
class ConfirmationTest extends ThreeStores {
    private static final Labels TOTAL = Labels.of(Labels.METRIC, "total");
    private static final Labels UP = Labels.of(Labels.METRIC, "up");
    private static final Labels LOAD = Labels.of(Labels.METRIC, "load", "host", "near");

    private final StringBuilder expected = new StringBuilder();

    private void derive(String node, Labels labels, long time, double value) throws IOException {
        SampleStore store = nodes.get(node).stores.of(0);
        SampleBatch batch = store.batch().derived();
        batch.series(labels);
        batch.add(time, value);
        store.add(batch);
    }

    /** Lets the node whose samples are to stand evaluate once a second. */
    private void evaluate(String node, int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            derive(node, TOTAL, now, 1);
            expected.append(now).append("=1.0 ");
            pass(1);
        }
    }

    private void assertAllHave(Labels... series) throws IOException {
        for (String name : NAMES) {
            assertEquals(expected.toString(), samples(name, 0).get(TOTAL), name);
            assertEquals(Set.of(series), samples(name, 0).keySet(), name);
        }
    }

    @ParameterizedTest
    @CsvSource({"a, a, 0", "a, a, 300", "b, a, 0", "b, c, 300"})
    void theLeaderOverrulesWhatACutOffNodeHasDerivedButNotWhatItWasSent(String first, String alone, int offset)
            throws IOException {
        startAll();
        leader = Optional.of(first);
        evaluate(first, 60);
        cutOff = alone;
        leader = Optional.of("b");
        add(alone, 0, "near", now);

        for (int second = 0; second < 43; second++) {
            // The node acts on for a moment after its return.
            cutOff = second < 40 ? alone : "";
            derive(alone, TOTAL, now + offset, 7);
            derive(alone, UP, now, 0);
            evaluate("b", 1);
            assertTrue(second >= 40 || samples(alone, 0).containsKey(UP));
            assertEquals(expected.toString(), samples("b", 0).get(TOTAL));
            assertFalse(samples("b", 0).containsKey(UP));
        }
        evaluate("b", 20);

        assertAllHave(TOTAL, LOAD);
    }

    @Test
    void aLeaderWithAFullDiskOverrulesNothing() throws IOException {
        startAll();
        cutOff = "a";
        full = List.of("b", "c");
        isLost = message -> full.contains(message.to()) && message.message()[0] == PAGE;
        leader = Optional.of("b");
        evaluate("a", 60);
        pass(6);
        full = List.of();
        cutOff = "";
        pass(20);

        assertAllHave(TOTAL);
    }

    @ParameterizedTest
    @CsvSource({"0", "45000", "-45000"})
    void theSamplesOfTheLastRunningNodeStandAndTheOthersWaitForThem(long ahead) throws IOException {
        aheadMillis = Map.of("a", ahead);
        startAll();
        stop("b");
        stop("c");
        evaluate("a", 60);
        start("b");
        start("c");
        leader = Optional.of("a");

        while (!nodes.get("b").holding.hasAll()) {
            pass(1);
        }
        assertEquals(expected.toString(), samples("b", 0).get(TOTAL));

        evaluate("a", 20);
        assertAllHave(TOTAL);
    }

    @Test
    void aCutOffNodeIsOverruledOnlyWhileAnotherLedEvenIfThatOneHasRestarted() throws IOException {
        startAll();
        cutOff = "a";
        evaluate("a", 60);
        pass(6);
        leader = Optional.of("b");
        derive("a", TOTAL, now + 300, 7);
        evaluate("b", 30);
        for (String name : List.of("b", "c")) {
            stop(name);
            start(name);
        }
        cutOff = "";
        evaluate("b", 20);

        assertAllHave(TOTAL);
    }

    @Test
    void ofThreeNodesThatWereAloneNonePublishes() throws IOException {
        startAll();
        isSplit = true;
        for (int second = 0; second < 30; second++) {
            derive("b", TOTAL, now + 300, 7);
            derive("c", TOTAL, now + 600, 9);
            derive("a", TOTAL, now, 0);
            pass(1);
        }
        isSplit = false;
        leader = Optional.of("a");
        evaluate("a", 20);

        assertAllHave(TOTAL);
    }

    @Test
    void aNodeThatLeadsAsSoonAsItReturnsIsNotReadyUntilItHasDroppedItsPast() throws IOException {
        startAll();
        cutOff = "a";
        leader = Optional.of("b");
        evaluate("b", 30);
        derive("a", UP, now, 0);
        cutOff = "";
        leader = Optional.of("a");

        do {
            pass(1);
        } while (!nodes.get("a").holding.hasAll());
        assertEquals(Set.of(TOTAL), samples("a", 0).keySet());

        evaluate("a", 5);
        assertAllHave(TOTAL);
    }

    @Test
    void aFailureIsPublishedAndADeletedResultStaysDeleted() throws IOException {
        startAll();
        cutOff = "a";
        long failedAt = now;
        derive("a", UP, now, 0);
        evaluate("a", 30);
        nodes.get("a").stores.of(0).catchUp().delete(new Tombstone(now, "total", 0, now));
        cutOff = "";
        leader = Optional.of("a");
        pass(20);

        assertEquals(Map.of(UP, failedAt + "=0.0 "), samples("c", 0));
    }

    @Test
    void aPeerOfTheLastReleaseSendsAShorterState() throws IOException {
        startAll();
        nodes.get("b").copies.turn();
        byte[] state = sent.stream()
                .filter(one -> one.message()[0] == 4)
                .findFirst()
                .orElseThrow()
                .message();
        state[1] = 0;

        nodes.get("a").copies.received("b", Arrays.copyOf(state, state.length - 1));

        assertEquals(List.of("c"), nodes.get("a").holding.complete());
    }

    @Test
    void aReplicaShowsALargeBatchWholeOrNotAtAll() throws IOException {
        startAll();
        SampleBatch batch = nodes.get("a").stores.of(0).batch();
        for (int i = 0; i < 100; i++) {
            batch.series(Labels.of(Labels.METRIC, "load", "host", i + "x".repeat(50_000)));
            batch.add(now, 1);
        }
        nodes.get("a").stores.of(0).add(batch);

        assertEquals(2, sent.size());
        pass(1);
        assertEquals(100, count("b", 0));
    }
}
