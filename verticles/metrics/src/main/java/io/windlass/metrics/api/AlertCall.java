package io.windlass.metrics.api;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.metrics.alerting.AlertRequest;
import io.windlass.metrics.alerting.AlertResponse;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Answers requests about alerts, on a worker.
 *
 * @param isForeign whether Prometheus or Alertmanager has the address too, so that trouble is told
 *     as they tell it
 */
record AlertCall(Function<AlertRequest, AlertResponse> call, boolean isForeign) implements ApiHandler.Call {
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    @Override
    public ApiAnswer answer(ApiRequest asked) {
        AlertRequest query = new AlertRequest(
                asked.tenant(),
                asked.path().isEmpty() ? "" : asked.path().get(0),
                asked.parameters()::all,
                new String(asked.body(), StandardCharsets.UTF_8).replaceFirst("^\uFEFF", ""),
                asked.version(),
                asked.isAbandoned());
        try {
            AlertResponse reply = call.apply(query);
            return new ApiAnswer(reply.status(), MediaTypes.JSON, Buffer.buffer(reply.json()));
        } catch (AlertingException refused) {
            if (isForeign) {
                return refused(refused);
            }
            return ApiAnswer.problem(problem(refused));
        }
    }

    static Problem problem(AlertingException refused) {
        String detail = refused.getMessage();
        return switch (refused.status()) {
            case NOT_FOUND -> Problem.of(ProblemKind.NOT_FOUND, detail);
            case UNAVAILABLE ->
                Problem.of(
                        detail.equals(FormatFeature.TOO_NEW.detail())
                                ? FormatFeature.TOO_NEW
                                : new Unavailable(Unavailable.Reason.OVERLOADED, detail));
            default ->
                refused.outage()
                        .map(Problem::of)
                        .orElseGet(() -> Problem.of(new Malformed(FieldType.INVALID_FIELD, "", detail)));
        };
    }

    /** Alertmanager reports an error as a JSON string. */
    private static ApiAnswer refused(AlertingException refused) {
        Buffer text = Buffer.buffer(Json.write(refused.getMessage()));
        return new ApiAnswer(refused.status(), MediaTypes.JSON, text);
    }
}
