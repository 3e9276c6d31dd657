package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads {@code POST /v1/cluster/rebalance}. A misspelled dry run must not move anything. */
final class RebalancePage {
    private static final String DRY_RUN = "dry_run";

    private RebalancePage() {}

    static Future<Answer> serve(ClusterRoutes cluster, HttpServerRequest request) {
        for (Map.Entry<String, String> parameter : request.params()) {
            if (!parameter.getKey().equals(DRY_RUN)
                    || !List.of("true", "false").contains(parameter.getValue())) {
                return Future.succeededFuture(
                        new Malformed(
                                FieldType.INVALID_FIELD,
                                DRY_RUN,
                                "the only parameter is dry_run, which is true or false"));
            }
        }
        // No body is read; two bytes leave room for the {} of clients that always send one.
        if (!Objects.requireNonNullElse(request.getHeader("Content-Length"), "0")
                .matches("[0-2]")) {
            return Future.succeededFuture(
                    new Malformed(
                            FieldType.INVALID_FIELD,
                            DRY_RUN,
                            "the request has no body: send ?dry_run=true in the address"));
        }
        return cluster.rebalance(request.params().getAll(DRY_RUN).contains("true"));
    }
}
