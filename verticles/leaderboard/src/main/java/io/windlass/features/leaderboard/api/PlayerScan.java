package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedScore;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.endpoint.SearchText;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One step through the players of a partition: those with a score in a current season, then those with a name and an
 * older score. It goes from the last row of a table to the first, as the last row fills the place of a removed one.
 *
 * @param prefix the start of the leaderboards' ids
 * @param end the position after the first row to read
 * @param room the most players to return
 */
record PlayerScan(
        int tenant,
        String prefix,
        String search,
        boolean readsNames,
        int end,
        int room,
        @Since(6) Optional<UserSettings> token)
        implements RowLookup<Leaderboards, PlayerScan.Scanned> {
    /** The rows and past seasons that a step reads. */
    private static final int WORK_MAX = 1_000;

    /** A player of a leaderboard. */
    record ListedPlayer(
            @Property(value = "The leaderboard.", example = "chess")
            String leaderboard,

            @Property(value = "The player's id.", example = "ann")
            String user,

            @Property(value = "The player's name.", example = "Ann")
            Optional<String> name) {}

    /** {@code end} is that of the next step; 0 if the table has no more rows. */
    record Scanned(List<ListedPlayer> players, int end) {}

    @Override
    public Scanned read(Leaderboards state, Moment now) {
        return readsNames ? readNames(state) : readScores(state);
    }

    private Scanned readScores(Leaderboards state) {
        SearchText text = new SearchText(search);
        Map<Long, Optional<Leaderboard>> bySeason = new HashMap<>();
        List<ListedPlayer> found = new ArrayList<>();
        int row = (int) Math.min(end, state.scores.count());
        for (int work = 0; row > 0 && work < WORK_MAX && found.size() < room; work++) {
            row--;
            long owners = state.scores.wordAt(row, Score.OWNERS);
            Optional<Leaderboard> board = bySeason.computeIfAbsent(
                    (long) Score.season(owners),
                    season -> state.index
                            .ownerOf(season)
                            .flatMap(number -> wanted(state, number))
                            .filter(one -> one.season() == season));
            if (board.isPresent() && !Score.isTombstone(state.scores.wordAt(row, Score.REACHED_AT))) {
                Id128 member = new Id128(state.scores.wordAt(row, 0), state.scores.wordAt(row, 1));
                String user = state.text(Score.userReference(owners));
                Optional<String> name = state.profiles().nameOf(board.get(), member);
                if (text.matches(user) || name.filter(text::matches).isPresent()) {
                    found.add(new ListedPlayer(state.idOf(board.get()), user, name));
                }
            }
        }
        return new Scanned(found, row);
    }

    private Scanned readNames(Leaderboards state) {
        SearchText text = new SearchText(search);
        List<Profiles.PlayerName> absent = new ArrayList<>();
        int row = (int) Math.min(end, state.profiles().nameCount());
        for (int work = 0; row > 0 && work < WORK_MAX && absent.size() < room; work++) {
            Profiles.PlayerName name = state.profiles().nameAt(--row);
            Optional<Leaderboard> board = name.tenant() == tenant && text.matches(name.name())
                    ? wanted(state, name.holder().leaderboard())
                    : Optional.empty();
            if (board.isPresent()
                    && state.score(member(name, board.get().season())).isEmpty()) {
                absent.add(name);
                work += state.season(board.get().season()).ordinal();
            }
        }
        List<Optional<ListedPlayer>> found = RowNotFetchedException.readEach(absent, name -> ofPastSeason(state, name));
        return new Scanned(found.stream().flatMap(Optional::stream).toList(), row);
    }

    /** Only a score has the id of the player with a name. */
    private static Optional<ListedPlayer> ofPastSeason(Leaderboards state, Profiles.PlayerName name) {
        Leaderboard board = state.leaderboard(name.holder().leaderboard());
        List<Optional<String>> users =
                RowNotFetchedException.readEach(state.seasons(board, Integer.MAX_VALUE), season -> {
                    Id128 member = member(name, season.number());
                    return state.score(member)
                            .map(score -> state.text(score.userReference()))
                            .or(() -> state.past
                                    .archive
                                    .find(season.number())
                                    .flatMap(archived -> state.past.archive.score(archived, member))
                                    .map(ArchivedScore::user));
                });
        return users.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .map(user -> new ListedPlayer(state.idOf(board), user, Optional.of(name.name())));
    }

    private static Id128 member(Profiles.PlayerName name, long season) {
        return Leaderboard.member(name.holder().player(), season);
    }

    private Optional<Leaderboard> wanted(Leaderboards state, long number) {
        return state.numbered(number)
                .filter(board -> board.tenant() == tenant
                        && !board.isDeleted()
                        && !state.marksOf(board).hideFrom(token)
                        && state.idOf(board).startsWith(prefix));
    }
}
