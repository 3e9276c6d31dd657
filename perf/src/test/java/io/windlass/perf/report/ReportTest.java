package io.windlass.perf.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

class ReportTest {
    private static final String CONSUMED = "| messages consumed, a second | ";

    @TempDir
    private Path raw;

    /** The medians of the values are 3,000 and 1,000, but no round has the ratio 3. */
    @Test
    void theRatioIsTheMedianOfTheRatiosOfEachRound() throws IOException {
        write("queue", consumed(1, "1000", "500"), consumed(2, "3000", "6000"), consumed(3, "4000", "1000"));
        assertRow(CONSUMED + "3,000 | Kafka | 1,000 | 2.00 | 0.500 to 4.00, unsteady | higher |");
    }

    @Test
    void aNarrowSpreadHasNoMark() throws IOException {
        write("queue", consumed(1, "10", "10"), consumed(2, "15", "10"));
        assertRow("| 1.25 | 1.00 to 1.50 | higher |");
    }

    @Test
    void aRoundCountsOnlyWithBothNumbers() throws IOException {
        write(
                "queue",
                "consume_per_s=9 kafka_consume_per_s=9",
                consumed(1, "10", "10"),
                consumed(2, "unknown", "10"),
                consumed(3, "10", "0"),
                "round=4 consume_per_s=30 round=5 consume_per_s=7 round=4 kafka_consume_per_s=10");
        assertRow(CONSUMED + "20.0 | Kafka | 10.0 | 2.00 | 1.00 to 3.00, unsteady | higher |");
    }

    @Test
    void aFailedPartIsNotMeasuredAndTheOthersStay() throws IOException {
        write("queue", consumed(1, "10", "10"), "failed=queue:<a|b");
        write("cluster", "round=1 own_server_cpu_s_per_million=6 postgres_server_cpu_s_per_million=2");
        assertRow("| queue:&lt;a\\|b |");
        assertRow(CONSUMED + "not measured | Kafka |  |  |  | higher |");
        assertRow("| 6.00 | PostgreSQL, two standbys | 2.00 | 3.00 | one round | lower |");
        assertFalse(new Report(raw, "").chart().contains("Kafka"));
    }

    @Test
    void aPartWithoutOutputKeepsItsRowsBarsAndCommit() throws IOException {
        write("queue", "machine=m commit=a peers=K peers=L", consumed(1, "1000", "500"), consumed(2, "4000", "1000"));
        write("places", "machine=m commit=a round=1 quadtree_500m_us=100 redis_500m_us=400");
        String earlier = new Report(raw, "").page();
        write("places", "machine=n commit=b round=1 quadtree_500m_us=200 redis_500m_us=400");
        assertRow("| 2.00 to 4.00, unsteady | higher | a |");
        assertRow("| 0.500 | one round | lower | b |");
        assertRow("| `queue` | m |  | a |  | K; L |");
        String page = new Report(raw, "").page();
        String chart = new Report(raw, "").chart();

        Files.delete(raw.resolve("queue.txt"));
        assertEquals(page, new Report(raw, earlier).page());
        assertEquals(chart, new Report(raw, earlier).chart());
    }

    @Test
    void noRowOfThePageCanBeTakenForAnother() {
        assertEquals(
                Figure.ON_PAGE.size(),
                Figure.ON_PAGE.stream()
                        .map(one -> List.of(one.title(), one.peer(), one.better()))
                        .distinct()
                        .count());
    }

    @Test
    void theChartDrawsALowerCostAsFaster() throws IOException, XPathExpressionException {
        write("places", "machine=<A&B> round=1 quadtree_500m_us=100 redis_500m_us=400");
        write("queue", consumed(1, "1", "2"));
        assertEquals("faster 516 96 4.00", bar("Redis GEOSEARCH"));
        assertEquals("slower 468 48 0.500", bar("Kafka"));
    }

    @Test
    void aBarEndsWithTheAxis() throws IOException, XPathExpressionException {
        write("queue", consumed(1, "1000", "1"));
        assertEquals("faster 516 240 1,000", bar("Kafka"));
    }

    @Test
    void valuesHaveThreeSignificantDigits() {
        assertEquals(
                List.of("1,340,000", "1,000", "12.0", "1.00", "0.0285"),
                DoubleStream.of(1_335_001, 999.6, 12, 0.9996, 0.02849)
                        .mapToObj(Report::shown)
                        .toList());
    }

    private static String consumed(int round, String own, String kafka) {
        return "round=" + round + " consume_per_s=" + own + " kafka_consume_per_s=" + kafka;
    }

    private void write(String part, String... lines) throws IOException {
        Files.writeString(raw.resolve(part + ".txt"), String.join(" ", lines).replace(' ', '\n'));
    }

    private void assertRow(String row) {
        String page = new Report(raw, "").page();
        assertTrue(page.contains(row), page);
    }

    /** The class, left edge, width and number of a peer's bar. */
    private String bar(String peer) throws XPathExpressionException {
        String path = "concat(G/rect/@class, ' ', G/rect/@x, ' ', G/rect/@width, ' ', G/text[3])"
                .replace("G/", "//g[text='" + peer + "']/");
        String svg = new Report(raw, "").chart().replaceFirst(" xmlns=\"[^\"]*\"", "");
        return XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(svg)));
    }
}
