package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.Tombstone;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationTest extends ThreeStores {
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

    /** Lets the node whose samples are to stand scrape once a second. */
    private void scrape(String node, int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            derive(node, UP, now, 1);
            expected.append(now).append("=1.0 ");
            pass(1);
        }
    }

    private void assertAllHave(Labels... series) throws IOException {
        for (String name : NAMES) {
            assertEquals(expected.toString(), samples(name, 0).get(UP), name);
            assertEquals(Set.of(series), samples(name, 0).keySet(), name);
        }
    }

    @ParameterizedTest
    @CsvSource({"a, a, 0", "a, a, 300", "b, a, 0", "b, c, 300"})
    void theLeaderOverrulesWhatACutOffNodeHasDerivedButNotWhatItWasSent(String first, String alone, int offset)
            throws IOException {
        startAll();
        scrape(first, 60);
        cutOff = alone;
        add(alone, 0, "near", now);
        for (int second = 0; second < 43; second++) {
            // The node acts on for a moment after its return.
            cutOff = second < 40 ? alone : "";
            derive(alone, UP, now + offset, 0);
            derive(alone, Labels.of(Labels.METRIC, "ALERTS"), now, 1);
            scrape("b", 1);
        }
        scrape("b", 20);

        assertAllHave(UP, LOAD);
    }

    private static Labels about(String target, String metric) {
        return Labels.of(Labels.METRIC, metric, "job", target, "instance", target + ":80");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReturningNodeKeepsItsResultsAboutTargetsThatOnlyItReached(boolean deletes) throws IOException {
        Labels ofJob = Labels.of(Labels.METRIC, "job:load", "job", "near");
        Map<Labels, String> wanted = new TreeMap<>();
        startAll();
        pass(60);
        cutOff = "a";
        for (int second = 0; second < 40; second++) {
            for (String target : List.of("near", "far", "both")) {
                derive("a", about(target, "up"), now, target.equals("far") ? 0 : 1);
                derive("b", about(target, "up"), now, target.equals("near") ? 0 : 1);
                wanted.merge(about(target, "up"), now + "=1.0 ", String::concat);
                derive("a", about(target, "shared"), now + 300, 9);
                derive("b", about(target, "shared"), now, 2);
                wanted.merge(about(target, "shared"), now + "=2.0 ", String::concat);
                derive("a", about(target, "own"), now + 300, 7);
            }
            derive("a", ofJob, now + 300, 7);
            derive("a", Labels.of(Labels.METRIC, "total"), now + 300, 7);
            wanted.merge(about("near", "own"), (now + 300) + "=7.0 ", String::concat);
            wanted.merge(ofJob, (now + 300) + "=7.0 ", String::concat);
            pass(1);
        }
        cutOff = "";
        pass(3);
        if (deletes) {
            for (Node node : nodes.values()) {
                node.stores.of(0).catchUp().delete(new Tombstone(now, "job:load", 0, now));
            }
            wanted.remove(ofJob);
        }
        settle();

        for (String name : NAMES) {
            assertEquals(wanted, samples(name, 0), name);
        }
    }

    @Test
    void aKeptResultEndsWhenTheLeaderReachesItsTarget() throws IOException {
        startAll();
        pass(60);
        cutOff = "a";
        long cut = now;
        for (int round = 0; round < 4; round++) {
            derive("a", about("near", "up"), now, 1);
            derive("b", about("near", "up"), now, round == 1 ? 0 : 1);
            derive("a", about("near", "ALERTS"), now, 1);
            pass(10);
        }
        cutOff = "";
        settle();

        assertEquals(
                (cut + 10_000) + "=1.0 " + (cut + 20_000) + "=NaN ",
                samples("c", 0).get(about("near", "ALERTS")));
    }

    @Test
    void aSeriesThatAClientWritesIsNotRetractedAlthoughTheNodeHasOnceDerivedIt() throws IOException {
        startAll();
        derive("a", LOAD, now, 1);
        pass(60);
        cutOff = "a";
        add("a", 0, "near", now);
        pass(30);
        cutOff = "";
        pass(20);

        for (String name : NAMES) {
            assertEquals(2, count(name, 0), name);
        }
    }

    @Test
    void aMajorityWithFullDisksOverrulesNothing() throws IOException {
        startAll();
        cutOff = "a";
        full = List.of("b", "c");
        scrape("a", 60);
        full = List.of();
        cutOff = "";
        pass(20);

        assertAllHave(UP);
    }

    @ParameterizedTest
    @CsvSource({"0", "45000", "-45000"})
    void theSamplesOfTheLastRunningNodeStandWhateverItsClock(long ahead) throws IOException {
        aheadMillis = Map.of("a", ahead);
        startAll();
        scrape("a", 20);
        stop("b");
        stop("c");
        scrape("a", 60);
        start("b");
        start("c");
        scrape("a", 20);

        assertAllHave(UP);
    }

    @Test
    void aCutOffNodeIsOverruledOnlyFromTheStartOfTheMajority() throws IOException {
        startAll();
        stop("c");
        cutOff = "a";
        scrape("a", 60);
        start("c");
        pass(1);
        derive("a", UP, now, 0);
        scrape("b", 30);
        cutOff = "";
        scrape("b", 20);

        assertAllHave(UP);
    }

    @Test
    void replicasAgreeAlthoughANodeActsOnLongAfterItsReturn() throws IOException {
        startAll();
        cutOff = "a";
        pass(30);
        cutOff = "";
        scrape("a", 20);

        assertEquals(samples("a", 0), samples("b", 0));
    }

    @Test
    void aNodeThatLeadsAsSoonAsItReturnsRetractsOnlyItsPast() throws IOException {
        startAll();
        cutOff = "a";
        scrape("b", 30);
        derive("a", UP, now, 0);
        cutOff = "";
        leader = Optional.of("a");
        pass(1);
        scrape("a", 5);

        assertAllHave(UP);
    }
}
