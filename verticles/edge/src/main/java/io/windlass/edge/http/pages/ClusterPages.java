package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the requests that move replicas. A misspelled dry run must not move anything. */
final class ClusterPages {
    private static final String DRY_RUN = "dry_run";
    private static final String FORCE = "force";
    private static final String NODE = "node";

    private ClusterPages() {}

    static Future<Answer> rebalance(ClusterRoutes cluster, HttpServerRequest request) {
        return refusal(request, List.of(DRY_RUN))
                .map(Future::succeededFuture)
                .orElseGet(() -> cluster.rebalance(isSet(request, DRY_RUN)));
    }

    static Future<Answer> remove(ClusterRoutes cluster, HttpServerRequest request) {
        return refusal(request, List.of(NODE, DRY_RUN, FORCE))
                .map(Future::succeededFuture)
                .orElseGet(() ->
                        cluster.remove(request.getParam(NODE, ""), isSet(request, DRY_RUN), isSet(request, FORCE)));
    }

    private static boolean isSet(HttpServerRequest request, String flag) {
        return request.params().getAll(flag).contains("true");
    }

    private static Optional<Answer> refusal(HttpServerRequest request, List<String> known) {
        for (Map.Entry<String, String> parameter : request.params()) {
            String name = parameter.getKey();
            if (!known.contains(name)) {
                return refuse(DRY_RUN, "the parameters are: " + String.join(", ", known));
            }
            if (!name.equals(NODE) && !List.of("true", "false").contains(parameter.getValue())) {
                return refuse(name, name + " is true or false");
            }
        }
        // No body is read; two bytes leave room for the {} of clients that always send one.
        return Objects.requireNonNullElse(request.getHeader("Content-Length"), "0")
                        .matches("[0-2]")
                ? Optional.empty()
                : refuse(DRY_RUN, "the request has no body: send ?dry_run=true in the address");
    }

    private static Optional<Answer> refuse(String field, String detail) {
        return Optional.of(new Malformed(FieldType.INVALID_FIELD, field, detail));
    }
}
