package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryRoomTest {
    private static final long MINUTE = 60_000;
    private static final int STEPS = 200;

    private final MemoryPool pool = new MemoryPool("queries", 200_000);
    private final QueryRoom room = new QueryRoom(pool, 1);

    /** 400 counters that rise by 1 a second; their samples take six times the pool. */
    private final Engine engine = new Engine((matchers, from, to, budget, reader) -> {
        long[] times = LongStream.range(0, STEPS).map(step -> step * MINUTE).toArray();
        double[] values =
                LongStream.of(times).mapToDouble(time -> time / 1_000.0).toArray();
        for (int i = 0; i < 400; i++) {
            budget.take(STEPS);
            reader.accept(new Series(Labels.of(Labels.METRIC, "x_total", "id", "i" + i), times, values));
        }
    });

    private Series range(String query) {
        try (SampleBudget budget = room.ofRequest(0, () -> false)) {
            return budget.run(() -> engine.range(query, 150 * MINUTE, (STEPS - 1) * MINUTE, MINUTE / 10, budget))
                    .series()
                    .get(0);
        } finally {
            assertEquals(0, pool.used());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sum(rate(x_total[5m])) | 400",
                "avg(100 - 2 * 10 * irate(x_total[5m])) | 80",
                "count(x_total > 5) | 400",
                "max(clamp_max(-abs(x_total), -1)) | -9000",
                "stddev(x_total) | 0",
                "sum(rate(x_total[5m])) / count(x_total) | 1"
            })
    void anAggregationHoldsOneSeriesAtATime(String query, double first) {
        assertEquals(first, range(query).value(0), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum(rate(x_total[5m]))", "stddev(x_total / 7)", "avg(sum_over_time(x_total[5h]))"})
    void spareMemoryChangesNoResult(String query) {
        SampleBudget ample = new SampleBudget(Long.MAX_VALUE);
        QueryResult piped = engine.range(query, 150 * MINUTE, (STEPS - 1) * MINUTE, MINUTE / 10, ample);

        assertArrayEquals(range(query).values(), piped.series().get(0).values());
    }

    @Test
    void aResultBeyondTheMemoryIsRefusedForGood() {
        QueryException refusal = assertThrows(QueryException.class, () -> range("rate(x_total[5m])"));

        assertEquals(QueryException.Kind.EXECUTION, refusal.kind());
        assertTrue(refusal.getMessage().contains("memory for queries"), refusal.getMessage());
    }

    @Test
    void requestsLeaveMemoryToRules() {
        try (SampleBudget dashboard = room.ofRequest(0, () -> false);
                SampleBudget late = room.ofRequest(1, () -> true);
                SampleBudget rule = room.ofRule(0, () -> false)) {
            dashboard.takeBytes(150_000);

            assertEquals(
                    QueryException.Kind.UNAVAILABLE,
                    assertThrows(
                                    QueryException.class,
                                    () -> late.run(() -> {
                                        late.take(1);
                                        return 0;
                                    }))
                            .kind());
            assertEquals(
                    400,
                    rule.run(() -> engine.instant("count(x_total)", MINUTE, rule))
                            .series()
                            .get(0)
                            .value(0));
        }
    }

    @Test
    void aQueryBeginsAgainWhenAnotherHasReturnedItsMemory() {
        SampleBudget other = room.ofRequest(0, () -> false);
        other.takeBytes(150_000);
        // The waiting query asks whether it is late, and the other one ends at that moment.
        try (SampleBudget waiting = room.ofRequest(0, () -> {
            other.close();
            return false;
        })) {
            int[] attempts = {0};
            waiting.run(() -> {
                attempts[0]++;
                waiting.takeBytes(100_000);
                return 0;
            });

            assertEquals(2, attempts[0]);
        }
    }

    @Test
    void aLongQueryLetsAShortOneHaveItsTurn() {
        SampleBudget slow = room.ofRequest(0, () -> false);
        boolean isServed = slow.run(() -> {
            CompletableFuture<Boolean> rule = CompletableFuture.supplyAsync(
                    () -> room.ofRule(0, () -> false).run(() -> true));
            Stream.generate(rule::isDone).takeWhile(isDone -> !isDone).forEach(again -> slow.checkTime());
            return rule.join();
        });

        assertTrue(isServed);
    }

    @Test
    void aQueryWaitsForTheMemoryThatItLackedAlthoughItHasReturnedIt() {
        SampleBudget other = room.ofRequest(0, () -> false);
        other.takeBytes(150_000);
        try (SampleBudget waiting = room.ofRequest(0, () -> {
            other.close();
            return false;
        })) {
            int[] attempts = {0};
            waiting.run(() -> {
                assertTrue(++attempts[0] <= 2, "it begins again without waiting");
                // As a selection of series does.
                try {
                    waiting.takeBytes(100_000);
                } finally {
                    waiting.releaseBytes(100_000);
                }
                return 0;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum(topk(1, x_total))",
                "quantile(0.5, x_total)",
                "sum(x_total / x_total)",
                "sum(x_total or x_total)",
                "sum(x_total{id=~'[i0-9]{1,1000}'})",
                "label_replace(vector(1), 'a', 'b', 'c', '[i0-9]{1,1000}')"
            })
    void operandsAndRegularExpressionsCount(String query) {
        QueryException refusal = assertThrows(QueryException.class, () -> range(query));

        assertEquals(QueryException.Kind.EXECUTION, refusal.kind());
        assertTrue(refusal.getMessage().contains("memory for queries"), refusal.getMessage());
    }

    @Test
    @Tag("alone")
    void nestedParametersHoldNoColumnsBesideTheBudget() {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        String query = "x";
        for (int depth = 0; depth < 40; depth++) {
            query = "quantile_over_time(scalar(" + query + "), x[1m])";
        }
        long before = threads.getCurrentThreadAllocatedBytes();
        Engine innermost = new Engine((matchers, from, to, budget, reader) -> {
            long bytes = threads.getCurrentThreadAllocatedBytes() - before;
            assertTrue(bytes < 32_000_000, bytes + " bytes");
            throw QueryException.timeout("enough");
        });
        // A column of these steps has 1.6 MB.
        String whole = "max_over_time(" + query + "[200000s:1s])";

        assertThrows(QueryException.class, () -> innermost.instant(whole, 0, new SampleBudget(1_000_000)));
    }

    @Test
    void onAFullNodeALargeQueryIsRefusedAtOnceAndRulesKeepTheirRoom() {
        MemoryPool node = new MemoryPool("all parts", 10_000_000);
        QueryRoom full = new QueryRoom(node.part("queries", 200_000, 2_000_000), 1);
        node.acquire(node.free());
        try (SampleBudget large = full.ofRequest(0, () -> false);
                SampleBudget dashboard = full.ofRequest(0, () -> false);
                SampleBudget rule = full.ofRule(0, () -> true)) {
            QueryException refusal = assertThrows(QueryException.class, () -> large.takeBytes(300_000));
            assertEquals(QueryException.Kind.EXECUTION, refusal.kind());
            assertTrue(refusal.getMessage().contains("the node is full"), refusal.getMessage());

            dashboard.takeBytes(200_000);
            rule.takeBytes(100_000);
            assertThrows(QueryException.class, () -> rule.takeBytes(1));
        }
    }
}
