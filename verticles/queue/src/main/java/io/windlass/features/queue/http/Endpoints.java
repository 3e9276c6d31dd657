package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.function.BiFunction;

/** Builds the endpoints whose requests reach several logs. */
final class Endpoints {
    private Endpoints() {}

    /** An endpoint that runs a plan. */
    static <R> Endpoint<Topics> runs(
            RecordEndpoint head, Class<R> type, Result result, BiFunction<R, Request, Plan<Topics>> plan) {
        return head.runs(type, result, Answer.Success.DONE, (form, request) -> Read.good(plan.apply(form, request)));
    }
}
