package io.windlass.features.leaderboard.spread;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.core.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import java.util.Optional;

/**
 * A scatter-gather query on a spread leaderboard.
 *
 * <p>Partitions are read one after another, so the result is not an atomic snapshot. It is exact
 * without concurrent writes, and may otherwise reflect only some of them.
 */
public final class SpreadQuery implements Verb.Gathering<Leaderboards> {
    private static final Answer PART = Answer.done(out -> {});

    /** The edge may know of the leaderboard before every partition has it. */
    private static final Answer OPENING =
            new Unavailable(Unavailable.Reason.STARTING, "the leaderboard is being opened");

    private final Id128 leaderboard;
    private final Optional<Long> season;
    private Round round;

    /** The next step once all partitions have answered. */
    sealed interface Step {}

    /** The final step, which holds the answer. */
    record Done(Answer answer) implements Step {}

    /** One pass over all partitions, in order, that accumulates their results. */
    public non-sealed interface Round extends Step {
        /** Reads one partition. */
        void ask(int partition, Leaderboards state, Leaderboard there);

        /** The next step, or the answer. */
        Step end();
    }

    private SpreadQuery(Id128 leaderboard, Optional<Long> season, Round first) {
        this.leaderboard = leaderboard;
        this.season = season;
        this.round = first;
    }

    /**
     * Creates a query on the request's leaderboard in {@code season}, by default the current one.
     */
    public static Read<SpreadQuery> of(Request request, Optional<Long> season, Round first) {
        Id128 name = Leaderboards.name(request.tenant(), request.get(LeaderboardFields.ID));
        return Read.good(new SpreadQuery(name, season, first));
    }

    @Override
    public Question<Leaderboards> question(int index) {
        return (state, now) -> {
            Optional<Leaderboard> newest = state.find(leaderboard);
            if (newest.isEmpty()) {
                return new Finding.Found<>(OPENING);
            }
            Optional<Leaderboard> found = state.inSeason(newest.get(), season);
            found.ifPresent(there -> round.ask(index, state, there));
            return new Finding.Found<>(
                    found.isPresent()
                            ? PART
                            : Answer.rejected(LeaderboardRejection.SEASON_NOT_FOUND));
        };
    }

    @Override
    public Optional<Answer> answer() {
        Step next = round.end();
        if (next instanceof Done done) {
            return Optional.of(done.answer());
        }
        round = (Round) next;
        return Optional.empty();
    }
}
