package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Standings;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.features.leaderboard.spread.SpreadQuery.Reader;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The reads of one partition's part of a spread leaderboard. */
final class SpreadReaders {
    private SpreadReaders() {}

    /** The best members, and the header of this part. */
    record Best(Header header, List<Entry> entries) {}

    record ReadBest(int limit) implements Reader<Best> {
        @Override
        public Best read(Leaderboards state, Leaderboard there) {
            return new Best(Header.of(state, there), state.standings(there).read(there, 0, limit));
        }
    }

    /**
     * A member and the partition that it is in.
     *
     * @param entry the member's points and partition-local rank
     */
    record Place(int partition, Entry entry, Player player) {}

    /** The size of this part, and the place of a player in it. */
    record Sought(int size, Optional<Place> place) {}

    record FindPlayer(int partition, Player player) implements Reader<Sought> {
        @Override
        public Sought read(Leaderboards state, Leaderboard there) {
            OptionalInt at = state.standings(there).place(there, there.member(player));
            return new Sought(
                    state.standings(there).size(there),
                    at.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Place(
                                    partition,
                                    state.standings(there)
                                            .read(there, at.getAsInt(), 1)
                                            .get(0),
                                    player)));
        }
    }

    record Around(List<Entry> before, List<Entry> behind) {}

    /** On equal scores, members of lower partitions come first. */
    record ReadAround(int partition, Place place, int each) implements Reader<Around> {
        @Override
        public Around read(Leaderboards state, Leaderboard there) {
            Standings view = state.standings(there);

            int own = view.place(there, there.member(place.player())).orElse(-1);
            int ahead = view.ahead(there, place.entry().points(), partition < place.partition());
            int from = own >= 0 ? own : ahead;
            int first = Math.max(0, from - each);
            return new Around(view.read(there, first, from - first), view.read(there, own >= 0 ? own + 1 : from, each));
        }
    }

    record ReadAmong(List<Player> players) implements Reader<List<Entry>> {
        @Override
        public List<Entry> read(Leaderboards state, Leaderboard there) {
            return state.standings(there)
                    .among(there, players.stream().map(there::member).toList());
        }
    }

    /** Seasons, and the number of members that this part has in each. */
    record Sizes(List<Season> seasons, List<Integer> sizes) {}

    /** Counts in the {@code known} seasons; without any, in the newest {@code limit}. */
    record CountSeasons(List<Season> known, int limit) implements Reader<Sizes> {
        @Override
        public boolean isDividing(Leaderboards state, Leaderboard there) {
            return state.seasons(there, limit).stream().anyMatch(season -> state.past.isDividing(season.number()));
        }

        @Override
        public Sizes read(Leaderboards state, Leaderboard there) {
            List<Season> seasons = known.isEmpty() ? state.seasons(there, limit) : known;
            return new Sizes(
                    seasons,
                    seasons.stream()
                            .map(season -> state.inSeason(there, season.ordinal())
                                    .map(then -> state.standings(then).size(then))
                                    .orElse(0))
                            .toList());
        }
    }

    record Keyed(List<Long> key, Entry entry) {}

    /** The members of this part that follow a cursor, and the number before them. */
    record Slice(Header header, int from, List<Keyed> members) {
        /** Whether the cursor is from before a split. */
        boolean isOutdated() {
            return from < 0;
        }
    }

    record ReadSlice(int partition, NumberKey cursor, int limit) implements Reader<Slice> {
        @Override
        public Slice read(Leaderboards state, Leaderboard there) {
            if (!RankPages.isOf(state.forks.generation(), cursor)) {
                return new Slice(Header.of(state, there), -1, List.of());
            }
            int tie = state.forks.generation() * Lineage.PARTITIONS_MAX + partition;
            int from = RankPages.start(state, there, tie, cursor);
            List<Keyed> members = new ArrayList<>();
            for (Entry entry : state.standings(there).read(there, from, limit)) {
                members.add(new Keyed(state.standings(there).sortKey(there, tie, from + members.size()), entry));
            }
            return new Slice(Header.of(state, there), from, members);
        }
    }

    /** Counts the members that are better than each of the points. */
    record CountAhead(List<Points> points) implements Reader<List<Integer>> {
        @Override
        public List<Integer> read(Leaderboards state, Leaderboard there) {
            Standings ranks = state.standings(there);
            return RowNotFetchedException.readEach(points, one -> ranks.ahead(there, one, false));
        }
    }

    /** A slice of the copies in one range, and the {@code total} of all ranges if it is the best. */
    record RangeSlice(int total, Slice slice) {
        /** The total of an archived season, which has no copies. */
        static final int ARCHIVED = -1;
    }

    record ReadCopies(NumberKey cursor, int limit) implements Reader<RangeSlice> {
        @Override
        public RangeSlice read(Leaderboards state, Leaderboard there) {
            // The leaderboard may have been replaced by one without ranges.
            return new RangeSlice(
                    state.past.isArchived(there.season()) ? RangeSlice.ARCHIVED : state.ranges.total(there),
                    new ReadSlice(0, cursor, limit).read(state, there.isRanged() ? there.twin() : there));
        }
    }
}
