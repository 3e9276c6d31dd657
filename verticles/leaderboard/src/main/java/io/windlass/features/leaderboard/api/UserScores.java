package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.PurgeMembers;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
                                    request -> Read.good(list(form.read(request), request)))),
            RecordEndpoint.delete(245, PATH, Endpoint.Scope.OPERATE, "Removes a user from all leaderboards and seasons")
                    .runs(
                            EndUser.class,
                            RecordEndpoint.result(Erased.class),
                            Answer.Success.DONE,
                            (user, request) -> Read.good(erase(user, request))),
            FriendRanks.ENDPOINT,
            PlayerList.ENDPOINT);

    private UserScores() {}

    /** The answer to an erasure. */
    record Erased(
            EndUser user,

            @Property(value = "The leaderboards from which this request has removed the user.", example = "chess")
            List<String> changedLeaderboards,

            @Property(
                    value = "The leaderboards that keep a member with this id, which may be no user.",
                    example = "guilds")
            List<String> skippedLeaderboards)
            implements RecordDocument {}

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
            @Since(5) int decimals,
            @Since(6) BoardMarks marks,
            @Since(6) Optional<Id128> member)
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
                        state.decimals(board),
                        state.marksOf(board),
                        Optional.of(then.member(player)));
            });
            List<SeasonScore> held =
                    all.stream().filter(one -> !one.held.isNothing()).toList();
            SeasonScore oldest = all.get(all.size() - 1);
            return held.isEmpty() && !oldest.profile.name().isEmpty() ? List.of(oldest) : held;
        }
    }

    private static Plan<Leaderboards> list(EndUser user, Request request) {
        UserSettings rules = UserSettings.of(request);
        Optional<UserSettings> token = UserSettings.ofToken(request);
        return partitions -> find(new FindScores(user, 0, 1), partitions, new ArrayList<>())
                .map(all -> Answer.done(out -> out.list(
                        "scores",
                        all.stream()
                                .filter(one -> one.counts(partitions))
                                .filter(one -> one.marks.haveUsers(rules).orElse(true) && !one.marks.hideFrom(token))
                                .sorted(Comparator.comparing(one -> one.player.leaderboard()))
                                .toList())));
    }

    /** A token leaves revocations, and the Redis keys of which nobody has said that their members are users. */
    private static Plan<Leaderboards> erase(EndUser user, Request request) {
        UserSettings rules = UserSettings.of(request);
        Optional<UserSettings> token = UserSettings.ofToken(request);
        Predicate<SeasonScore> isOwn =
                one -> one.marks.haveUsers(rules).orElse(token.isEmpty() || !one.marks.isRedisKey());
        PlayerCommand revocations =
                new PlayerCommand.EraseRevocations(user.tenant(), Hashes.ofTenantText(user.tenant(), user.userId()));
        return partitions -> find(new FindScores(user, 0, 1), partitions, new ArrayList<>())
                .then(all -> Plan.each(all.stream().filter(isOwn).toList(), UserScores::remove)
                        .then(removed -> Plan.each(
                                IntStream.range(0, token.isEmpty() ? partitions : 0)
                                        .boxed()
                                        .toList(),
                                index -> Plan.submit(Route.at(index), revocations)))
                        .map(any -> Answer.done(
                                new Erased(user, names(all, isOwn, token), names(all, isOwn.negate(), token)))));
    }

    private static List<String> names(
            List<SeasonScore> all, Predicate<SeasonScore> isWanted, Optional<UserSettings> token) {
        return all.stream()
                .filter(isWanted)
                .filter(one -> !one.marks.hideFrom(token))
                .map(one -> one.player.leaderboard())
                .distinct()
                .sorted()
                .toList();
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

    /** Another erasure may have removed the score since it was found. The tombstone has the user's id. */
    private static Plan.Step<Leaderboards, Answer> remove(SeasonScore score) {
        return Plan.submit(Route.at(score.partition), score.removal())
                .recover(why -> why instanceof Rejected no && no.rejection() == LeaderboardRejection.USER_NOT_RANKED
                        ? Plan.done(Plan.OK)
                        : Plan.refuse(why))
                .then(() -> Plan.submit(
                        Route.at(score.partition),
                        new PurgeMembers(score.member.stream().toList())));
    }
}
