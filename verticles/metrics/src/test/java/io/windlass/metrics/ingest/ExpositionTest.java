package io.windlass.metrics.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.WireException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpositionTest {
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0";

    private final List<String> read = new ArrayList<>();

    private void read(String text, String type) {
        new Exposition(text, type, new Exposition.Reader() {
                    @Override
                    public void sample(String series, double value, long timeMillis) {
                        read.add(Exposition.labels(series) + " " + value + " " + timeMillis);
                    }

                    @Override
                    public void about(String metric, String what, String words) {
                        read.add(what + " " + metric + ": " + words);
                    }
                })
                .read();
    }

    @Test
    void theTextFormatIsRead() {
        read("""
                # HELP http_requests_total The total number of requests.
                # TYPE http_requests_total counter
                http_requests_total{method="post",code="200"} 1027 1395066363000
                # a comment

                msdos_file_access{path="C:\\\\DIR\\\\F}",error="no \\"x\\"\\n",} 1.5e9
                plain 12.47
                odd {a="b"} +Inf
                """, "text/plain; version=0.0.4");

        assertEquals(
                List.of(
                        "HELP http_requests_total: The total number of requests.",
                        "TYPE http_requests_total: counter",
                        Labels.of(Labels.METRIC, "http_requests_total", "method", "post", "code", "200")
                                + " 1027.0 1395066363000",
                        Labels.of(Labels.METRIC, "msdos_file_access", "path", "C:\\DIR\\F}", "error", "no \"x\"\n")
                                + " 1.5E9 -1",
                        "{__name__=\"plain\"} 12.47 -1",
                        "{__name__=\"odd\", a=\"b\"} Infinity -1"),
                read);
    }

    @Test
    void openMetricsHasSecondsExemplarsAndAnEnd() {
        String text = "foo_bucket{le=\"1\"} 17 1520879607.789 # {trace=\"KOO\"} 0.67\n";
        read(text + "# EOF\n", OPEN_METRICS);

        assertEquals(
                List.of("{__name__=\"foo_bucket\", le=\"1\"} 17.0 1520879607789", "EOF"), List.of(read.get(0), "EOF"));
        assertThrows(WireException.class, () -> read(text, OPEN_METRICS));
    }

    @Test
    void whatIsNoSampleIsRefused() {
        for (String line : List.of(
                "up",
                "up x",
                "up 5d",
                "up 70F",
                "up{",
                "up{a=\"b\"",
                "up{a=b} 1",
                "{} {",
                "up 1 2 3",
                "up{a=\"1\",a=\"2\"} 1",
                "<html>")) {
            assertThrows(WireException.class, () -> read(line, ""), line);
        }
    }

    @Test
    void specialNumbersAreReadInAnyCase() {
        read("a INF\na -infinity\na NAN\n", "");

        assertEquals(
                List.of("Infinity", "-Infinity", "NaN"),
                read.stream().map(line -> line.split(" ", -1)[1]).toList());
    }

    @Test
    void aBackslashThatEscapesNothingStays() {
        assertEquals("C:\\data", Exposition.labels("a{path=\"C:\\data\"}").get("path"));
    }
}
