package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.QueryFormat;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Selectors;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The query endpoints of the Prometheus API. Used by workers. */
public final class QueryApi {
    /** The samples that a query may load; they take 16 bytes each. */
    private static final long SAMPLES_MAX = 20_000_000;

    /** The time that a query may take, unless it asks for less. */
    private static final long TIMEOUT_MILLIS = 120_000;

    private static final int SERIES_MAX = 100_000;
    private static final String MATCH = "match[]";

    private final SampleStores stores;
    private final MetricMetadata metadata;
    private final LongSupplier clock;

    /**
     * Questions to these stores.
     *
     * @param clock milliseconds since 1970
     */
    public QueryApi(SampleStores stores, MetricMetadata metadata, LongSupplier clock) {
        this.stores = stores;
        this.metadata = metadata;
        this.clock = clock;
    }

    ApiAnswer instant(ApiRequest asked) throws IOException {
        Parameters parameters = asked.parameters();
        String query = parameters.needed("query");
        long time = parameters.time("time").orElseGet(clock::getAsLong);
        return result(engine(asked).instant(query, time, budget(parameters)), time, parameters);
    }

    ApiAnswer range(ApiRequest asked) throws IOException {
        Parameters parameters = asked.parameters();
        parameters.needed("start");
        parameters.needed("end");
        parameters.needed("step");
        long from = parameters.time("start").orElseThrow();
        long to = parameters.time("end").orElseThrow();
        long step = parameters.duration("step").orElseThrow();
        SampleBudget budget = budget(parameters);
        String query = parameters.needed("query");
        return result(engine(asked).range(query, from, to, step, budget), to, parameters);
    }

    private static ApiAnswer result(QueryResult all, long time, Parameters parameters)
            throws IOException {
        return ApiEnvelope.result(
                all.limited(parameters.limit("limit").orElse(Integer.MAX_VALUE)), time);
    }

    static ApiAnswer format(ApiRequest asked) throws IOException {
        String formatted = QueryFormat.of(asked.parameters().needed("query"));
        return ApiEnvelope.success(json -> json.writeString(formatted));
    }

    private SampleBudget budget(Parameters parameters) {
        long wanted = parameters.duration("timeout").orElse(TIMEOUT_MILLIS);
        long end = clock.getAsLong() + Math.min(wanted, TIMEOUT_MILLIS);
        return new SampleBudget(SAMPLES_MAX, () -> clock.getAsLong() > end);
    }

    private Engine engine(ApiRequest asked) throws IOException {
        Optional<SampleStore> store = stores.find(asked.tenant());
        return store.isPresent()
                ? new Engine(store.get())
                : new Engine((matchers, from, to, budget) -> List.of());
    }

    ApiAnswer series(ApiRequest asked) throws IOException {
        asked.parameters().needed(MATCH);
        return list(matching(asked), asked, ApiEnvelope::labels);
    }

    ApiAnswer labelNames(ApiRequest asked) throws IOException {
        Set<String> names = new TreeSet<>();
        for (Labels labels : matching(asked)) {
            names.addAll(labels.asMap().keySet());
        }
        return list(names, asked, JsonGenerator::writeString);
    }

    ApiAnswer labelValues(ApiRequest asked) throws IOException {
        String name = EscapedNames.unescape(asked.path().get(0));
        Set<String> values = new TreeSet<>();
        for (Labels labels : matching(asked)) {
            values.add(labels.get(name));
        }
        values.remove("");
        return list(values, asked, JsonGenerator::writeString);
    }

    /** Writes an item of a list. */
    private interface Item<T> {
        void write(JsonGenerator json, T value) throws IOException;
    }

    private static <T> ApiAnswer list(Set<T> values, ApiRequest asked, Item<T> item)
            throws IOException {
        int limit = asked.parameters().limit("limit").orElse(SERIES_MAX);
        return ApiEnvelope.success(
                json -> {
                    json.writeStartArray();
                    for (T value : values.stream().limit(limit).toList()) {
                        item.write(json, value);
                    }
                    json.writeEndArray();
                },
                values.size() > limit ? List.of(QueryResult.TRUNCATED) : List.of(),
                List.of());
    }

    /** The series that pass one of the selectors and have samples in the time that is asked for. */
    private Set<Labels> matching(ApiRequest asked) throws IOException {
        Parameters parameters = asked.parameters();
        long from = parameters.time("start").orElse(Long.MIN_VALUE);
        long to = parameters.time("end").orElse(Long.MAX_VALUE);
        Optional<SampleStore> store = stores.find(asked.tenant());
        Set<Labels> found = new LinkedHashSet<>();
        for (List<Matcher> matchers : selectors(parameters)) {
            store.ifPresent(one -> found.addAll(one.labels(matchers, from, to)));
        }
        return found;
    }

    static List<List<Matcher>> selectors(Parameters parameters) {
        List<String> all = parameters.all(MATCH);
        return all.isEmpty() ? List.of(List.of()) : all.stream().map(Selectors::parse).toList();
    }

    ApiAnswer metadata(ApiRequest asked) throws IOException {
        Parameters parameters = asked.parameters();
        Map<String, MetricMetadata.Entry> all =
                metadata.all(asked.tenant(), parameters.first("metric"));
        long limit = parameters.limit("limit").orElse(Integer.MAX_VALUE);
        return ApiEnvelope.success(
                json -> {
                    json.writeStartObject();
                    long left = limit;
                    for (Map.Entry<String, MetricMetadata.Entry> one : all.entrySet()) {
                        if (left-- == 0) {
                            break;
                        }
                        json.writeArrayFieldStart(one.getKey());
                        json.writeStartObject();
                        json.writeStringField("type", one.getValue().type());
                        json.writeStringField("help", one.getValue().help());
                        json.writeStringField("unit", one.getValue().unit());
                        json.writeEndObject();
                        json.writeEndArray();
                    }
                    json.writeEndObject();
                });
    }
}
