package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.BoardRemoval;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides a {@link RunBatch}: runs the plans of its lines on a draft, where each sees the effects of those before. */
final class BatchDraft {
    private final RespBatch batch;
    private final Leaderboards draft;
    private final Moment first;
    private final List<Event<Leaderboards>> events = new ArrayList<>();
    private boolean isAudited;

    BatchDraft(RespBatch batch, Leaderboards draft, Moment first) {
        this.batch = batch;
        this.draft = draft;
        this.first = first;
    }

    /** A line that fails leaves the others alone, as in Redis, unless it lacks a right or is half done. */
    Outcome<Leaderboards> decide() {
        Optional<KeyCommand.MarkKeys> mark = KeyLease.markOf(batch);
        if (mark.isPresent() && mark.get().decide(draft, first) instanceof Outcome.Answered) {
            return Outcome.answered(KeyCommand.MarkKeys.INTERRUPTED);
        }
        if (batch.watches().stream()
                .filter(one -> !one.version().equals(KeyLease.LOCK))
                .anyMatch(one -> new ReadVersion(batch.tenant(), one.key()).hasChanged(one, draft, first))) {
            return Outcome.refused(LeaderboardRejection.SCORES_CHANGED_MEANWHILE);
        }
        List<Served> results = new ArrayList<>();
        for (Line line : batch.lines()) {
            int before = events.size();
            isAudited = false;
            Answer answer = run(line);
            if (!(answer instanceof Answer.Accepted) && (isAudited || events.size() > before)) {
                return Outcome.answered(answer);
            }
            results.add(new Served(answer, isAudited));
        }
        if (!events.isEmpty()) {
            mark.ifPresent(this::submit);
        }
        Answer all = RunBatch.pack(results);
        return events.isEmpty() ? Outcome.answered(all) : new Outcome.Logged<>(events, List.of(), Optional.of(all));
    }

    private Answer run(Line line) {
        Step<Leaderboards, Answer> step = CommandParts.steps(batch.tenant(), line, 1);
        while (step instanceof Plan.Pending<Leaderboards, Answer> pending) {
            step = pending.next().apply(act(pending.action()));
        }
        return step.answer();
    }

    private Answer act(Plan.Action<Leaderboards> action) {
        if (action instanceof Plan.Ask<Leaderboards> ask) {
            return ((Finding.Found<Leaderboards>)
                            ask.inquiries().get(0).question().ask(draft, next()))
                    .answer();
        }
        return action instanceof Plan.Submit<Leaderboards> submit
                ? submit(submit.intent().command())
                : Plan.OK;
    }

    private Answer submit(Command<Leaderboards> command) {
        Answer answer = Plan.OK;
        if (command instanceof RunBatch inner) {
            for (Line line : inner.batch().lines()) {
                answer = answer instanceof Answer.Accepted ? run(line) : answer;
            }
            return answer;
        }
        if (command instanceof BoardRemoval removal
                && Members.of(draft, BoardKeys.name(batch.tenant(), removal.key()), first)
                        .isOwned()) {
            isAudited = true;
            if (batch.operated().stream().noneMatch(removal.key()::startsWith)) {
                return new Malformed(
                        Malformed.FORBIDDEN,
                        "",
                        "only leaderboards:operate removes scores of a leaderboard made over HTTP");
            }
        }
        Outcome<Leaderboards> outcome = KeyCommand.decide(command, draft, next());
        if (outcome instanceof Outcome.Answered<Leaderboards> answered) {
            return answered.answer();
        }
        for (Event<Leaderboards> event : ((Outcome.Logged<Leaderboards>) outcome).events()) {
            event.evolve(draft, next());
            answer = event.answer(draft, next());
            events.add(event);
        }
        return answer;
    }

    private Moment next() {
        return new Moment(first.partition(), first.sequence() + events.size(), first.timeNanos());
    }
}
