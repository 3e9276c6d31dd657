package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.BoardRemoval;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.features.leaderboard.keyrules.Widening;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.features.leaderboard.staging.StagedSet;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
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
    private static final Answer FORBIDDEN = new Malformed(
            Malformed.FORBIDDEN, "", "only leaderboards:operate removes scores of a leaderboard made over HTTP");

    /** A deletion removes so many members of an owned leaderboard one by one, with their names. */
    private static final int REMOVED_MAX = 100_000;

    private final RespBatch batch;
    private final Leaderboards state;
    private final Leaderboards draft;
    private final Moment first;
    private final List<Event<Leaderboards>> events = new ArrayList<>();
    private boolean isAudited;

    /** Whether the lines are those by which a copy fills its destination. */
    private boolean isCopying;

    /** The filled sets that no line has taken yet; see {@link StagingPlan#STAGED}. */
    private final List<Long> staged;

    /** The set that has to be built before the batch can run. */
    private Optional<Formula> unstaged = Optional.empty();

    BatchDraft(RespBatch batch, Leaderboards state, Moment first) {
        this.batch = batch;
        this.state = state;
        this.draft = state.drafts().begin();
        this.staged = new ArrayList<>(StagingPlan.setsOf(batch));
        this.first = first;
    }

    /**
     * A line that fails leaves the others alone, as in Redis, unless it lacks a right, is half done or has a score
     * that only Redis could hold.
     */
    Outcome<Leaderboards> decide() {
        Optional<KeyCommand.MarkKeys> mark = KeyLease.markOf(batch);
        if (mark.isPresent() && mark.get().decide(draft, first) instanceof Outcome.Answered) {
            return Outcome.answered(KeyCommand.MarkKeys.INTERRUPTED);
        }
        if (batch.watches().stream()
                .filter(one ->
                        !one.version().equals(KeyLease.LOCK) && !one.version().equals(StagingPlan.STAGED))
                .anyMatch(one -> new ReadVersion(batch.tenant(), one.key()).hasChanged(one, draft, first))) {
            return Outcome.refused(LeaderboardRejection.SCORES_CHANGED_MEANWHILE);
        }
        List<Served> results = new ArrayList<>();
        for (Line line : batch.lines()) {
            int before = events.size();
            isAudited = false;
            Answer answer = run(line);
            if (unstaged.isPresent()) {
                return stage(unstaged.get());
            }
            if (!(answer instanceof Answer.Accepted)
                    && (isAudited || events.size() > before || Widening.isMisfit(answer))) {
                return Outcome.answered(answer);
            }
            results.add(new Served(answer, isAudited));
        }
        if (!events.isEmpty()) {
            mark.ifPresent(this::submit);
        }
        Answer all = RunBatch.pack(results);
        List<Event<Leaderboards>> older = events.stream()
                .map(event -> event instanceof StagingCommand.SetFilledInOrder filled ? filled.older() : event)
                .toList();
        return events.isEmpty() ? Outcome.answered(all) : new Outcome.Logged<>(events, older, Optional.of(all));
    }

    /** Begins a set, and discards those that are outdated. The draft is dropped. */
    private Outcome<Leaderboards> stage(Formula formula) {
        Outcome<Leaderboards> outcome = new StagingCommand.StageSet(formula).decide(state, first);
        for (long set : staged) {
            if (state.staged.sets.contains(set) && outcome instanceof Outcome.Logged<Leaderboards> logged) {
                outcome = logged.behind(new StagingCommand.SetDiscarded(new StagingCommand.DiscardSet(set)));
            }
        }
        return outcome;
    }

    private Answer run(Line line) {
        if (!staged.isEmpty() && RunBatch.isDeletion(line)) {
            return delete(line);
        }
        if (!staged.isEmpty()
                && RunBatch.isCopy(line)
                && CommandParts.command(line).read(batch.tenant(), line.arguments())
                        instanceof Read.Good<Verb.Demand<Leaderboards>> good
                && good.value() instanceof Verb.Planned<Leaderboards> planned
                && planned.plan() instanceof SetCopy.Copying plan) {
            Optional<SetCopy> copy = plan.staged(draft, next());
            if (copy.isPresent()) {
                return install(copy.get(), plan);
            }
        }
        return run(CommandParts.steps(batch.tenant(), line, 1));
    }

    /** Replaces the members of large owned leaderboards by an empty set, which takes no time, and deletes the rest. */
    private Answer delete(Line line) {
        int emptied = 0;
        for (String key : CommandParts.command(line).keys(line.arguments())) {
            Id128 name = BoardKeys.name(batch.tenant(), key);
            Members members = Members.of(draft, name, first);
            if (members.isOwned()
                    && members.isRankedHere()
                    && members.size() > REMOVED_MAX
                    && draft.keys().find(name).isEmpty()) {
                Answer answer = mayRemove(key)
                        ? run(new KeySteps(batch.tenant(), key).installEmpty(members.decimals()))
                        : FORBIDDEN;
                if (!(answer instanceof Answer.Accepted)) {
                    return answer;
                }
                emptied++;
            }
        }
        return CommandParts.join(List.of(KeyCommand.number(emptied), run(CommandParts.steps(batch.tenant(), line, 1))));
    }

    private Answer install(SetCopy copy, SetCopy.Copying plan) {
        if (copy.target().size() > 0 && !mayRemove(copy.destination().key())) {
            return FORBIDDEN;
        }
        Optional<Formula> formula = Optional.of(copy.prepared());
        Optional<Long> set = staged.stream()
                .filter(one ->
                        draft.staged.sets.find(one).map(StagedSet::formula).equals(formula))
                .findFirst();
        if (set.isEmpty()) {
            unstaged = formula;
            return Plan.OK;
        }
        staged.remove(set.get());
        copy.completion(set.get()).forEach(this::submit);
        return draft.staged
                .sets
                .get(set.get())
                .problem()
                .<Answer>map(Units::refusal)
                .orElseGet(() -> run(copy.install(set.get()).then(plan::finish)));
    }

    private Answer run(Step<Leaderboards, Answer> steps) {
        Step<Leaderboards, Answer> step = steps;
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
        if (command instanceof RunBatch inner) {
            Answer answer = Plan.OK;
            isCopying = true;
            for (Line line : inner.batch().lines()) {
                answer = answer instanceof Answer.Accepted ? run(line) : answer;
            }
            isCopying = false;
            return answer;
        }
        if (command instanceof BoardRemoval removal && !mayRemove(removal.key())) {
            return FORBIDDEN;
        }
        return KeyCommand.apply(
                isCopying && command instanceof PutScores put ? put.asCopy() : command, draft, first, events);
    }

    /** Checks the right for a {@link BoardRemoval}, and marks the line for the audit trail if it needs one. */
    private boolean mayRemove(String key) {
        boolean isOwned =
                Members.of(draft, BoardKeys.name(batch.tenant(), key), first).isOwned();
        isAudited |= isOwned;
        return !isOwned || batch.operated().stream().anyMatch(key::startsWith);
    }

    private Moment next() {
        return first.after(events.size());
    }
}
