package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.buffer.Buffer;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.forward.OutsideStore;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.QueryFormat;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The query endpoints of the Prometheus API. Used by workers. */
public final class QueryApi {
    /** The memory of an item of a list beside its text. */
    private static final int ITEM_BYTES = 96;

    /** The time that a query may take, unless it asks for less. */
    private static final long TIMEOUT_MILLIS = 120_000;

    private static final int OK = 200;
    private static final int SERIES_MAX = 100_000;

    /** The description of a metric as a tree of JSON, in a set and two maps. */
    private static final int METADATA_BYTES = 520;

    private static final String MATCH = "match[]";

    private final SampleStores stores;
    private final MetricMetadata metadata;
    private final QueryRoom room;
    private final LongSupplier clock;
    private final IntToLongFunction subqueryMillis;

    /**
     * Questions to these stores.
     *
     * @param clock milliseconds since 1970
     * @param subqueryMillis the default step of a tenant's subqueries
     */
    public QueryApi(
            SampleStores stores,
            MetricMetadata metadata,
            QueryRoom room,
            LongSupplier clock,
            IntToLongFunction subqueryMillis) {
        this.subqueryMillis = subqueryMillis;
        this.room = room;
        this.stores = stores;
        this.metadata = metadata;
        this.clock = clock;
    }

    ApiAnswer instant(ApiRequest asked, SampleSource samples) throws IOException {
        Parameters parameters = asked.parameters();
        String query = parameters.needed("query");
        long time = parameters.time("time").orElseGet(clock::getAsLong);
        Engine engine = engine(asked, samples);
        return answer(asked, budget -> result(engine.instant(query, time, budget), time, asked, budget));
    }

    ApiAnswer range(ApiRequest asked, SampleSource samples) throws IOException {
        Parameters parameters = asked.parameters();
        parameters.needed("start");
        parameters.needed("end");
        parameters.needed("step");
        long from = parameters.time("start").orElseThrow();
        long to = parameters.time("end").orElseThrow();
        long step = parameters.duration("step").orElseThrow();

        String query = parameters.needed("query");
        Engine engine = engine(asked, samples);
        return answer(asked, budget -> result(engine.range(query, from, to, step, budget), to, asked, budget));
    }

    private ApiAnswer result(QueryResult found, long time, ApiRequest asked, SampleBudget budget) throws IOException {
        QueryResult all = found;
        if (stores.find(asked.tenant())
                .filter(store -> store.damagedBlocks() > 0)
                .isPresent()) {
            all = found.warning("samples may be missing, because a file is damaged: the log of the node names it");
        }

        return ApiEnvelope.result(
                all.limited(asked.parameters().limit("limit").orElse(Integer.MAX_VALUE)), time, budget);
    }

    /** Evaluates a request over some samples. */
    interface Evaluation {
        ApiAnswer answer(ApiRequest asked, SampleSource samples) throws IOException;
    }

    /** Evaluates queries here, unless an outside store has the engine of Prometheus, or alone can answer. */
    ApiHandler.Call evaluated(Evaluation evaluation, Optional<OutsideStore> outside, DescribedPath path) {
        if (outside.isEmpty()) {
            return asked -> evaluation.answer(asked, ownSamples(asked));
        }
        OutsideStore store = outside.get();
        ApiHandler.Call passed = passedTo(store, path);
        if (!store.hasOwnDialect()) {
            return passed;
        }
        return asked -> {
            try {
                return evaluation.answer(asked, store.samples(asked.tenant()));
            } catch (QueryException trouble) {
                // The store's result needs far less memory than its raw samples.
                boolean lacksMemory = trouble.isTooLarge() || trouble.kind() == QueryException.Kind.UNAVAILABLE;
                if (!lacksMemory && !trouble.isLeftToStore()) {
                    throw trouble;
                }
                ApiAnswer answer = passed.answer(asked);
                return lacksMemory && answer.status() == 200 ? answer.warning(QueryResult.BY_STORE) : answer;
            }
        };
    }

