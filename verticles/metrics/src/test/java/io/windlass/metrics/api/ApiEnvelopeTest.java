package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ApiEnvelopeTest {
    private static String written(QueryResult.Type type, long[] times, double... values) throws IOException {
        List<Series> series = List.of(new Series(Labels.of("a", "é\""), times, values));
        QueryResult answer = new QueryResult(type, series, "text", List.of("w"), List.of());
        return ApiEnvelope.result(answer, 1_500, new SampleBudget(99)).body().toString();
    }

    @Test
    void answersLookAsThoseOfPrometheus() throws IOException {
        long[] times = {0, 1_435_781_451_050L, 1_435_781_452_000L};
        assertEquals(
                "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":"
                        + "[{\"metric\":{\"a\":\"é\\\"\"},"
                        + "\"values\":[[0,\"+Inf\"],[1435781451.050,\"-0.001\"],"
                        + "[1435781452,\"1e+21\"]]}]},\"warnings\":[\"w\"]}",
                written(QueryResult.Type.MATRIX, times, Double.POSITIVE_INFINITY, -0.001, 1e21));
        assertEquals(
                "{\"status\":\"success\",\"data\":{\"resultType\":\"string\",\"result\":[1.500,"
                        + "\"text\"]},\"warnings\":[\"w\"]}",
                written(QueryResult.Type.STRING, new long[0]));
    }

    @Test
    void theShortWayOfNumbersEndsWhereTheLongOneDoes() throws IOException {
        Random random = new Random(5);
        for (int i = 0; i < 20_000; i++) {
            double value = switch (i % 6) {
                case 0 -> Double.longBitsToDouble(random.nextLong());
                case 1 -> random.nextInt(1_000_000) / Math.pow(10, random.nextInt(12));
                case 2 -> random.nextGaussian() * Math.pow(10, random.nextInt(30) - 10);
                case 3 -> Math.scalb(random.nextDouble(), random.nextInt(64) - 8);
                case 4 -> Math.nextAfter(Math.scalb(1.0, random.nextInt(64) - 8), random.nextGaussian() * 1e20);
                default -> random.nextInt(9) - 4;
            };
            String answer = written(QueryResult.Type.SCALAR, new long[] {0}, value);
            String number = answer.substring(answer.indexOf("[0,\"") + 4, answer.indexOf("\"]}"));
            assertEquals(value, Double.parseDouble(number.replace("Inf", "Infinity")));
            assertEquals(Numbers.text(value), number);
        }
    }
}
