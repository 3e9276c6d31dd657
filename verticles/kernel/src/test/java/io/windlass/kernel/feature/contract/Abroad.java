package io.windlass.kernel.feature.contract;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
        List<Command<S>> commands = new ArrayList<>(feature.due(committed, now));
        for (var maker : feature.dueFromLog(committed, now)) {
            commands.add(maker.make(new ReadLog<>(run, run.log().get(turn - 1).moment())));
        }
        Set<String> ids = new HashSet<>();
        int next = turn;
        for (Effect<S> effect : feature.effects(committed, now)) {
            if (!ids.add(effect.id())) {
                throw new AssertionError("two effects have the id " + effect.id());
            }
            commands.add(effect.then().apply(RESULTS.get(next++ % RESULTS.size())));
        }
        return commands;
    }
}
