package io.windlass.features.leaderboard.spread;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A scatter-gather query on a spread leaderboard.
 *
 * <p>Partitions are read independently, so the result is not an atomic snapshot. It is exact
 * without concurrent writes, and may otherwise reflect only some of them.
 */
record SpreadQuery(Id128 leaderboard, Optional<Long> season, int partitions) {
    /** The edge may know of the leaderboard before every partition has it. */
    private static final Answer OPENING =
            new Unavailable(Unavailable.Reason.STARTING, "the leaderboard is being opened");

    static final Answer DIVIDING =
            new Unavailable(Unavailable.Reason.STARTING, "a past season is being divided after a split: retry later");

    /** Reads the part of a leaderboard that one partition has; a record of plain data. */
    public interface Reader<R> {
        R read(Leaderboards state, Leaderboard there);

        /** Whether it needs the ranks of a season that a split has yet to divide. */
        default boolean isDividing(Leaderboards state, Leaderboard there) {
            return state.past.isDividing(there.season());
        }
    }

    /** Reads each partition with the reader for its index. */
    <R> Step<Leaderboards, List<R>> readAll(IntFunction<Reader<R>> reader) {
        return Plan.readEach(
                IntStream.range(0, partitions), index -> new Look<>(leaderboard, season, reader.apply(index)));
    }

    <R> Step<Leaderboards, R> read(Route route, Reader<R> reader) {
        return Plan.read(route, new Look<>(leaderboard, season, reader));
    }

    private record Look<R>(Id128 leaderboard, Optional<Long> season, Reader<R> reader)
            implements Lookup<Leaderboards, R> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<R> found) {
            Optional<Leaderboard> newest = state.find(leaderboard);
            if (newest.isEmpty()) {
                return new Finding.Found<>(OPENING);
            }
            Optional<Leaderboard> there = state.inSeason(newest.get(), season);
            if (there.isPresent() && reader.isDividing(state, there.get())) {
                return new Finding.Found<>(DIVIDING);
            }
            return there.isPresent()
                    ? Lookup.done(found, reader.read(state, there.get()))
                    : new Finding.Found<>(Answer.rejected(LeaderboardRejection.SEASON_NOT_FOUND));
        }
    }
}
