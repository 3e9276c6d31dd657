package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.features.leaderboard.staging.StagedSet;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a batch that may have large copies. When the batch meets one, it only begins a {@link StagedSet}. This plan
 * fills the set in short steps and sends the batch again, which then installs it. Used by one request.
 */
final class StagingPlan {
    /** The version of a watch that names a filled set. One with the number 0 allows the batch to begin a set. */
    static final String STAGED = "staged";

    /** A set is built again if another client has replaced a source meanwhile. */
    private static final int RETRIES_MAX = 8;

    private static final Answer ALONE = RedisArguments.refusal("a large copy leaves its pipeline");

    private final Route route;
    private final RespBatch batch;
    private final boolean isAtomic;
    private final List<Long> sets = new ArrayList<>();

    StagingPlan(Route route, RespBatch batch, boolean isTransaction) {
        this.route = route;
        this.batch = batch;
        this.isAtomic = isTransaction || batch.lines().size() == 1;
    }

    static List<Long> setsOf(RespBatch batch) {
        return batch.watches().stream()
                .filter(one -> one.version().equals(STAGED))
                .map(WatchedKey::sequence)
                .toList();
    }

    /** Ends with the answer of the batch, and discards the sets that it has not installed. */
    Plan.Step<Leaderboards, Answer> begin() {
        return attempt()
                .transform(end -> Plan.each(sets, set -> Plan.submit(route, new StagingCommand.DiscardSet(set)))
                        .transform(any -> Plan.done(end)));
    }

    private Plan.Step<Leaderboards, Answer> attempt() {
        if (sets.size() > batch.lines().stream().filter(RunBatch::isCopy).count() + RETRIES_MAX) {
            // One step cannot be overtaken, but has a limit.
            return Plan.submit(route, new RunBatch(batch));
        }
        List<WatchedKey> watches = new ArrayList<>(batch.watches());
        watches.add(new WatchedKey("", 0, STAGED));
        sets.forEach(set -> watches.add(new WatchedKey("", set, STAGED)));
        return Plan.submit(route, new RunBatch(batch.with(watches, batch.lines())))
                .then(answer -> {
                    long set = AnswerNumbers.of(answer, StagingCommand.STAGED);
                    if (set < 0) {
                        return Plan.done(answer);
                    }
                    sets.add(set);
                    return isAtomic
                            ? fill(new FindUnfilled(set, List.of(), Optional.empty()))
                                    .then(ready -> attempt(), StagingPlan::interrupted)
                            : Plan.refuse(ALONE);
                });
    }

    /** A step whose outcome is unknown has changed nothing that a client sees. */
    private static Plan.Step<Leaderboards, Answer> interrupted(Answer why) {
        return Plan.refuse(
                why instanceof Unavailable down && down.reason() == Unavailable.Reason.OUTCOME_UNKNOWN
                        ? StagingCommand.DISCARDED
                        : why);
    }

    private Plan.Step<Leaderboards, Answer> fill(FindUnfilled from) {
        return Plan.read(route, from)
                .then(found -> Plan.submit(
                                route,
                                new StagingCommand.FillSet(from.season, found.formula, found.users, List.copyOf(sets)))
                        .then(() -> found.next.sources.isEmpty() ? Plan.done(Plan.OK) : fill(found.next)));
    }

    private record Unfilled(Formula formula, List<String> users, FindUnfilled next) {}

    /**
     * Finds the next members of a source that a set lacks.
     *
     * @param sources the seasons that are left; none at the beginning and at the end
     * @param after the last member that was read in the first of them
     */
    private record FindUnfilled(long season, List<Long> sources, Optional<RankKey> after)
            implements Lookup<Leaderboards, Unfilled> {
        private static final int READ_MAX = 4_000;
        private static final int USERS_MAX = 1_000;
        private static final int LOOKUPS_MAX = 16_000;

        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<Unfilled> found) {
            return state.staged
                    .sets
                    .find(season)
                    .<Finding<Leaderboards>>map(set -> Lookup.done(found, read(state, set)))
                    .orElse(new Finding.Found<>(StagingCommand.DISCARDED));
        }

        private Unfilled read(Leaderboards state, StagedSet set) {
            Formula formula = set.formula();
            List<Long> left = sources.isEmpty() ? seasonsToRead(state, formula) : sources;
            if (left.isEmpty() || set.problem().isPresent()) {
                return new Unfilled(formula, List.of(), new FindUnfilled(season, List.of(), Optional.empty()));
            }
            int limit = Math.min(USERS_MAX, LOOKUPS_MAX / formula.operands().size());
            List<String> users = new ArrayList<>();
            Optional<RankKey> last = after;
            for (int read = 0; read < READ_MAX && users.size() <= limit / 2; ) {
                int wanted = limit - users.size();
                List<Score> rows = state.view().after(left.get(0), last, wanted);
                users.addAll(state.staged.missing(
                        set, rows.stream().map(state::userOf).toList()));
                if (rows.size() < wanted) {
                    return new Unfilled(
                            formula,
                            users,
                            new FindUnfilled(season, left.stream().skip(1).toList(), Optional.empty()));
                }
                last = Optional.of(RankKey.of(rows.get(wanted - 1)));
                read += wanted;
            }
            return new Unfilled(formula, users, new FindUnfilled(season, left, last));
        }

        /** An intersection needs only the members of its smallest source. */
        private static List<Long> seasonsToRead(Leaderboards state, Formula formula) {
            return formula.operation() == Formula.Operation.INTERSECTION
                    ? formula.seasons().stream()
                            .min(Comparator.comparingInt(
                                    one -> state.view().ranking(one).size()))
                            .stream()
                            .toList()
                    : formula.seasons();
        }
    }
}
