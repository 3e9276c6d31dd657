package io.windlass.kernel.feature.contract;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;

/** Simulates the external services of a run: they succeed, refuse and stay silent in turn. */
final class Abroad {
    private static final List<CallResult> RESULTS = List.of(
            CallResult.of(200, new JsonMembers(Map.of("id", "outside-1"))),
            CallResult.failed("no answer"),
            CallResult.of(422, JsonMembers.NONE),
            CallResult.of(200, new JsonMembers(Map.of("id", "outside-2"))),
            CallResult.of(500, JsonMembers.NONE));

    private Abroad() {}

    /** The commands that are due, and those that result from answers of external services. */
    static <S> List<Command<S>> commands(LiveRun<S> run, S committed, long now) {
        Feature<S> feature = run.feature();
        int turn = run.log().size();
        LongSummaryStatistics stated = new LongSummaryStatistics();
        Deadlines deadlines = new Deadlines(now, stated);
        List<Command<S>> commands = new ArrayList<>(OptionalParts.due(feature, committed, deadlines));
        for (var maker : OptionalParts.dueFromLog(feature, committed, deadlines)) {
            commands.add(maker.make(new ReadLog<>(run, run.log().get(turn - 1).moment())));
        }
        Set<String> ids = new HashSet<>();
        int next = turn;
        for (Effect<S> effect : OptionalParts.effects(feature, committed, deadlines)) {
            if (!ids.add(effect.id())) {
                throw new AssertionError("two effects have the id " + effect.id());
            }
            commands.add(effect.then().apply(RESULTS.get(next++ % RESULTS.size())));
        }
        if (commands.isEmpty() && stated.getMin() > now) {
            requireIdle(
                    feature,
                    committed,
                    Math.min(stated.getMin() - 1, now + Duration.ofDays(3_650).toNanos()));
        }
        return commands;
    }

    /** The leader sleeps until the first deadline, so nothing may become due before it. */
    private static <S> void requireIdle(Feature<S> feature, S committed, long untilNanos) {
        Deadlines then = Deadlines.at(untilNanos);
        List<Object> due = new ArrayList<>(OptionalParts.due(feature, committed, then));
        due.addAll(OptionalParts.dueFromLog(feature, committed, then));
        due.addAll(OptionalParts.effects(feature, committed, then));
        if (!due.isEmpty()) {
            throw new AssertionError("due without a deadline: " + due);
        }
    }
}
