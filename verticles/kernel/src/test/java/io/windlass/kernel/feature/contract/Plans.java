package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs plans in a test: commands commit at once, and nothing waits. */
public final class Plans {
    private Plans() {}

    /** The answer of a plan in a group of partitions. */
    public static <S> Answer run(Plan<S> plan, List<LiveRun<S>> partitions) {
        CalledGroup<S> group = new CalledGroup<>(partitions.get(0).feature(), partitions);
        return run(plan.begin(partitions.size()), group, group::submit);
    }

    /** Runs the plans that the leaders of a group of partitions find due. */
    public static <S> void runDue(List<LiveRun<S>> partitions) {
        for (LiveRun<S> leader : partitions) {
            if (leader.feature() instanceof ErrandFeature<S> feature) {
                feature.plans(leader.committed, Deadlines.at(leader.next().timeNanos()))
                        .forEach(plan -> run(plan, partitions));
            }
        }
    }

    /** The answer of a plan from {@code first} on; {@code execute} submits its routed commands. */
    public static <S> Answer run(
            Step<S, Answer> first, CalledGroup<S> group, Function<Verb.Intent<S>, Answer> execute) {
        Step<S, Answer> step = first;
        while (step instanceof Plan.Pending<S, Answer> pending) {
            step = intent(step)
                    .filter(one -> one.route().target() != Route.Target.INDEX)
                    .map(execute.andThen(pending.next()))
                    .orElseGet(() -> next(pending, group));
        }
        return step.answer();
    }

    /** Takes one step. */
    public static <S> Step<S, Answer> next(Step<S, Answer> step, CalledGroup<S> group) {
        return next(step, group::ask, group::submit);
    }

    private static <S> Step<S, Answer> next(
            Step<S, Answer> step, Function<Verb.Inquiry<S>, Answer> ask, Function<Verb.Intent<S>, Answer> submit) {
        var pending = (Plan.Pending<S, Answer>) step;
        if (pending.action() instanceof Plan.Pause<S> pause) {
            return Plan.done(pause.otherwise());
        }
        if (pending.action() instanceof Plan.Call<S> call) {
            call.work().accept(() -> {});
        }
        Answer answer = intent(step).map(submit).orElse(Plan.OK);
        if (pending.action() instanceof Plan.Ask<S> asked) {
            for (Verb.Inquiry<S> one : asked.inquiries()) {
                answer = answer instanceof Answer.Accepted ? ask.apply(one) : answer;
            }
        }
        return pending.next().apply(answer);
    }

    /** The answer of a plan in one partition. */
    public static <S> Answer runAlone(
            Plan<S> plan, Function<Verb.Inquiry<S>, Answer> ask, Function<Verb.Intent<S>, Answer> submit) {
        Step<S, Answer> step = plan.begin(1);
        while (step instanceof Plan.Pending) {
            step = next(step, ask, submit);
        }
        return step.answer();
    }

    /** The command that a step submits. */
    public static <S> Optional<Verb.Intent<S>> intent(Step<S, Answer> step) {
        return step instanceof Plan.Pending<S, Answer> pending && pending.action() instanceof Plan.Submit<S> submit
                ? Optional.of(submit.intent())
                : Optional.empty();
    }
}
