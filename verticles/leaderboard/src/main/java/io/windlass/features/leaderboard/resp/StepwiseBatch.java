package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.GuardedCommand;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves lines one by one, for a leader of format 3. Watched keys are compared first. A write that races with the
 * comparison is detected only if it affects members that the transaction writes on the leaderboard of its first line.
 */
record StepwiseBatch(RespBatch batch, Map<Integer, Served> served) {
    /** Makes the first command of a transaction conditional on the committed rows. */
    record Guard<S>(GuardedCommand<S> command, List<Command<S>> others) implements RowLookup<S, Command<S>> {
        @Override
        public Command<S> read(S committed, Moment now) {
            return command.guarded(committed, others);
        }
    }

    private record CompareVersion(int tenant, WatchedKey watched) implements RowLookup<Leaderboards, Boolean> {
        @Override
        public Boolean read(Leaderboards committed, Moment now) {
            return new ReadVersion(tenant, watched.key())
                    .hasChanged(watched, committed.drafts().begin(), now);
        }
    }

    Step<Leaderboards, Answer> serve(List<Integer> lines) {
        Optional<Verb.Intent<Leaderboards>> first = lines.stream()
                .findFirst()
                .filter(any -> !batch.watches().isEmpty())
                .flatMap(this::change);
        if (first.isEmpty()) {
            return compare().then(() -> run(lines));
        }
        Route route = first.get().route();
        List<Command<Leaderboards>> all = lines.stream()
                .flatMap(line -> change(line).stream())
                .map(Verb.Intent::command)
                .toList();
        return Plan.read(
                        route,
                        new Guard<>((GuardedCommand<Leaderboards>) first.get().command(), all))
                .then(guarded -> compare()
                        .then(() -> Plan.submit(route, guarded)
                                .transform(
                                        answer -> answer.isStale() ? Plan.refuse(answer) : keep(lines.get(0), answer))))
                .then(() -> run(lines.subList(1, lines.size())));
    }

    /** The only command of a line, if it can be guarded. */
    private Optional<Verb.Intent<Leaderboards>> change(int index) {
        RespBatch.Line line = batch.lines().get(index);
        return CommandParts.command(line).parts(line.arguments()).size() == 1
                        && steps(index) instanceof Plan.Pending<Leaderboards, Answer> pending
                        && pending.action() instanceof Plan.Submit<Leaderboards> submit
                        && submit.intent().command() instanceof GuardedCommand<Leaderboards>
                ? Optional.of(submit.intent())
                : Optional.empty();
    }

    private Step<Leaderboards, Answer> compare() {
        return Plan.each(
                        batch.watches(),
                        one -> Plan.read(
                                KeyRoutes.of(batch.tenant(), one.key()), new CompareVersion(batch.tenant(), one)))
                .map(changes -> changes.contains(true)
                        ? Answer.rejected(LeaderboardRejection.SCORES_CHANGED_MEANWHILE)
                        : Plan.OK);
    }

    private Step<Leaderboards, Answer> run(List<Integer> lines) {
        return CommandParts.inTurn(lines.iterator(), line -> steps(line).transform(answer -> keep(line, answer)));
    }

    private Step<Leaderboards, Answer> steps(int index) {
        return CommandParts.steps(batch.tenant(), batch.lines().get(index), 1);
    }

    private Step<Leaderboards, Answer> keep(int index, Answer answer) {
        served.put(index, new Served(answer, false));
        return Plan.done(Plan.OK);
    }
}
