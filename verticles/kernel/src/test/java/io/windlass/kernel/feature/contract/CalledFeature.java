package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A feature on real tables, called through its endpoints; every call commits its own frame.
 *
 * @param feature the feature
 * @param live its run
 * @param <S> the state of the feature
 */
public record CalledFeature<S>(Feature<S> feature, LiveRun<S> live) {
    /** Creates the feature in its initial state. */
    public CalledFeature(Feature<S> feature) {
        this(feature, new LiveRun<>(feature));
    }

    /** Calls {@code PUT /v1/...} with names and values of fields; the answer as text. */
    public String call(String endpoint, Object... fields) {
        return JsonText.of(answer(endpoint, fields));
    }

    /** Calls an endpoint that the feature does not list, such as one of an earlier release. */
    public String call(Endpoint<S> endpoint, Object... fields) {
        return JsonText.of(answer(endpoint, fields));
    }

    Answer answer(String endpoint, Object... fields) {
        return answer(endpoint(endpoint), fields);
    }

    private Answer answer(Endpoint<S> found, Object... fields) {
        Map<String, Object> raw = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            raw.put((String) fields[i], fields[i + 1]);
        }
        Read<Request> read = ReadRequest.read(0, live.shared(), found.fields(), raw);
        return read instanceof Read.Bad<Request> bad
                ? bad.why()
                : Conformance.checked(found, call(found.verb(), ReadRequest.of(read, live)));
    }

    private Answer call(Verb<S> verb, Request request) {
        if (verb instanceof Verb.Submit<S> submit) {
            Read<Verb.Intent<S>> read = submit.reader().read(request);
            if (read instanceof Read.Bad<Verb.Intent<S>> bad) {
                return bad.why();
            }
            Answer answer =
                    live.submit(((Read.Good<Verb.Intent<S>>) read).value().command());
            live.commitAll();
            return answer;
        }
        if (verb instanceof Verb.Run<S> run) {
            var read = run.reader().read(request);
            return read instanceof Read.Good<Plan<S>> good
                    ? Plans.run(good.value(), List.of(live))
                    : ((Read.Bad<?>) read).why();
        }
        if (verb instanceof Verb.Ask<S> ask) {
            Read<? extends Verb.Asking<S>> read = ask.reader().read(request);
            return read instanceof Read.Bad<?> bad
                    ? bad.why()
                    : live.ask(((Read.Good<? extends Verb.Asking<S>>) read).value());
        }
        return live.survey(((Verb.Scan<S>) verb).survey().apply(request));
    }

    Endpoint<S> endpoint(String words) {
        return live.endpoints.named(words);
    }

    /** Advances time and runs the commands that become due. */
    public void pass(Duration time) {
        live.pass(time.toNanos());
        live.commitAll();
    }
}
