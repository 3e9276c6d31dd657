package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Function;
import io.windlass.server.it.harness.Client;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Queries that VictoriaMetrics by itself answers unlike Prometheus. */
final class ComparedQueries {
    static final String FIRST_SAMPLE_IS_NO_CHANGE = """
            idelta(sold[5m]) or increase((sold[5m])) or changes(sum(sold)[5m:1s]) > 0
              or increase(sum(sold)[5m:1s]) > 0 or delta(max(sold + changes(sold[5m]))[5m:1s]) > 0""";
    static final String QUERIES = """
            wait_bucket{le="1"}
            wait_bucket{le='1.0'}
            wait_bucket{le="1e1"}
            wait_bucket{job="shop", le != "1"}
            wait_bucket{le=~"1|5"}
            wait_bucket{le=~"^(1|10)$"}
            wait_bucket{le=~".+"}
            wait_bucket{le!~"10"}
            pause{quantile="1", le=""}
            pause{le=~"1|"}
            wait_bucket{le="1"} / ignoring(le) wait_bucket{le="10"}
            sum by (le) (max_over_time(wait_bucket{le="10"}[1m]))
            label_replace(pause, "le", 'le="1"', "", "")
            fast * on(instance) group_left up{job="shop"}
            absent(gone{job="shop", le="1"}) or absent(wait_bucket{le="1"})
            absent_over_time(gone{le="1.0", quantile="1"}[1m])
            absent(sum(gone{le="1"}))
            wait_bucket{le=~"^1$|^10$"}
            sum by (le) (increase(wait_bucket{le="1"}[5m]))
            delta(pause[5m]) + changes(pause[5m])
            increase(sum(wait_bucket)[5m:1s]) + delta(max(pause)[5m:1s])
            changes(max(delta(pause[1m]))[5m:1s]) + on() changes((pause[5m]))
            ALERTS
            count by (__name__) (max_over_time(pause[1m])) or round(max_over_time(pause[1m:1s]))
            sgn(up{job="shop"} > 1) or sgn(pause)
            """;
    static final String OVER_RESETS_AND_GAPS = """
            a
            rate(a[2m]) + irate(b[2m])
            increase(a[5m])
            resets(b[10m]) + changes(c[10m])
            deriv(c[5m]) + predict_linear(a[5m], 60)
            label_replace(a, "x", "y", "", "") / sum(a) or b
            a != (b > 200)
            absent(gone{job="x"} offset 1m) or absent(c)
            max_over_time(rate(a[1m])[10m:30s])
            timestamp(b offset 90s)
            """;

    private static final List<String> SCALARS_AND_STRINGS =
            List.of("1 + 1", "time()", "scalar(gone)", "1 > bool 2", "'text'");
    private static final Map<Expression.Type, String> ARGUMENTS = Map.of(
            Expression.Type.VECTOR,
            "up{job='shop'}",
            Expression.Type.MATRIX,
            "up{job='shop'}[1m]",
            Expression.Type.SCALAR,
            "1");

    private ComparedQueries() {}

    static void typesAndNamesAreTheSame(Client own, Client outside) {
        for (String query : SCALARS_AND_STRINGS) {
            String path = "/api/v1/query?time=1700000000&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
            assertEquals(own.get(path).expect(200).json(), outside.get(path).json(), query);
        }
        for (Function function : Function.declared()) {
            if (!function.experimental() && ARGUMENTS.keySet().containsAll(function.arguments())) {
                String call = function.arguments().stream()
                        .map(ARGUMENTS::get)
                        .collect(Collectors.joining(", ", function.name() + "(", ")"));
                assertEquals(
                        MetricsIT.ask(own, call).findValues("metric"),
                        MetricsIT.ask(outside, call).findValues("metric"),
                        call);
            }
        }
    }
}
