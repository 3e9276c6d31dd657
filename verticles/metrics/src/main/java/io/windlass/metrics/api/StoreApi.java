package io.windlass.metrics.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.json.DecodeException;
import io.windlass.edge.json.StrictReader;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.Cardinality;
import io.windlass.metrics.tsdb.Retention;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.Tombstone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Answers requests about the store as a whole. Used by workers. */
public final class StoreApi {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> RETENTION = List.of("raw_days", "minute_days", "hour_days");
    private static final int LIMIT = 10;
    private static final int LIMIT_MAX = 1_000;

    private final SampleStores stores;

    private final MetricMetadata metadata;
    private final SharedRetention shared;

    public StoreApi(SampleStores stores, MetricMetadata metadata, SharedRetention shared) {
        this.shared = shared;
        this.metadata = metadata;
        this.stores = stores;
    }

    /**
     * The retention on the log, or the last one that this node knows if the log does not answer.
     */
    ApiAnswer retention(ApiRequest asked) throws IOException {
        SampleStore store = stores.of(asked.tenant());
        shared.follow();
        return described(store.retention());
    }

    /** The call that sets a retention on the log. */
    ApiHandler.Call putRetention(ApiForwarder nodes) {
        var announce = nodes.toOthers("follow retention", this::retention);
        return asked -> {
            // The log is read for the tenants that have a store here.
            stores.of(asked.tenant());
            shared.load();
            Retention next = wanted(asked);
            shared.set(asked.tenant(), next);
            var _ = announce.apply(asked);
            return described(next);
        };
    }

    private Retention wanted(ApiRequest asked) throws IOException {
        SampleStore store = stores.of(asked.tenant());
        Retention now = store.retention();
        Retention usual = store.usualRetention();
        JsonNode body = body(asked);
        for (Map.Entry<String, JsonNode> member : body.properties()) {
            if (!RETENTION.contains(member.getKey())) {
                throw QueryException.badData("the retention has no member " + member.getKey() + ", only " + RETENTION);
            }
        }
        // The default keeps raw samples as long as anything is kept.
        boolean follows = now.equals(Retention.USUAL);
        int hours = days(body, "hour_days", now.hourDays(), usual.hourDays());
        int minutes = follows ? Math.min(now.minuteDays(), hours) : now.minuteDays();
        minutes = days(body, "minute_days", minutes, Math.min(usual.minuteDays(), hours));
        int raw = follows ? Math.min(now.rawDays(), minutes) : now.rawDays();
        raw = days(body, "raw_days", raw, Math.min(usual.rawDays(), minutes));
        try {
            return new Retention(raw, minutes, hours);
        } catch (IllegalArgumentException refused) {
            throw QueryException.badData(refused.getMessage());
        }
    }

    private static JsonNode body(ApiRequest asked) {
        try {
            JsonNode body = StrictReader.json(new String(asked.body(), StandardCharsets.UTF_8));
            if (body.isObject()) {
                return body;
            }
        } catch (DecodeException malformed) {
            throw QueryException.badData(malformed.getMessage());
        }
        throw QueryException.badData("the body has to be an object, as {\"raw_days\":7}");
    }

    private static int days(JsonNode body, String name, int omitted, int cleared) {
        JsonNode days = body.path(name);
        if (days.isNull()) {
            return cleared;
        }
        if (!days.isMissingNode() && !days.isInt()) {
            throw QueryException.badData(name + " has to be a whole number");
        }
        return days.asInt(omitted);
    }

    private static ApiAnswer described(Retention retention) throws IOException {
        ObjectNode node = JSON.createObjectNode().put("raw_days", retention.rawDays());
        node.put("minute_days", retention.minuteDays()).put("hour_days", retention.hourDays());
        return ScrapeApi.json(node);
    }

    ApiAnswer cardinality(ApiRequest asked) throws IOException {
        int limit = Math.min(LIMIT_MAX, asked.parameters().limit("limit").orElse(LIMIT));
        Cardinality cardinality = stores.of(asked.tenant()).cardinality();
        ObjectNode node = JSON.createObjectNode().put("series", cardinality.series());
        node.put("ended_series", cardinality.ended()).put("series_max", cardinality.seriesMax());
        node.set("metrics", counts(cardinality.metrics(limit), "series"));
        node.set("labels", counts(cardinality.labels(limit), "values"));
        return ScrapeApi.json(node);
    }

    ApiAnswer status(ApiRequest asked) throws IOException {
        int limit = Math.min(LIMIT_MAX, asked.parameters().limit("limit").orElse(LIMIT));
        Cardinality cardinality = stores.of(asked.tenant()).cardinality();
        return ApiEnvelope.success(Map.of(
                "headStats", Map.of("numSeries", cardinality.series()),
                "seriesCountByMetricName", counts(cardinality.metrics(limit), "value"),
                "labelValueCountByLabelName", counts(cardinality.labels(limit), "value")));
    }

    private static ArrayNode counts(List<Cardinality.Count> counts, String member) {
        ArrayNode all = JSON.createArrayNode();
        counts.forEach(one -> all.addObject().put("name", one.name()).put(member, one.count()));
        return all;
    }

    ApiAnswer delete(ApiRequest asked) throws IOException {
        Parameters parameters = asked.parameters();
        parameters.needed("match[]");
        // A misspelt start or end would delete all samples of the series.
        parameters.refuseOthers(List.of("match[]", "start", "end"));
        String body = new String(asked.body(), StandardCharsets.UTF_8).strip();
        if (!parameters.header(Parameters.TYPE).startsWith(RawParameters.FORM)
                && !List.of("", "{}", "null").contains(body)) {
            throw QueryException.badData("the body is not a form: send match[], start and end as URL parameters");
        }
        long from = parameters.time("start").orElse(Long.MIN_VALUE);
        long to = parameters.time("end").orElse(Long.MAX_VALUE);
        SampleStore store = stores.of(asked.tenant());
        List<List<Matcher>> selectors = QueryApi.selectors(parameters, bytes -> {});
        if (parameters.all("match[]").stream().anyMatch(Selectors::hasTiming)) {
            throw QueryException.badData("a deletion takes neither offset nor @: set start and end");
        }
        String at = parameters.header(ApiForwarder.BEGUN_AT);
        for (int i = 0; i < selectors.size(); i++) {
            if (at.isEmpty()) {
                store.delete(selectors.get(i), from, to);
            } else {
                store.catchUp()
                        .delete(new Tombstone(
                                Long.parseLong(at), parameters.all("match[]").get(i), from, to));
            }
        }
        metadata.makeRoom(asked.tenant());
        return ApiAnswer.DONE;
    }

    /** The build information by which tools detect the server. */
    static ApiAnswer build(String version) throws IOException {
        // Grafana chooses its requests by the version of Prometheus.
        ObjectNode build = JSON.createObjectNode()
                .put("version", "3.0.0")
                .put("revision", version)
                .put("branch", "windlass");
        return ApiEnvelope.success(
                build.put("buildUser", "").put("buildDate", "").put("goVersion", ""));
    }
}
