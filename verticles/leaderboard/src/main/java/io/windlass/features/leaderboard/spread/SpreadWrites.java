package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OptionsCommand;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.RangeCommand;
import io.windlass.features.leaderboard.core.Ranges;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.ExtendedDocument;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The writes of spread leaderboards that take more than their command. */
public final class SpreadWrites {
    private SpreadWrites() {}

    private record ReadNumber() implements RowLookup<Leaderboards, Integer> {
        @Override
        public Integer read(Leaderboards state, Moment now) {
            return now.partition();
        }
    }

    /** A copy that is under way: the address of its channel, and its number there. */
    private record SentCopy(int to, long number) {}

    /** Finds those of the {@code known} copies that have not arrived; without any, of the newest in each channel. */
    private record ReadBacklog(List<SentCopy> known) implements SpreadQuery.Reader<List<SentCopy>> {
        @Override
        public List<SentCopy> read(Leaderboards state, Leaderboard there) {
            Stream<SentCopy> sent = known.isEmpty()
                    ? state.ranges
                            .receivers(there)
                            .mapToObj(to -> new SentCopy(to, state.channels().sent(to)))
                    : known.stream()
                            .filter(copy -> state.ranges.receivers(there).anyMatch(to -> to == copy.to));
            return sent.filter(copy -> state.channels().confirmed(copy.to) < copy.number)
                    .toList();
        }
    }

    public static Step<Leaderboards, Answer> openRanges(
            Request request,
            BoardCommand.CreateLeaderboard creation,
            List<Long> bounds,
            BoardOptions options,
            BoardMarks marks,
            int partitions) {
        return Plan.read(Route.at(0), new ReadNumber())
                .then(lowest -> Plan.submit(
                        Route.shared(request.tenant()),
                        OptionsCommand.opening(
                                creation,
                                Optional.of(new RangeCommand.OpenRanges(
                                        creation, new Ranges.Division(bounds, lowest, partitions), Optional.empty())),
                                options,
                                marks)));
    }

    /**
     * Routes a change of a user's score. On a spread leaderboard its answer waits for the rank and for the copy in a
     * range. The change has happened by then, so it is a success even without them.
     */
    public static Verb.Intent<Leaderboards> intent(
            Request request, String user, Optional<Long> season, Command<Leaderboards> command) {
        if (!SpreadNames.has(request)) {
            return new KeyHomes(request).intent(request.tenant(), request.get(LeaderboardFields.ID), command);
        }
        Route home = SpreadNames.home(request, user);

        Plan<Leaderboards> plan = partitions -> Plan.submit(home, command).then(answer -> {
            SpreadRanks ranks = new SpreadRanks(request, season, partitions);
            Step<Leaderboards, Answer> copied = SpreadNames.isRanged(request)
                    ? awaitCopies(ranks.query, home, List.of(), answer)
                    : Plan.done(answer);
            // The read of all partitions also gives the client their positions.
            return copied.then(() -> ranks.entry(user))
                    .map(entry -> Answer.done(new ExtendedDocument(
                            ((Answer.Accepted) answer).document(),
                            out -> entry.filter(own -> !(command instanceof PlayerCommand.RemovePlayer))
                                    .ifPresent(own -> out.number("rank", own.rank())))))
                    .recover(why -> Plan.done(answer));
        });
        return new Verb.Intent<>(home, command, Optional.empty(), Optional.of(first -> plan));
    }

    private static Step<Leaderboards, Answer> awaitCopies(
            SpreadQuery query, Route home, List<SentCopy> known, Answer answer) {
        return query.read(home, new ReadBacklog(known))
                .then(left -> left.isEmpty()
                        ? Plan.done(answer)
                        : Plan.retry(() -> awaitCopies(query, home, left, answer), answer));
    }
}