    /** Lets the outside store answer. It gets only the known parameters, since others may choose a tenant. */
    ApiHandler.Call passedTo(OutsideStore store, DescribedPath path) {
        List<String> known = new ArrayList<>(path.needed());
        known.addAll(path.others());
        return asked -> answer(asked, budget -> {
            path.needed().forEach(asked.parameters()::needed);
            String label = String.join("", asked.path());
            if (!label.matches("(\\w[\\w.:-]*)?")) {
                throw QueryException.badData("invalid label name: escape it as U__name");
            }
            for (String name : List.of("query", "match[]")) {
                asked.parameters().replace(name, text -> store.translated(asked.tenant(), text, budget));
            }
            OutsideStore.Response response = store.ask(
                    asked.tenant(),
                    path.path().replace("{name}", label),
                    asked.parameters().encoded(known),
                    budget);
            Buffer body = response.body();
            // An answer in pieces keeps its memory until the client has read it.
            List<Buffer> pieces = List.of(body, Buffer.buffer());
            return new ApiAnswer(response.status(), MediaTypes.JSON, pieces, () -> {});
        });
    }

    ApiAnswer federate(ApiRequest asked, Optional<OutsideStore> outside, Map<String, String> external)
            throws IOException {
        asked.parameters().needed(MATCH);
        Engine engine =
                outside.isPresent() ? new Engine(outside.get().of(asked.tenant())) : engine(asked, ownSamples(asked));
        return answer(asked, budget -> {
            selectors(asked.parameters(), budget::takeBytes);
            return Federation.answer(engine, asked.parameters().all(MATCH), external, clock.getAsLong(), budget);
        });
    }

    static ApiAnswer format(ApiRequest asked) throws IOException {
        String formatted = QueryFormat.of(asked.parameters().needed("query"));
        return ApiEnvelope.success(formatted);
    }

    /** Computes and renders an answer. */
    private interface Question {
        ApiAnswer answer(SampleBudget budget) throws IOException;
    }

    /** Answers within the memory for queries, which holds the answer until it is sent. */
    private ApiAnswer answer(ApiRequest asked, Question question) throws IOException {
        long wanted = asked.parameters().duration("timeout").orElse(TIMEOUT_MILLIS);
        long end = clock.getAsLong() + Math.min(wanted, TIMEOUT_MILLIS);
        SampleBudget budget = room.ofRequest(
                asked.tenant(),
                () -> clock.getAsLong() > end || asked.isAbandoned().getAsBoolean());
        try {
            return budget.run(() -> question.answer(budget)).heldBy(budget);
        } catch (IOException | RuntimeException | Error failure) {
            budget.close();
            throw failure;
        }
    }

    SampleSource ownSamples(ApiRequest asked) throws IOException {
        return stores.find(asked.tenant()).<SampleSource>map(store -> store).orElse(SampleSource.EMPTY);
    }

    private Engine engine(ApiRequest asked, SampleSource samples) {
        Engine engine = new Engine(samples).withSubqueryStep(() -> subqueryMillis.applyAsLong(asked.tenant()));
        return asked.parameters()
                .duration("lookback_delta")
                .filter(millis -> millis > 0)
                .map(engine::withLookback)
                .orElse(engine);
    }

    ApiAnswer series(ApiRequest asked) throws IOException {
        asked.parameters().needed(MATCH);
        int limit = limit(asked);
        return answer(asked, budget -> {
            Set<Labels> found = new LinkedHashSet<>();
            matching(asked, budget, labels -> {
                if (found.size() <= limit && found.add(labels)) {
                    budget.takeBytes(ITEM_BYTES + labels.bytes());
                }
            });
            return list(found, limit, ApiEnvelope::labels, budget);
        });
    }

    ApiAnswer labelNames(ApiRequest asked) throws IOException {
        return texts(asked, (labels, into) -> labels.asMap().keySet().forEach(into));
    }

