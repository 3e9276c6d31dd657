package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.Retention;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes that are ready give the same answers, whatever they have missed. */
class SameAnswerTest extends ThreeStores {
    private static final long DAY = 24 * HOUR;
    private static final long MIDNIGHT = START / DAY * DAY;
    private static final List<Integer> AGES = List.of(1, 10, 40);
    private static final List<String> QUERIES =
            List.of("load", "rate(load[1m])", "max_over_time(load[1h])", "sum_over_time(load[7m])");

    private final Set<String> written = new HashSet<>();
    private int disks;

    private void replaceDisk(String name) throws IOException {
        Files.move(directory.resolve(name), directory.resolve("old-" + disks++));
    }

    /** Sends one hour of a series, which may have been sent before. */
    private void backfill(String name) throws IOException {
        int host = random.nextInt(3);
        long from = MIDNIGHT - AGES.get(random.nextInt(3)) * DAY + random.nextInt(3) * HOUR;
        SampleStore store = nodes.get(name).stores.of(0);
        SampleBatch batch = store.batch();
        batch.series(Labels.of(Labels.METRIC, "load", "host", "h" + host));
        for (long time = from; time < from + HOUR; time += 15_000) {
            long turn = time / 15_000;
            batch.add(time, (double)
                    List.of(turn % 1_000, turn * turn % 97, turn / 50 % 2).get(host));
            written.add(host + " " + time);
        }
        store.add(batch);
    }

    private List<String> answers(String name) throws IOException {
        List<String> all = new ArrayList<>();
        Engine engine = new Engine(nodes.get(name).stores.of(0));
        for (String query : QUERIES) {
            for (int age : AGES) {
                long from = MIDNIGHT - age * DAY;
                QueryResult result = engine.range(query, from, from + 3 * HOUR, 240_000, new SampleBudget(999_999));
                all.add(query + " at the age " + age + result.warnings());
                for (Series series : result.series()) {
                    for (int i = 0; i < series.size(); i++) {
                        all.add(query + series.labels() + series.time(i) + "=" + series.value(i));
                    }
                }
            }
        }
        return all;
    }

    @Seeds(5)
    void nodesAgreeAfterAbsencesBacklogsBackfillsAndNewDisks(long seed) throws IOException {
        random = new Random(seed);
        startAll();
        for (String name : NAMES) {
            nodes.get(name).stores.of(0).retention(new Retention(7, 30, 365));
        }
        add("a", 0, "live", now);
        written.add("live");
        for (int step = 0; step < 25; step++) {
            String name = NAMES.get(random.nextInt(3));
            int accident = random.nextInt(10);
            if (!nodes.containsKey(name)) {
                start(name);
                awaitReady(name);
            } else if (accident < 3 && nodes.size() == 3) {
                pass(12);
                stop(name);
                if (accident == 0) {
                    replaceDisk(name);
                }
            } else if (accident < 5) {
                compact(name);
            } else {
                backfill(name);
            }
            pass(1 + random.nextInt(3));
        }
        for (String name : NAMES) {
            if (!nodes.containsKey(name)) {
                start(name);
                awaitReady(name);
            }
        }
        pass(25);
        for (String name : NAMES) {
            nodes.get(name).stores.maintain();
        }
        assertIterableEquals(answers("a"), answers("b"));
        assertIterableEquals(answers("a"), answers("c"));
    }

    /** Passes time until a node is ready; from that moment on it has every sample, once. */
    private void awaitReady(String name) throws IOException {
        for (int second = 0; second < 20 && !nodes.get(name).holding.isReady(); second++) {
            pass(1);
        }
        assertTrue(nodes.get(name).holding.isReady());
        assertEquals(written.size(), count(name, 0), 1e-6);
    }

    @Test
    void aNewDiskAnswersNoQueryWhileTheOthersAreAway() throws IOException {
        startAll();
        add("a", 0, "x", now);
        written.add("x");
        for (String name : NAMES) {
            stop(name);
        }
        replaceDisk("c");

        start("c");
        pass(60);
        assertFalse(nodes.get("c").holding.isReady());

        start("a");
        awaitReady("c");
    }

    @Test
    void twoNodesOfAClusterThatHasNeverRunAnswerQueries() throws IOException {
        start("a");
        start("b");
        pass(5);

        assertTrue(nodes.get("a").holding.isReady());
    }

    @Test
    void aNodeThatWasCutOffIsNotReadyBeforeItHasHeardTheOthers() throws IOException {
        startAll();
        pass(40);
        Node cutOff = nodes.remove("c");
        add("a", 0, "x", now);
        written.add("x");
        pass(20);

        nodes.put("c", cutOff);

        assertFalse(cutOff.holding.isReady());
        awaitReady("c");
    }

    @Test
    void samplesOfALostDiskReachTheNodeThatNeverFetchedThem() throws IOException {
        startAll();
        isLost = message -> message.from().equals("a") && message.to().equals("c");
        pass(20);
        add("a", 0, "x", now);
        pass(1);
        stop("a");
        replaceDisk("a");
        isLost = message -> message.message()[0] == PAGE && message.from().equals("a");

        start("a");
        pass(5);

        assertEquals(1, samples("c", 0).size());
    }

    @Test
    void aCopyIsKeptByANodeThatIsAtItsLimitOfSeries() throws IOException {
        startAll();
        for (int host = 0; host < 60; host++) {
            add("a", 0, "a" + host, now);
            add("b", 0, "b" + host, now);
        }
        pass(5);

        for (String name : NAMES) {
            assertEquals(120, samples(name, 0).size(), name);
        }
    }

    @Test
    void aNewDiskInAnOldClusterAndANewTenantKeepTheOldDefault() throws IOException {
        start("a");
        assertEquals(new Retention(365, 365, 365), nodes.get("a").stores.of(0).retention());
        stop("a");
        Files.delete(directory.resolve("a/0/usual"));

        startAll();

        for (String name : NAMES) {
            for (int tenant : List.of(0, 5)) {
                assertEquals(
                        new Retention(7, 30, 365),
                        nodes.get(name).stores.of(tenant).retention());
            }
        }
    }
}
