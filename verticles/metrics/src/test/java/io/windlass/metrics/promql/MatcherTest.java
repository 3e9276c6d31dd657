package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatcherTest {

    private static final Labels API = Labels.of("job", "api", "__name__", "up", "empty", "");

    @ParameterizedTest
    @CsvSource({
        "le, EQUAL, 1, 1.0, true",
        "le, EQUAL, 1.0, 1, true",
        "quantile, EQUAL, 0, 0.0, true",
        "le, EQUAL, 1000000, 1e+06, true",
        "le, EQUAL, 1.0E-4, 0.0001, true",
        "le, EQUAL, 1, 10.0, false",
        "le, EQUAL, 1, '', false",
        "le, NOT_EQUAL, 1, 1.0, false",
        "le, MATCHES, 1|5, 5.0, true",
        "le, MATCHES, 5[.]0, 5.0, true",
        "le, MATCHES, 1|5, +Inf, false",
        "le, NOT_MATCHES, 1|5, 5.0, false",
        "version, EQUAL, 1, 1.0, false"
    })
    void boundsMatchInEitherSpelling(String name, Matcher.Kind kind, String value, String stored, boolean matches) {
        assertEquals(matches, Matcher.of(name, kind, value).matches(stored));
    }

    @Test
    void regularExpressionsMatchTheWholeValue() {
        assertTrue(Matcher.of("job", Matcher.Kind.MATCHES, "a.*|b").matches(API));
        assertFalse(Matcher.of("job", Matcher.Kind.MATCHES, "ap").matches(API));
        assertTrue(Matcher.of("job", Matcher.Kind.NOT_MATCHES, "ap").matches(API));
    }

    @Test
    void aMissingLabelIsEmpty() {
        assertTrue(Matcher.of("pool", Matcher.Kind.EQUAL, "").matches(API));
        assertTrue(Matcher.of("pool", Matcher.Kind.MATCHES, ".*").matches(API));
        assertFalse(Matcher.of("pool", Matcher.Kind.NOT_EQUAL, "").matches(API));
    }

    @Test
    void aMalformedExpressionIsRefusedWithItsReason() {
        QueryException refusal =
                assertThrows(QueryException.class, () -> Matcher.of("job", Matcher.Kind.MATCHES, "a("));

        assertEquals(QueryException.Kind.BAD_DATA, refusal.kind());
        assertTrue(refusal.getMessage().startsWith("error parsing regexp: "));
    }

    @Test
    void anExpressionThatBacktracksForeverElsewhereIsQuick() {
        String value = "a".repeat(50_000) + "b";

        assertFalse(Matcher.of("job", Matcher.Kind.MATCHES, "(a+)+").matches(value));
    }

    @Test
    void labelsAreSortedAndHaveNoEmptyValues() {
        assertEquals("{__name__=\"up\", job=\"api\"}", API.toString());
        assertEquals(Labels.of("__name__", "up", "job", "api"), API);
        assertEquals(Labels.of("job", "api"), API.withoutMetric());
    }

    @Test
    void aQueryLoadsNoMoreSamplesThanItMay() {
        SampleBudget budget = new SampleBudget(10);
        budget.take(10);

        assertThrows(QueryException.class, () -> budget.take(1));
    }

    @Test
    void nestedRepetitionsAreRefusedBeforeTheyAreUnrolled() {
        assertThrows(QueryException.class, () -> Matcher.of("a", Matcher.Kind.MATCHES, "(([)]{1000}){1,1000}){1000,}"));
        assertTrue(Matcher.of("a", Matcher.Kind.MATCHES, "(\\d{1,3}\\.){3}[0-9]{1,3}")
                .matches("10.0.0.1"));
    }

    @Test
    void theExpressionsOfOneTextShareOneLimit() {
        String one = "a=~'(a{300}){300}',";
        Engine.check("x{" + one + "}");

        for (String many : List.of(one.repeat(3), "a='b',".repeat(100_000))) {
            for (Executable parse :
                    List.<Executable>of(() -> Engine.check("x{" + many + "}"), () -> Matchers.parse(many))) {
                QueryException refusal = assertThrows(QueryException.class, parse);
                assertEquals(QueryException.Kind.BAD_DATA, refusal.kind());
                assertTrue(refusal.getMessage().contains("32 MB"), refusal.getMessage());
            }
        }
    }
}
