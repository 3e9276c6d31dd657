package io.windlass.features.queue.http;

import io.windlass.features.queue.state.SpreadTopics;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import java.util.Optional;
import java.util.function.BiFunction;

/** Builds the endpoints whose requests reach several logs. */
final class Endpoints {
    private Endpoints() {}

    /** An endpoint that asks several logs. */
    static <R> Endpoint<Topics> gathers(
            RecordEndpoint head,
            Class<R> type,
            Class<? extends Record> answer,
            BiFunction<R, SpreadTopics, Verb.Gathering<Topics>> gathering) {
        RecordRequest<R> form = RecordRequest.of(type, head.method(), head.path());
        return of(
                head,
                form,
                new Verb.Ask<>(
                        RecordEndpoint.result(answer),
                        request -> Read.good(gathering.apply(form.read(request), SpreadTopics.of(request::shared)))));
    }

    /** An endpoint that runs a plan. */
    static <R> Endpoint<Topics> runs(
            RecordEndpoint head, Class<R> type, Result result, BiFunction<R, Request, Plan<Topics>> plan) {
        return head.runs(type, result, Answer.Success.DONE, (form, request) -> Read.good(plan.apply(form, request)));
    }

    private static Endpoint<Topics> of(RecordEndpoint head, RecordRequest<?> form, Verb<Topics> verb) {
        return new Endpoint<>(
                head.number(),
                head.method(),
                head.path(),
                head.access(),
                head.summary(),
                form.fields(),
                Optional.empty(),
                verb);
    }
}
