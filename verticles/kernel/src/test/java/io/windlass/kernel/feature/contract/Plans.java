package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.Question;
import java.util.List;
import java.util.Map;

/** Runs plans in a test: commands commit at once, and nothing waits. */
public final class Plans {
    private Plans() {}

    /** The answer of a plan in a group of partitions. */
    public static <S> Answer run(Plan<S> plan, List<LiveRun<S>> partitions) {
        return run(plan.begin(partitions.size()), partitions, () -> {});
    }

    /**
     * The answer of a plan from {@code first} on; {@code afterCommand} runs after each routed
     * command.
     */
    public static <S> Answer run(
            Plan.Step<S> first, List<LiveRun<S>> partitions, Runnable afterCommand) {
        Plan.Step<S> step = first;
        while (!(step instanceof Plan.Done<S>)) {
            boolean isRouted = step instanceof Plan.Execute<S>;
            step = next(step, partitions);
            if (isRouted) {
                afterCommand.run();
            }
        }
        return ((Plan.Done<S>) step).answer();
    }

    private static <S> Plan.Step<S> next(Plan.Step<S> step, List<LiveRun<S>> partitions) {
        CalledGroup<S> group = new CalledGroup<>(partitions.get(0).feature(), partitions);
        if (step instanceof Plan.Query<S> query) {
            return query.then().apply(group.ask(query.asking()));
        }
        if (step instanceof Plan.Execute<S> execute) {
            return execute.then().apply(group.submit(execute.intent()));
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
        for (Map.Entry<Integer, Question<S>> one : ask.questions().entrySet()) {
            if (answer instanceof Answer.Accepted) {
                answer = partitions.get(one.getKey()).ask(one.getValue());
            }
        }
        return ask.then().apply(answer);
    }
}
