package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Function;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineTest {

    private static final long MINUTE = 60_000;

    private final MemorySource source = new MemorySource();
    private final Engine engine = new Engine(source);

    @ParameterizedTest
    @ValueSource(strings = {"selection", "operators", "histograms", "buckets", "durations"})
    void answersAreThoseOfTheFile(String name) throws IOException, URISyntaxException {
        Path file = Path.of(Objects.requireNonNull(getClass().getResource("/promql/" + name + ".test"))
                .toURI());

        List<TestFile.Outcome> outcomes = TestFile.run(file);

        assertEquals(
                List.of(),
                outcomes.stream().filter(one -> one.fault().isPresent()).toList());
        assertEquals(
                List.of(),
                outcomes.stream().filter(one -> one.flag().isPresent()).toList());
    }

    @Test
    void everyFunctionThatIsDeclaredIsThere() {
        source.put(Labels.of("__name__", "x_total"), 0, 1);
        for (Function function : Function.declared()) {
            String arguments =
                    function.arguments().stream().map(EngineTest::argument).collect(Collectors.joining(", "));
            String query = function.name() + "(" + arguments + ")";

            new Engine(source, true).instant(query, 0, new SampleBudget(1000));
        }
    }

    private static String argument(Expression.Type type) {
        return switch (type) {
            case SCALAR -> "0.5";
            case VECTOR -> "x_total";
            case MATRIX -> "x_total[5m]";
            case STRING -> "\"word\"";
        };
    }

    @Test
    void aRangeQueryIsSortedAndSaysWhatItDoubts() {
        source.put(Labels.of("__name__", "b"), 0, 1);
        source.put(Labels.of("__name__", "b"), MINUTE, 2);
        source.put(Labels.of("__name__", "a"), MINUTE, 3);

        QueryResult all = range("{__name__=~'.+'}", MINUTE);
        QueryResult doubtful = range("rate(b[5m])", MINUTE);

        assertEquals(QueryResult.Type.MATRIX, all.type());
        assertEquals(
                List.of("a", "b"),
                all.series().stream().map(s -> s.labels().metric()).toList());
        assertEquals(
                List.of("PromQL info: metric might not be a counter, name does not end in"
                        + " _total/_sum/_count/_bucket: \"b\" (1:6)"),
                doubtful.infos());
    }

    private QueryResult range(String query, long to) {
        return engine.range(query, 0, to, MINUTE, new SampleBudget(1000));
    }

    @Test
    void aRangeOfSamplesIsAnsweredAsTheyAre() {
        source.put(Labels.of("__name__", "b"), 10, 1);
        source.put(Labels.of("__name__", "b"), 20, 2);

        QueryResult answer = engine.instant("b[1m]", 20, new SampleBudget(1000));

        assertEquals(QueryResult.Type.MATRIX, answer.type());
        assertEquals(10, answer.series().get(0).time(0));
        assertEquals(2, answer.series().get(0).size());
    }

    @Test
    void queriesThatWouldTakeAllMemoryOrTimeAreRefused() {
        source.put(Labels.of("__name__", "b"), 10, 1);

        assertRefused("vector(1)[1y:1ms]");
        assertRefused("count_over_time(vector(1)[100y:1ms])");
        assertRefused("(".repeat(5000) + "1" + ")".repeat(5000));
        assertRefused("-".repeat(5000) + "1");
        assertRefused("1" + "+1".repeat(5000));
        assertRefused("b" + "[1m:]".repeat(5000));
        assertThrows(QueryException.class, () -> engine.instant("rate(b[5m])", 20, new SampleBudget(1000, () -> true)));
        assertThrows(QueryException.class, () -> range("b", 12_000 * MINUTE));
    }

    private void assertRefused(String query) {
        assertThrows(QueryException.class, () -> engine.instant(query, 20, new SampleBudget(1_000_000)));
    }

    @Test
    void twoMetricsThatLoseTheirNamesCollideInsideAnAggregation() {
        source.put(Labels.of("__name__", "a", "job", "api"), 0, 1);
        source.put(Labels.of("__name__", "b", "job", "api"), 0, 2);

        assertEquals(3, range("sum({job='api'})", 0).series().get(0).value(0));
        QueryException refusal = assertThrows(QueryException.class, () -> range("sum(abs({job='api'}))", 0));
        assertTrue(refusal.getMessage().contains("same labelset"), refusal.getMessage());
    }

    @Test
    void longChainsOfOperatorsAreAnswered() {
        QueryResult sum = engine.instant("1" + "+1".repeat(900), 0, new SampleBudget(10_000));

        assertEquals(901, sum.series().get(0).value(0));
    }

    @Test
    void experimentalFunctionsAreNotEnabled() {
        QueryException refusal = assertThrows(
                QueryException.class, () -> engine.instant("mad_over_time(b[5m])", 0, new SampleBudget(1000)));

        assertTrue(refusal.getMessage().endsWith("function \"mad_over_time\" is not enabled"));
    }

    @Test
    void warningsBeyondTenAreCounted() {
        for (int i = 0; i < 13; i++) {
            source.put(Labels.of("__name__", "b", "le", "bound" + i), 0, 1);
        }

        List<String> warnings = engine.instant(
                        "histogram_quantile(1, b) or histogram_quantile(0, b)", 0, new SampleBudget(1000))
                .warnings();

        assertEquals(11, warnings.size());
        assertEquals("3 more warning annotations omitted", warnings.get(10));
    }

    @Test
    void arithmeticOnDurationsIsBounded() {
        assertRefused("b[" + "(".repeat(5000) + "1" + ")".repeat(5000) + "]");
        assertRefused("b[" + "-".repeat(5000) + "1]");
        assertRefused("b[1" + "+1".repeat(5000) + "]");
    }

    @Test
    void numbersAreWrittenAsPrometheusDoes() {
        assertEquals("0.1", Numbers.text(0.1));
        assertEquals("1e-07", Numbers.text(1e-7));
        assertEquals("-1.5e+21", Numbers.text(-1.5e21));
        assertEquals("100000000000000000000", Numbers.text(1e20));
        assertEquals("+Inf", Numbers.text(Double.POSITIVE_INFINITY));
        assertEquals("NaN", Numbers.text(Double.NaN));
    }
}
