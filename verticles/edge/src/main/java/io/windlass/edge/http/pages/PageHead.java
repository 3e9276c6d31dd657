package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.protocol.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The head of a request to a page; {@code headers} have names in lower case. */
record PageHead(Page<?> page, int tenant, List<String> path, String query, Map<String, String> headers) {
    private static final Set<String> CREDENTIALS = Set.of("authorization", "cookie");

    static PageHead of(Page<?> page, int tenant, List<String> path, HttpServerRequest http) {
        Map<String, String> headers = new HashMap<>();
        http.headers().forEach((name, value) -> headers.putIfAbsent(name.toLowerCase(Locale.ROOT), value));
        headers.keySet().removeAll(CREDENTIALS);
        return new PageHead(page, tenant, path, http.query() == null ? "" : http.query(), headers);
    }
}
