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
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A scatter-gather query on a spread leaderboard.
 *
 * <p>Partitions are read one after another, so the result is not an atomic snapshot. It is exact
 * without concurrent writes, and may otherwise reflect only some of them.
 */
public final class SpreadQuery implements Verb.Gathering<Leaderboards> {

    /** The edge may know of the leaderboard before every partition has it. */
    private static final Answer OPENING =
            new Unavailable(Unavailable.Reason.STARTING, "the leaderboard is being opened");

    private final Id128 leaderboard;
    private final Optional<Long> season;
    private Round<?> round;

    /** The next step once all partitions have answered. */
    sealed interface Step {}

    /** The final step, which holds the answer. */
    record Done(Answer answer) implements Step {}

    /** One pass over all partitions, in order, that accumulates their results. */
    public non-sealed interface Round<R> extends Step {
        /** The reader of the partition with this index. */
        Reader<R> reader(int partition);

        /** Adds the result of a partition. */
        void add(R part);

        /** The next step, or the answer. */
        Step end();
    }

    /** Reads the part of a leaderboard that one partition has; a record of plain data. */
    public interface Reader<R> {
        R read(Leaderboards state, Leaderboard there);
    }

    private SpreadQuery(Id128 leaderboard, Optional<Long> season, Round<?> first) {
        this.leaderboard = leaderboard;
        this.season = season;
        this.round = first;
    }

    /**
     * Creates a query on the request's leaderboard in {@code season}, by default the current one.
     */
    public static Read<SpreadQuery> of(Request request, Optional<Long> season, Round<?> first) {
        Id128 name = Leaderboards.name(request.tenant(), request.get(LeaderboardFields.ID));
        return Read.good(new SpreadQuery(name, season, first));
    }

    @Override
    public BoundLookup<Leaderboards> question(int index) {
        return question(round, index);
    }

    private <R> BoundLookup<Leaderboards> question(Round<R> current, int index) {
        return new Look<>(leaderboard, season, current.reader(index)).into(current::add);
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
            return there.isPresent()
                    ? Lookup.done(found, reader.read(state, there.get()))
                    : new Finding.Found<>(Answer.rejected(LeaderboardRejection.SEASON_NOT_FOUND));
        }
    }

    @Override
    public Optional<Answer> answer() {
        Step next = round.end();
        if (next instanceof Done done) {
            return Optional.of(done.answer());
        }
        round = (Round<?>) next;
        return Optional.empty();
    }
}
