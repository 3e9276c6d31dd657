package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryApiTest {
    private static final long NOW = 1_700_000_000_000L;

    @TempDir
    Path directory;

    private final MemoryPool memory = new MemoryPool("queries", 400_000);
    private long stepMillis;
    private long now = NOW;
    private SampleStores stores;
    private QueryApi api;

    @BeforeEach
    void open() throws IOException {
        stores = new SampleStores(directory, 9, () -> NOW);
        api = new QueryApi(
                stores,
                new MetricMetadata(SampleRoom.unlimited().memory()),
                new QueryRoom(memory, 1),
                () -> now += stepMillis,
                tenant -> 15_000);
        SampleBatch batch = stores.of(0).batch();
        for (String host : List.of("a", "b", "c")) {
            batch.series(Labels.of(Labels.METRIC, "load", "host", host));
            batch.add(NOW, 1);
        }
        stores.of(0).add(batch);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
    }

    private static ApiRequest asked(String query) {
        return new ApiRequest(0, List.of("host"), new Parameters(query, ""), new byte[0]);
    }

    private ApiAnswer instant(ApiRequest asked) throws IOException {
        return api.instant(asked, api.ownSamples(asked));
    }

    private ApiAnswer range(ApiRequest asked) throws IOException {
        return api.range(asked, api.ownSamples(asked));
    }

    @Test
    void aQueryThatTakesTooLongIsEnded() throws IOException {
        String query = "query=rate(load[5m])&time=" + NOW / 1_000;
        stepMillis = 10_000;
        assertEquals(200, instant(asked(query)).status());

        QueryException own = assertThrows(QueryException.class, () -> instant(asked(query + "&timeout=5s")));
        assertEquals(QueryException.Kind.TIMEOUT, own.kind());
        stepMillis = 130_000;
        assertThrows(QueryException.class, () -> instant(asked(query + "&timeout=1h")));
    }

    @Test
    void aListIsAsLongAsAsked() throws IOException {
        String warning = ",\"warnings\":[\"results truncated due to limit\"]}";
        assertEquals(
                "{\"status\":\"success\",\"data\":[\"a\",\"b\"]" + warning,
                api.labelValues(asked("limit=2")).body().toString());
        assertEquals(
                "{\"status\":\"success\",\"data\":[\"__name__\"]" + warning,
                api.labelNames(asked("limit=1")).body().toString());
        String range = "start=1700000000&end=1700000001";
        for (ApiAnswer answer : List.of(
                api.series(asked("match[]=load&limit=2")),
                instant(asked("query=load&limit=2")),
                range(asked("query=load&limit=2&step=1&" + range)))) {
            assertEquals(3, answer.body().toString().split("host", -1).length);
            assertTrue(answer.body().toString().endsWith(warning));
        }
    }

    @Test
    void warningsAndInfosStandBesideTheData() throws IOException {
        String query = "query=quantile(2, load) or rate(load[1m:1s])&time=" + (NOW / 1_000 + 10);
        JsonObject answer = instant(asked(query)).body().toJsonObject();

        assertEquals(
                List.of("PromQL warning: quantile value should be between 0 and 1, got 2 (1:10)"),
                answer.getJsonArray("warnings").getList());
        assertEquals(
                List.of("PromQL info: metric might not be a counter, name does not end in"
                        + " _total/_sum/_count/_bucket: \"load\" (1:27)"),
                answer.getJsonArray("infos").getList());
    }

    @Test
    void aGraphMayReadMoreSamplesThanFitItsMemory() throws IOException {
        SampleBatch batch = stores.of(0).batch();
        for (int cpu = 0; cpu < 6; cpu++) {
            batch.series(Labels.of(Labels.METRIC, "cpu_total", "cpu", "c" + cpu));
            // A day of one series takes two thirds of the pool.
            for (int i = 0; i <= 5_760; i++) {
                batch.add(NOW - 86_400_000 + 15_000L * i, 30 * i);
            }
        }
        stores.of(0).add(batch);
        String day = "&start=" + (NOW / 1_000 - 86_000) + "&end=" + NOW / 1_000 + "&step=43000";

        String answer = range(asked("query=round(sum(rate(cpu_total[5m])))" + day))
                .body()
                .toString();

        assertEquals(4, answer.split(",\"12\"]", -1).length, answer);
    }

    @Test
    void labelValuesFollowSelectorsAndTimes() throws IOException {
        String selectors = "match[]=load{host='a'}&match[]={host='c'}";
        assertEquals(
                "{\"status\":\"success\",\"data\":[\"a\",\"c\"]}",
                api.labelValues(asked(selectors + "&start=1699999000&end=1700000001&limit=2"))
                        .body()
                        .toString());
        assertEquals(
                "{\"status\":\"success\",\"data\":[]}",
                api.labelValues(asked(selectors + "&start=1&end=2")).body().toString());
    }

    @Test
    void aLabelNameMayBeEscapedInThePath() throws IOException {
        SampleBatch batch = stores.of(0).batch();
        batch.series(Labels.of(Labels.METRIC, "load", "k8s.pod_name", "p"));
        batch.add(NOW, 1);
        stores.of(0).add(batch);
        ApiRequest asked = new ApiRequest(0, List.of("U__k8s_2e_pod__name"), new Parameters("", ""), new byte[0]);

        assertTrue(api.labelValues(asked).body().toString().contains("[\"p\"]"));
        assertEquals("_110000_", EscapedNames.unescape("U___110000_"));
    }

    @Test
    void anAnswerHoldsItsMemoryUntilItIsSent() throws IOException {
        String range = "query=load&start=1700000000&end=1700000200&step=";
        ApiAnswer answer = range(asked(range + "0.2"));

        assertTrue(answer.pieces().size() > 1);
        assertEquals(answer.length(), memory.used());
        assertEquals("success", answer.body().toJsonObject().getString("status"));
        answer.onSent().run();
        // The values fit, and their text does not.
        assertThrows(QueryException.class, () -> range(asked(range + "0.04")));
        assertEquals(0, memory.used());
    }

    @Test
    void theRegularExpressionsOfAllSelectorsCount() throws IOException {
        String one = "match[]=load{host=~'a{1,1000}'}&";
        api.series(asked(one)).onSent().run();

        assertThrows(QueryException.class, () -> api.series(asked(one.repeat(3))));
        assertEquals(0, memory.used());
    }

    @Test
    void theLookbackIsAsLongAsAsked() throws IOException {
        for (String query : List.of("load", "sum by (host) (load)")) {
            String late = "query=" + query + "&time=" + (NOW / 1_000 + 400);
            assertFalse(instant(asked(late)).body().toString().contains("host"));
            assertTrue(instant(asked(late + "&lookback_delta=7m"))
                    .body()
                    .toString()
                    .contains("host"));
        }
    }

    @Test
    void theMetadataOfAllNodesIsJoined() throws IOException {
        ApiAnswer one = ApiAnswer.text(200, "{\"data\":{\"b\":[{\"type\":\"gauge\"}],\"c\":[]}}");

        assertEquals(
                "{\"status\":\"success\",\"data\":{\"b\":[{\"type\":\"gauge\"}]}}",
                api.metadata(asked("limit=1"), List.of(one, ApiAnswer.text(503, "busy"), one))
                        .body()
                        .toString());
    }

    @Test
    void aQueryEndsWhenItsClientLeaves() {
        AtomicInteger looks = new AtomicInteger();
        ApiRequest asked = new ApiRequest(
                0,
                List.of(),
                new Parameters("query=load", ""),
                new byte[0],
                Optional.empty(),
                () -> looks.incrementAndGet() > 2);

        assertThrows(QueryException.class, () -> instant(asked));
        assertEquals(0, memory.used());
    }

    @Test
    void aDurationInDaysIsNoNumberOfSeconds() {
        assertEquals(
                7 * 86_400_000L, asked("step=7d").parameters().duration("step").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"start=7d", "ned=1000", "to=1000", "match=other", "match[]=load offset 1d", "match[]=load @ 5"})
    void aDeletionThatIsNotUnderstoodDeletesNothing(String mistake) throws IOException {
        StoreApi store = new StoreApi(stores, new MetricMetadata(stores.room().memory()), null);

        assertThrows(QueryException.class, () -> store.delete(asked("match[]=load&" + mistake)));

        assertEquals(3, stores.of(0).cardinality().series());
    }

    @ParameterizedTest
    @ValueSource(strings = {"&", ";"})
    void tooManyParametersAreRefusedAndNoneIsDropped(String separator) {
        String most = ("match[]=load" + separator).repeat(1_023) + "end=5";
        Parameters forwarded = new Parameters(form(most).encoded(), "");

        assertEquals(Optional.of(5_000L), forwarded.time("end"));
        assertEquals(1_023, forwarded.all("match[]").size());
        assertThrows(QueryException.class, () -> form("start=1" + separator + most));
    }

    @Test
    void aNumberSignDoesNotEndAForm() {
        Parameters parameters = form("query=load # in percent\n * 100&time=5");

        assertEquals("load # in percent\n * 100", parameters.needed("query"));
        assertEquals(Optional.of(5_000L), parameters.time("time"));
    }

    private static Parameters form(String body) {
        return new RawParameters("", body, "", "", "", "").parse();
    }

    @Test
    void aDeletionWithItsTimesInJsonDeletesNothing() throws IOException {
        assertThrows(QueryException.class, () -> delete("application/json", "{\"end\":5}"));
        assertEquals(3, stores.of(0).cardinality().series());

        assertEquals(ApiAnswer.DONE, delete("application/json", "{}"));
        assertEquals(ApiAnswer.DONE, delete("application/x-www-form-urlencoded", "match[]=load"));
    }

    private ApiAnswer delete(String type, String body) throws IOException {
        Parameters parameters = new Parameters("match[]=load", "").withHeader(Parameters.TYPE, type);
        return new StoreApi(stores, new MetricMetadata(stores.room().memory()), null)
                .delete(new ApiRequest(0, List.of(), parameters, body.getBytes(StandardCharsets.UTF_8)));
    }
}
