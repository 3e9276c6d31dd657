package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.request.QueryString;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.protocol.PageRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A request to a page of a feature. */
record PageVisit(
        HttpServerRequest http, int tenant, List<String> path, byte[] body, Service service)
        implements PageRequest {
    private static final String FORM = "application/x-www-form-urlencoded";

    @Override
    public long timeNanos() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    /** Reads are strong, because a browser does not send the positions that it has seen. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Field<T> field) {
        return field.equals(Freshness.CONSISTENCY)
                ? Optional.of((T) Freshness.Consistency.STRONG)
                : Optional.empty();
    }

    @Override
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        add(http.query() == null ? "" : http.query(), all);
        if (header(HttpHeaders.CONTENT_TYPE.toString()).orElse("").startsWith(FORM)) {
            add(text(), all);
        }
        return all;
    }

    private static void add(String text, Map<String, String> all) {
        if (QueryString.read(text) instanceof Read.Good<Map<String, Object>> good) {
            good.value().forEach((name, value) -> all.put(name, (String) value));
        }
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(http.headers().get(name));
    }

    @Override
    public JsonMembers members() {
        return JsonReader.read(body) instanceof Read.Good<Map<String, Object>> good
                ? new JsonMembers(good.value())
                : JsonMembers.NONE;
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return service.shared(type);
    }
}
