package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Hashes;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads and erases a user's scores in all seasons of all leaderboards. */
final class UserScores {
    private static final String PATH = EndUser.PATH + "/scores";

    /** A partition reads about this many seasons in one turn. */
    private static final int SEASONS_AT_ONCE = 2_000;

    private static final Result SCORE = Result.of(
            Result.Member.of(LeaderboardFields.ID),
            Result.Member.of("season", Shapes.whole(1, 1)),
            Result.Member.of("entry", new Result.One(LeaderboardResults.HELD))
                    .described("The score, with its name and metadata."));

    static final List<Endpoint<Leaderboards>> ALL = List.of(
            RecordEndpoint.get(241, PATH, Endpoint.Scope.READ, "Lists a user's scores in all leaderboards and seasons")
                    .serves(
                            EndUser.class,
                            form -> new Verb.Ask<>(
                                    Result.of(Result.Member.of("scores", Shapes.list(SCORE))
                                            .described("The scores.")),
                                    request -> Read.good(list(form.read(request))))),
            EndUser.erasure(
                    RecordEndpoint.delete(
                            245, PATH, Endpoint.Scope.OPERATE, "Removes a user from all leaderboards and seasons"),
                    (user, request) -> erase(user)),
            FriendRanks.ENDPOINT,
            PlayerList.ENDPOINT);

    private UserScores() {}

    /** A score, or only the name of a player whose scores were all revoked. */
    private record SeasonScore(
            int partition,
            long board,
            Player player,
            long season,
            boolean isSpread,
            Held held,
            Profile profile,
            @Since(5) boolean hashesWholeIds,
            @Since(5) int decimals)
            implements Document {
        PlayerCommand removal() {
            return held.isNothing()
                    ? new PlayerCommand.SetProfile(board, player, new Profile.Change(Optional.of(""), Optional.empty()))
                    : new PlayerCommand.RemovePlayer(player, Optional.of(season), isSpread);
        }

        /** A name without a score does not tell its user, so both children of a split have kept it. */
        boolean counts(int partitions) {
            RankedBy by = hashesWholeIds ? RankedBy.WHOLE_IDS : RankedBy.ALL_PARTITIONS;
            return !isSpread
                    || !held.isNothing()
                    || by.home(player.tenant(), player.user())
                                    .partition(partitions)
                                    .orElseThrow()
                            == partition;
        }

        @Override
        public void write(DocumentWriter out) {
            out.text("id", player.leaderboard());
            out.number("season", season);
            out.object("entry", entry -> {
                LeaderboardDocuments.held(entry, player.user(), held, decimals);
                profile.write(entry);
            });
        }
    }

    /** {@code next} is the number of the leaderboard to go on with; 0 at the end. */
    private record FoundScores(List<SeasonScore> scores, long next) {}

    private record FindScores(EndUser user, int partition, long first) implements RowLookup<Leaderboards, FoundScores> {
        @Override
        public FoundScores read(Leaderboards state, Moment now) {
            List<Leaderboard> boards = new ArrayList<>();
            long next = state.index.next(first);
            for (int work = 0; next != 0 && work < SEASONS_AT_ONCE; work++) {
                Leaderboard board = state.leaderboard(next);
                next = state.index.next(next + 1);
                if (board.tenant() == user.tenant() && !board.isDeleted()) {
                    boards.add(board);
                    work += state.season(board.season()).ordinal();
                }
            }
            return new FoundScores(
                    RowNotFetchedException.readEach(boards, board -> scores(state, board)).stream()
                            .flatMap(List::stream)
                            .toList(),
                    next);
        }

        private List<SeasonScore> scores(Leaderboards state, Leaderboard board) {
            Player player = Player.of(user.tenant(), state.idOf(board), user.userId());
            List<SeasonScore> all = RowNotFetchedException.readEach(state.seasons(board, Integer.MAX_VALUE), season -> {
                Leaderboard then = board.in(season.number(), Leaderboard.NEVER);
                return new SeasonScore(
                        partition,
                        board.number(),
                        player,
                        season.ordinal(),
                        board.rules().isSpread(),
                        state.past.held(then, player).orElse(Held.NOTHING),
                        state.past.profile(then, player),
                        board.hashesWholeIds(),
                        state.decimals(board));
            });
            List<SeasonScore> held =
                    all.stream().filter(one -> !one.held.isNothing()).toList();
            SeasonScore oldest = all.get(all.size() - 1);
            return held.isEmpty() && !oldest.profile.name().isEmpty() ? List.of(oldest) : held;
        }
    }

    private static Plan<Leaderboards> list(EndUser user) {
        return partitions -> find(new FindScores(user, 0, 1), partitions, new ArrayList<>())
                .map(all -> Answer.done(out -> out.list(
                        "scores",
                        all.stream()
                                .filter(one -> one.counts(partitions))
                                .sorted(Comparator.comparing(one -> one.player.leaderboard()))
                                .toList())));
    }

    private static Plan<Leaderboards> erase(EndUser user) {
        PlayerCommand revocations =
                new PlayerCommand.EraseRevocations(user.tenant(), Hashes.ofTenantText(user.tenant(), user.userId()));
        return partitions -> find(new FindScores(user, 0, 1), partitions, new ArrayList<>())
                .then(all -> Plan.each(all, UserScores::remove))
                .then(removed -> Plan.each(
                        IntStream.range(0, partitions).boxed().toList(),
                        index -> Plan.submit(Route.at(index), revocations)))
                .map(any -> Plan.OK);
    }

    private static Plan.Step<Leaderboards, List<SeasonScore>> find(
            FindScores from, int partitions, List<SeasonScore> all) {
        return from.partition == partitions
                ? Plan.done(all)
                : Plan.read(Route.at(from.partition), from).then(found -> {
                    all.addAll(found.scores);
                    return find(
                            found.next == 0
                                    ? new FindScores(from.user, from.partition + 1, 1)
                                    : new FindScores(from.user, from.partition, found.next),
                            partitions,
                            all);
                });
    }

    /** Another erasure may have removed the score since it was found. */
    private static Plan.Step<Leaderboards, Answer> remove(SeasonScore score) {
        return Plan.submit(Route.at(score.partition), score.removal())
                .recover(why -> why instanceof Rejected no && no.rejection() == LeaderboardRejection.USER_NOT_RANKED
                        ? Plan.done(Plan.OK)
                        : Plan.refuse(why));
    }
}
