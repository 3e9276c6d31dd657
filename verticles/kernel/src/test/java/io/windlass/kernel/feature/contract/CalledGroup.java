package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A feature in several partitions, called by method and path. Requests are routed to their
 * partition as on a node.
 *
 * @param partitions the partitions, ordered by number
 */
public record CalledGroup<S>(Feature<S> feature, List<LiveRun<S>> partitions, boolean runsSpreadPlans) {
    public CalledGroup(Feature<S> feature, List<LiveRun<S>> partitions) {
        this(feature, partitions, false);
    }

    /** The same partitions, where an intent's plan takes the place of its command as on a node. */
    public CalledGroup<S> withSpreadPlans() {
        return new CalledGroup<>(feature, partitions, true);
    }

    /** The answer of a plan. */
    public Answer run(Plan<S> plan) {
        return Plans.run(plan.begin(partitions.size()), this, this::submit);
    }

    /** Creates the feature in its initial state in {@code partitions} partitions. */
    public static <S> CalledGroup<S> of(Feature<S> feature, int partitions) {
        return new CalledGroup<>(
                feature,
                IntStream.rangeClosed(1, partitions)
                        .mapToObj(number -> new LiveRun<>(feature, false, number))
                        .toList());
    }

    /** Calls {@code GET /v1/...} with names and values of fields. */
    public Answer call(String words, Object... fields) {
        return call(partitions.get(0).endpoints.named(words), fields);
    }

    /** Calls an endpoint that the feature need not list, such as one of an earlier release. */
    public Answer call(Endpoint<S> endpoint, Object... fields) {
        Map<String, Object> raw = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            raw.put((String) fields[i], fields[i + 1]);
        }
        Read<Request> read = ReadRequest.read(0, partitions.get(0).shared(), endpoint.fields(), raw);
        return read instanceof Read.Bad<Request> bad
                ? bad.why()
                : Conformance.checked(endpoint, call(endpoint.verb(), ReadRequest.of(read, partitions.get(0))));
    }

    private Answer call(Verb<S> verb, Request request) {
        if (verb instanceof Verb.Submit<S> submit) {
            return submit(good(submit.reader().read(request)));
        }
        if (verb instanceof Verb.Run<S> run) {
            return run(good(run.reader().read(request)));
        }
        return ask(good(((Verb.Ask<S>) verb).reader().read(request)));
    }

    public Answer submit(Verb.Intent<S> intent) {
        if (runsSpreadPlans && intent.spread().isPresent()) {
            return run(intent.spread().get().apply(1));
        }
        LiveRun<S> first = at(intent.route());
        Answer answer = first.submit(intent.command());
        first.commitAll();
        if (intent.route().target() == Route.Target.SHARED) {
            partitions.subList(1, partitions.size()).forEach(one -> align(first, one));
        }
        return answer;
    }

    private void align(LiveRun<S> ahead, LiveRun<S> behind) {
        List<Command<S>> changes = ahead.sharedChanges(behind.shared().number());
        changes.forEach(behind::submit);
        behind.commitAll();
    }

    /** Asks one partition or all. */
    public Answer ask(Verb.Asking<S> asking) {
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            return at(inquiry.route()).ask(inquiry.question());
        }
        return run((Plan<S>) asking);
    }

    private LiveRun<S> at(Route route) {
        return partitions.get(route.partition(partitions.size()).orElseThrow());
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }
}
