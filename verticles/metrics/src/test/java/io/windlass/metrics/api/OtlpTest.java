package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentSelector;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.View;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.json.StrictReader;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.StoredValues;
import io.windlass.metrics.ingest.otlp.OtlpJson;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpTest {
    private static final String JSON = "application/json; charset=utf-8";
    private static final String GAUGE = "{'name':'load','gauge':{'dataPoints':[{%s,'asInt':1}]}}";
    private static final String SUMMARY = """
            {'name':'wait','unit':'s','summary':{'dataPoints':[{@,'count':'3','sum':4.5,
              'quantileValues':[{'value':1},{'quantile':0.5,'value':'Infinity'}]}]}}""";

    /** The SDK stamps its points with the real time. */
    private final long now = System.currentTimeMillis();

    private final MetricMetadata metadata =
            new MetricMetadata(SampleRoom.unlimited().memory());

    @TempDir
    Path directory;

    private SampleStores stores;
    private StoredValues stored;
    private OtlpOptions options = OtlpOptions.USUAL;

    @BeforeEach
    void open() {
        stores = new SampleStores(directory, 100, () -> now);
        stored = new StoredValues(stores, 0);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
    }

    private ApiAnswer send(String type, String encoding, byte[] body) throws IOException {
        Parameters headers =
                new Parameters("", "").withHeader(Parameters.TYPE, type).withHeader(Parameters.ENCODING, encoding);
        return new OtlpApi(new RemoteWrite(stores, metadata), tenant -> options)
                .answer(new ApiRequest(0, List.of(), headers, body));
    }

    /** A request with single quotes, and {@code @} for the present time. */
    private byte[] request(String... metrics) {
        return ("{'resourceMetrics':[{'scopeMetrics':[{'metrics':[" + String.join(",", metrics) + "]}]}]}")
                .replace("@", "'timeUnixNano':'" + now + "000000'")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
    }

    private JsonObject export(String... metrics) throws IOException {
        ApiAnswer answer = send(JSON, "", request(metrics));
        assertEquals(200, answer.status(), answer.body().toString());
        return answer.body().toJsonObject();
    }

    private void exportBySdk(Consumer<Meter> measure) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            ApiAnswer answer = send(
                    exchange.getRequestHeaders().getFirst(Parameters.TYPE),
                    exchange.getRequestHeaders().getFirst(Parameters.ENCODING),
                    exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(answer.status(), -1);
            exchange.close();
        });
        server.start();
        try (SdkMeterProvider sdk = sdk(server.getAddress().getPort())) {
            measure.accept(sdk.get("test"));
            assertTrue(sdk.forceFlush().join(1, TimeUnit.MINUTES).isSuccess());
        } finally {
            server.stop(0);
        }
    }

    private static SdkMeterProvider sdk(int port) {
        return SdkMeterProvider.builder()
                .setResource(Resource.builder()
                        .put("service.namespace", "shop")
                        .put("service.name", "cart")
                        .put("service.instance.id", "a")
                        .put("process.args", "-v", "\"")
                        .put("cores", 2L)
                        .put("spot", true)
                        .put("share", 0.5)
                        .build())
                .registerView(
                        InstrumentSelector.builder().setName("size").build(),
                        View.builder()
                                .setAggregation(Aggregation.base2ExponentialBucketHistogram())
                                .build())
                .registerView(
                        InstrumentSelector.builder().setName("otel.*").build(),
                        View.builder().setAggregation(Aggregation.drop()).build())
                .registerMetricReader(PeriodicMetricReader.create(OtlpHttpMetricExporter.builder()
                        .setEndpoint("http://127.0.0.1:" + port + "/v1/metrics")
                        .setCompression("gzip")
                        .build()))
                .build();
    }

    @Test
    void theInstrumentsOfTheSdkBecomeTheSeriesOfPrometheus() throws IOException {
        Attributes get = Attributes.of(AttributeKey.stringKey("http.method"), "GET");
        exportBySdk(meter -> {
            meter.counterBuilder("sent").setUnit("By").build().add(7, get);
            meter.upDownCounterBuilder("queue").setUnit("{job}").build().add(-2);
            meter.gaugeBuilder("cpu").setUnit("1").setDescription("Use").build().set(0.25);
            DoubleHistogram wait = meter.histogramBuilder("wait")
                    .setUnit("s")
                    .setExplicitBucketBoundariesAdvice(List.of(0.5, 1.0))
                    .build();
            List.of(0.25, 1.0, 4.0).forEach(wait::record);
        });

        assertEquals("""
                cpu_ratio{T} 0.25
                queue{T} -2
                sent_bytes_total{http_method="GET", T} 7
                target_info{cores="2", T, process_args="[\\"-v\\",\\"\\\\\\"\\"]", share="0.5", \
                spot="true"} 1
                wait_seconds_bucket{T, le="+Inf"} 3
                wait_seconds_bucket{T, le="0.5"} 1
                wait_seconds_bucket{T, le="1"} 2
                wait_seconds_count{T} 3
                wait_seconds_sum{T} 5.25
                """, stored.newest().replace("instance=\"a\", job=\"shop/cart\"", "T"));
        assertEquals(new MetricMetadata.Entry("gauge", "Use", ""), metadata.find(0, "cpu_ratio"));
    }

    @Test
    void anExponentialHistogramOfTheSdkKeepsItsBoundsAtTheFinestSchema() throws IOException {
        exportBySdk(meter -> {
            DoubleHistogram size = meter.histogramBuilder("size").build();
            List.of(0.0, 2.0, 2.001, 2.002).forEach(size::record);
        });

        Histogram size = stored.all().get(0).histogram(0).orElseThrow();
        assertEquals(8, size.shape().schema());
        assertEquals(List.of(4.0, 1.0), List.of(size.count(), size.zeros()));
        assertEquals(6.003, size.sum(), 1e-9);
        assertEquals(2, size.positive().size());
        assertEquals(
                List.of(256, 257),
                List.of(size.positive().index(0), size.positive().index(1)));
        assertEquals(2, size.positive().count(1));
    }

    @Test
    void histogramsAndSummariesComeAsJsonToo() throws IOException {
        export(SUMMARY, """
                {'name':'a','exponential_histogram':{'aggregationTemporality':2,'dataPoints':[{@,
                  'count':3,'scale':-1,'negative':{'offset':-2,'bucketCounts':['1',0,2]}}]}}""", """
                {'name':'b','histogram':{'dataPoints':[{@,'count':3,'bucketCounts':[1,2],
                  'explicitBounds':[2.5],'exemplars':[{'traceId':'ab'}]}],
                  'aggregationTemporality':'AGGREGATION_TEMPORALITY_CUMULATIVE'}}""");

        Histogram a = stored.all().get(0).histogram(0).orElseThrow();
        assertEquals(
                List.of(-1, -1, 1),
                List.of(a.shape().schema(), a.negative().index(0), a.negative().index(1)));
        assertEquals("""
                a{} histogram
                b_bucket{le="+Inf"} 3
                b_bucket{le="2.5"} 1
                b_count{} 3
                wait_seconds_count{} 3
                wait_seconds_sum{} 4.5
                wait_seconds{quantile="0"} 1
                wait_seconds{quantile="0.5"} +Inf
                """, stored.newest());
    }

    @ParameterizedTest
    @CsvSource({
        "http.server.duration, ms, false, http_server_duration_milliseconds",
        "total.sent..bytes, By, true, sent_bytes_total",
        "speed, m/s, false, speed_meters_per_second",
        "packets, {packet}/s, false, packets_per_second",
        "errors, 1, true, errors_total",
        "2xx-rate, %, false, _2xx_rate_percent",
        "a:b, my unit, false, a:b_my_unit"
    })
    void aNameGetsItsUnitAndItsType(String name, String unit, boolean isMonotonic, String expected) throws IOException {
        export("{'name':'%s','unit':'%s','sum':{'isMonotonic':%s,'aggregationTemporality':2,"
                        .formatted(name, unit, isMonotonic)
                + "'dataPoints':[{@,'asInt':'-5'}]}}");

        assertEquals(expected + "{} -5\n", stored.newest());
    }

    @Test
    void attributesThatGiveOneLabelAreJoined() throws IOException {
        export(GAUGE.formatted("""
                        @,'attributes':[{'key':'a_b','value':{'intValue':2}},
                          {'key':'a.b','value':{'bytesValue':'AQI='}},
                          {'key':'_c','value':{'kvlistValue':{'values':[{'key':'d'}]}}},
                          {'key':'1st','value':{'doubleValue':3}}]"""));

        assertEquals("load{a_b=\"AQI=;2\", key_1st=\"3\", key_c=\"{\\\"d\\\":null}\"} 1\n", stored.newest());
    }

    @Test
    void aPointWithoutARecordedValueEndsItsSeries() throws IOException {
        export(GAUGE.formatted("@,'flags':1"), SUMMARY.replace("@", "@,'flags':1"));

        assertEquals(
                5,
                stored.newest().lines().filter(line -> line.endsWith(" stale")).count());
    }

    @Test
    void refusedPointsAreCountedAndTheirNeighboursAreKept() throws IOException {
        JsonObject partial = export(
                        "{'name':'hits','sum':{'aggregationTemporality':1,"
                                + "'dataPoints':[{@,'asInt':1},{@,'asInt':2}]}}",
                        GAUGE.formatted("@,'attributes':[{'key':'.'}]"),
                        GAUGE.formatted("'timeUnixNano':1"),
                        GAUGE.formatted("@"))
                .getJsonObject("partialSuccess");

        assertEquals("4", partial.getString("rejectedDataPoints"));
        String why = partial.getString("errorMessage");
        assertTrue(why.matches("hits: its temporality.*; load: the key.*retention.*"), why);
        assertEquals("load{} 1\n", stored.newest());
        assertEquals(new JsonObject(), export(GAUGE.formatted("@")));
    }

    @Test
    void aServiceWithALongNameLosesOnlyItsOwnPoints() throws IOException {
        String name = "{'key':'service.name','value':{'stringValue':'" + "a".repeat(1_025) + "'}}";
        // Closes the resource of the first metric, and opens another one.
        String between = "]}],'resource':{'attributes':[" + name + "]}},{'scopeMetrics':[{'metrics':[";
        JsonObject answer = export(SUMMARY + between + GAUGE.formatted("@"));

        assertEquals("1", answer.getJsonObject("partialSuccess").getString("rejectedDataPoints"));
        assertEquals("load{} 1\n", stored.newest());
    }

    private static byte[] gzip(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    @Test
    void whatCannotBeReadGetsTheStatusOfOtlp() throws IOException {
        byte[] good = request(GAUGE.formatted("@"));
        byte[] empty = gzip(new byte[0]);
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        for (int i = 0; i < 100_000; i++) {
            members.writeBytes(empty);
        }

        assertEquals(415, send("text/plain", "", good).status());
        assertEquals(415, send(JSON, "br", good).status());
        assertEquals(413, send(JSON, "gzip", gzip(new byte[(32 << 20) + 1])).status());
        assertEquals(400, send(JSON, "gzip", good).status());
        assertEquals(400, send(JSON, "gzip", members.toByteArray()).status());
        assertEquals(400, send(JSON, "", Arrays.copyOf(good, good.length - 1)).status());
        assertEquals(
                400,
                send(JSON, "", request(GAUGE.formatted("'flags':'1e9999999'"))).status());
        assertEquals("", stored.newest());
    }

    @Test
    void damagedMessagesAreStoredOrRefused() throws IOException {
        byte[] json = request(SUMMARY, GAUGE.formatted("@,'attributes':[{'key':'a'}]"));
        byte[] protobuf = OtlpJson.toProtobuf(json, Arrival.uncounted());
        Random random = new Random(1);
        for (int i = 0; i < 4_000; i++) {
            byte[] body = (i % 2 == 0 ? json : protobuf).clone();
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            int status = send(i % 2 == 0 ? JSON : OtlpApi.PROTOBUF, "", body).status();
            assertTrue(Set.of(200, 400).contains(status), "round " + i);
        }
    }

    @Test
    void eachStrategyHasItsNames() throws IOException {
        for (String strategy : List.of(
                "UnderscoreEscapingWithSuffixes",
                "UnderscoreEscapingWithoutSuffixes",
                "NoUTF8EscapingWithSuffixes",
                "NoTranslation")) {
            options = OtlpOptions.read(Section.of(StrictReader.read("translation_strategy: " + strategy)));
            export("{'name':'a.b','unit':'s','gauge':{'dataPoints':[{@,'asInt':1}]}}");
        }

        assertEquals("a.b_seconds{} 1\na.b{} 1\na_b_seconds{} 1\na_b{} 1\n", stored.newest());
    }
}
