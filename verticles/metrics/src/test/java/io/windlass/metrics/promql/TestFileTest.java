package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TestFileTest {
    private static final String LOAD = "load 1m;a{n='1'} 1 2;a{n='2'} 3 4;h {{count:1 z_bucket_w:0.5 buckets:[1]}};;";

    private static TestFile.Outcome run(String lines) {
        List<TestFile.Outcome> all = TestFile.run("file", List.of((LOAD + lines).split(";", -1)));
        assertEquals(1, all.size());
        return all.get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eval instant at 0 sum(a);{} 4.001",
                "eval instant at 0 sum(a);4",
                "eval instant at 0 sum(a)",
                "eval instant at 0 a;a{n='1'} 1;a{n='1'} 1",
                "eval instant at 0 sum(a);expect fail",
                "eval instant at 0 sum(;expect fail msg: parse error",
                "eval_fail instant at 0 sum(;expected_fail_regexp other",
                "eval instant at 0 sum(a);expect warn;{} 4",
                "eval_info instant at 0 sum(a);{} 4",
                "eval instant at 0 quantile(2, a);expect no_warn;{} Inf",
                "eval instant at 0 max(h);expect no_info",
                "eval instant at 0 max(h) or min(h);expect info regex: max",
                "eval instant at 0 sort(a);expect ordered;a{n='2'} 3;a{n='1'} 1",
                "eval instant at 0 'x';expect string 'y'",
                "eval instant at 1m a{n='1'}[2m];" + "expect range vector from 1m to 2m step 1m;a{n='1'} 1 2",
                "eval range from 0 to 1m step 1m sum(a);{} 4 _",
                "eval instant at 0 h;h {{count:1 buckets:[1]}}",
                "eval instant at 0 h;h {{count:1 z_bucket_w:0.5 buckets:[1]" + " counter_reset_hint:gauge}}",
                "eval instant at 0 h;h {{count:1 z_bucket_w:0.5 buckets:[1] colour:red}}",
                "eval instant at 0 0 / 0;{} many",
                "eval instant at 0 sum(a);expect luck;{} 4",
                "eval instant at 0 no_such_function(a)",
                "set lookback 1m"
            })
    void aWrongExpectationOrAnUnknownLineFails(String lines) {
        TestFile.Outcome outcome = run(lines);

        assertTrue(outcome.fault().isPresent());
        assertEquals(Optional.empty(), outcome.flag());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "limitk(0, a) | promql-experimental-functions",
                "info(a) | promql-experimental-functions",
                "step();0 | promql-experimental-functions",
                "rate(a[1m] anchored) | promql-extended-range-selectors",
                "a + fill(0) a | promql-binop-fill-modifiers",
                "label_join(-a{n='1'}, 'n', '', '__name__');{n='a'} -1" + " | promql-delayed-name-removal",
                "sum(a offset step());{} 4 |"
            })
    void whatPrometheusHasBehindAFlagIsToldApart(String lines, String flag) {
        assertEquals(
                Optional.ofNullable(flag), run("eval instant at 0 " + lines).flag());
    }
}
