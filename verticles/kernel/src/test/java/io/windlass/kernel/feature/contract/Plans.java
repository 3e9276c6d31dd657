package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Runs plans in a test: commands commit at once, and nothing waits. */
public final class Plans {
    private Plans() {}

    /** The answer of a plan in a group of partitions. */
    public static <S> Answer run(Plan<S> plan, List<LiveRun<S>> partitions) {
        CalledGroup<S> group = new CalledGroup<>(partitions.get(0).feature(), partitions);
        return run(plan.begin(partitions.size()), group, group::submit);
    }

    /** The answer of a plan from {@code first} on; {@code execute} submits its routed commands. */
    public static <S> Answer run(Plan.Step<S> first, CalledGroup<S> group, Function<Verb.Intent<S>, Answer> execute) {
        Plan.Step<S> step = first;
        while (!(step instanceof Plan.Done<S>)) {
            step = step instanceof Plan.Execute<S> routed
                    ? routed.then().apply(execute.apply(routed.intent()))
                    : next(step, group);
        }
        return ((Plan.Done<S>) step).answer();
    }

    /** Takes one step that is not routed by an intent. */
    public static <S> Plan.Step<S> next(Plan.Step<S> step, CalledGroup<S> group) {
        List<LiveRun<S>> partitions = group.partitions();
        if (step instanceof Plan.Query<S> query) {
            return query.then().apply(group.ask(query.asking()));
        }
        if (step instanceof Plan.Reserve<S> reserve) {
            return reserve.then().get();
        }
        if (step instanceof Plan.Retry<S> retry) {
            return new Plan.Done<>(retry.otherwise());
        }
        if (step instanceof Plan.Submit<S> submit) {
            LiveRun<S> partition = partitions.get(submit.partition());
            Answer answer = partition.submit(submit.command());
            partition.commitAll();
            return submit.then().apply(answer);
        }
        Plan.Ask<S> ask = (Plan.Ask<S>) step;
        Answer answer = Answer.done(out -> {});
        for (Map.Entry<Integer, BoundLookup<S>> one : ask.questions().entrySet()) {
            if (answer instanceof Answer.Accepted) {
                answer = partitions.get(one.getKey()).ask(one.getValue());
            }
        }
        return ask.then().apply(answer);
    }
}
