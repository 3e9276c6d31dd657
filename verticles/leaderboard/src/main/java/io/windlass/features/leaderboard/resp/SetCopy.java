package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A line that replaces a sorted set by a formula of others, with its keys as a draft has them. */
record SetCopy(KeySteps destination, Formula formula, Members target, List<Members> sources) {
    /** A copy that reads no more members takes one step. */
    private static final int SMALL = 10_000;

    /** A staged set looks each member up in all sources, so one step is preferred for more than these. */
    private static final int FEW_SOURCES = 32;

    private static final int USERS_PER_EVENT = 1_000;

    /** The plan of a command that may be served from a staged set. */
    interface Copying {
        /** Empty if the plan itself serves or refuses the command. */
        Optional<SetCopy> staged(Leaderboards draft, Moment now);

        /** The rest of the command, once its destination has the new members. */
        Plan.Step<Leaderboards, Answer> finish();
    }

    /** Empty if a key has the wrong type, or one step will do. */
    static Optional<SetCopy> of(
            Leaderboards draft,
            Moment now,
            KeySteps destination,
            List<KeySteps> keys,
            List<BigDecimal> weights,
            Formula.Operation operation,
            Formula.Aggregate aggregate) {
        Members target = Members.of(draft, destination.name(), now);
        List<Members> sources = new ArrayList<>();
        List<Formula.Operand> operands = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Id128 name = keys.get(i).name();
            Members source = Members.of(draft, name, now);
            if (SortedSetQuestions.refusal(source, name, now).isPresent()) {
                return Optional.empty();
            }
            sources.add(source);
            operands.add(new Formula.Operand(
                    name,
                    source.leaderboard().map(Leaderboard::season).orElse(0L),
                    weights.get(i).scaleByPowerOfTen(-source.decimals()).toString()));
        }
        int decimals = target.isOwned() ? target.decimals() : decimals(sources, weights);
        boolean isAscending =
                target.leaderboard().filter(Leaderboard::isAscending).isPresent();
        Formula formula = new Formula(
                destination.tenant(), destination.key(), isAscending, decimals, operation, aggregate, operands);
        return Optional.of(new SetCopy(destination, formula, target, sources)).filter(SetCopy::needsStaging);
    }

    /** The decimals of the sources, and those that their weights were written with as far as all sums then fit. */
    private static int decimals(List<Members> sources, List<BigDecimal> weights) {
        int least = sources.stream().mapToInt(Members::decimals).max().orElse(0);
        int most = least;
        for (int i = 0; i < sources.size(); i++) {
            most = Math.max(most, sources.get(i).decimals() + weights.get(i).scale());
        }
        BigDecimal bound = BigDecimal.ZERO;
        for (int i = 0; most > least && i < sources.size(); i++) {
            bound = bound.add(sources.get(i).magnitude().multiply(weights.get(i).abs()));
        }
        return Units.mostFor(bound, least, Math.min(most, Units.DECIMALS_MAX));
    }

    /** Only a staged set can give its decimals to a key, and keeps the names of its players. */
    private boolean needsStaging() {
        if (!target.isRankedHere() || sources.size() > Formula.OPERANDS_MAX) {
            return false;
        }
        long read = formula.operation() == Formula.Operation.INTERSECTION
                ? sources.stream().mapToLong(Members::size).min().orElse(0) * sources.size()
                : sources.stream().mapToLong(Members::size).sum();
        return read > (sources.size() <= FEW_SOURCES ? SMALL : SetCombination.LOCAL_MEMBERS_MAX)
                || (target.isOwned()
                        ? target.size() > SMALL || mayHaveNames()
                        : sources.stream().anyMatch(one -> one.decimals() > 0));
    }

    private boolean mayHaveNames() {
        return !target.state().profiles().isEmpty()
                && target.read(0, SMALL).stream().anyMatch(one -> target.hasMoreThanScore(destination.name(), one));
    }

    /** The formula that can be built before the batch runs: without the sources that it opens itself. */
    Formula prepared() {
        return formula.within(target.state().drafts()::isCommitted);
    }

    /** The commands that add those sources to a set. */
    List<StagingCommand> completion(long set) {
        List<StagingCommand> commands = new ArrayList<>();
        for (Members source : sources) {
            boolean isNew = source.leaderboard()
                    .filter(row -> !source.state().drafts().isCommitted(row.season()))
                    .isPresent();
            for (int from = 0; isNew && from < source.size(); from += USERS_PER_EVENT) {
                List<String> users = source.read(from, USERS_PER_EVENT).stream()
                        .map(LeaderboardView.Entry::user)
                        .toList();
                commands.add(new StagingCommand.FillSet(set, formula, users, List.of(set)));
            }
        }
        return commands;
    }

    /** Gives the destination the members of a set. A key that expires or cannot hold them is deleted first. */
    Plan.Step<Leaderboards, Answer> install(long set) {
        return destination
                .read()
                .then(this::clear)
                .then(() -> destination.submit(new StagingCommand.InstallSet(formula.tenant(), formula.key(), set)));
    }

    private Plan.Step<Leaderboards, Answer> clear(KeyState found) {
        if (found.isHash() || found.expires()) {
            return destination.delete(found);
        }
        return target.leaderboard().isPresent() && target.decimals() != formula.decimals()
                ? destination.submit(new BoardCommand.DeleteLeaderboard(formula.tenant(), formula.key(), 0))
                : Plan.done(Plan.OK);
    }
}