    ApiAnswer labelValues(ApiRequest asked) throws IOException {
        String name = EscapedNames.unescape(asked.path().get(0));
        return texts(asked, (labels, into) -> into.accept(labels.get(name)));
    }

    /** Lists the first texts, in order, that {@code texts} takes from the matching series. */
    private ApiAnswer texts(ApiRequest asked, BiConsumer<Labels, Consumer<String>> texts) throws IOException {
        int limit = limit(asked);
        return answer(asked, budget -> {
            TreeSet<String> found = new TreeSet<>();
            Consumer<String> into = text -> {
                if (!text.isEmpty() && found.add(text)) {
                    budget.takeBytes(ITEM_BYTES + text.length());
                }
                if (found.size() - 1 > limit) {
                    budget.releaseBytes(ITEM_BYTES + found.pollLast().length());
                }
            };
            matching(asked, budget, labels -> texts.accept(labels, into));
            return list(found, limit, JsonGenerator::writeString, budget);
        });
    }

    private static int limit(ApiRequest asked) {
        return asked.parameters().limit("limit").orElse(SERIES_MAX);
    }

    /** Writes an item of a list. */
    private interface Item<T> {
        void write(JsonGenerator json, T value) throws IOException;
    }

    private static <T> ApiAnswer list(Set<T> values, int limit, Item<T> item, SampleBudget budget) throws IOException {
        return ApiEnvelope.success(
                json -> {
                    json.writeStartArray();
                    for (T value : values.stream().limit(limit).toList()) {
                        item.write(json, value);
                    }
                    json.writeEndArray();
                },
                values.size() > limit ? List.of(QueryResult.TRUNCATED) : List.of(),
                List.of(),
                budget);
    }

    /**
     * Reads the series that pass one of the selectors and have samples in the time that is asked
     * for.
     */
    private void matching(ApiRequest asked, SampleBudget budget, Consumer<Labels> reader) throws IOException {
        Parameters parameters = asked.parameters();
        long from = parameters.time("start").orElse(Long.MIN_VALUE);
        long to = parameters.time("end").orElse(Long.MAX_VALUE);
        Optional<SampleStore> store = stores.find(asked.tenant());
        for (List<Matcher> matchers : selectors(parameters, budget::takeBytes)) {
            budget.checkTime();
            if (store.isPresent()) {
                store.get().labels(matchers, from, to, budget, reader);
            }
        }
    }

    static List<List<Matcher>> selectors(Parameters parameters, LongConsumer memory) {
        List<String> all = parameters.all(MATCH);
        return all.isEmpty() ? List.of(List.of()) : Selectors.parseAll(all, memory);
    }

    /** Lists the metadata of this node, joined with the answers of {@code others}: each knows what it has received. */
    ApiAnswer metadata(ApiRequest asked, List<ApiAnswer> others) throws IOException {
        return answer(asked, budget -> metadata(asked, others, budget));
    }

    private ApiAnswer metadata(ApiRequest asked, List<ApiAnswer> others, SampleBudget budget) throws IOException {
        Map<String, Set<JsonNode>> all = new TreeMap<>();
        Function<String, Set<JsonNode>> entries = name -> all.computeIfAbsent(name, first -> {
            budget.takeBytes(METADATA_BYTES);
            return new TreeSet<>(Comparator.comparing(JsonNode::toString));
        });
        metadata.all(asked.tenant(), asked.parameters().first("metric"))
                .forEach((name, entry) -> entries.apply(name).add(Json.MAPPER.valueToTree(entry)));
        for (ApiAnswer other : others) {
            if (other.status() == OK) {
                for (var metric : Json.MAPPER
                        .readTree(other.body().getBytes())
                        .path("data")
                        .properties()) {
                    metric.getValue().forEach(entries.apply(metric.getKey())::add);
                }
            }
        }
        long limit = asked.parameters().limit("limit").orElse(Integer.MAX_VALUE);
        all.keySet().stream().skip(limit).toList().forEach(all::remove);
        return ApiEnvelope.success(all, budget);
    }
}
