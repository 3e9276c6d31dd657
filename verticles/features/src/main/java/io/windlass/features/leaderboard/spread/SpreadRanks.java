package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Player;
import io.windlass.features.leaderboard.core.Season;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.spread.SpreadQuery.Done;
import io.windlass.features.leaderboard.spread.SpreadQuery.Reader;
import io.windlass.features.leaderboard.spread.SpreadQuery.Round;
import io.windlass.features.leaderboard.spread.SpreadQuery.Step;
import io.windlass.features.leaderboard.spread.SpreadReaders.Place;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rank queries of spread leaderboards. A member's rank is the number of better scores plus one.
 * Tied members are listed in partition order.
 */
public final class SpreadRanks {
    /** The maximum paging depth: for the last page, every partition reads this many entries. */
    private static final int LISTED_MAX = 10_000;

    private SpreadRanks() {}

    public static Round<?> top(Request request) {
        int from = Math.min(request.number(LeaderboardFields.CURSOR, 0), LISTED_MAX);
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        return new Top(SpreadNames.isAscending(request), Math.min(from + limit, LISTED_MAX), (header, entries) -> {
            List<Entry> page = entries.stream().skip(from).toList();
            int next = from + page.size();
            boolean isLast = next >= Math.min(header.total(), LISTED_MAX);
            return new Done(Answer.done(LeaderboardDocuments.page(header, page, isLast ? 0 : next)));
        });
    }

    public static Round<?> standing(Request request) {
        String user = request.get(LeaderboardFields.USER_PATH);
        return new Found(
                player(request, user),
                (found, total) -> new SpreadCount(List.of(found.entry()), ranked -> {
                    Entry entry = ranked.get(0);
                    return new Done(Answer.done(LeaderboardDocuments.standing(entry, entry.rank() - 1, total)));
                }),
                new Done(Answer.rejected(LeaderboardRejection.USER_NOT_RANKED)));
    }

    public static Round<?> around(Request request) {
        return around(
                request,
                request.get(LeaderboardFields.USER_PATH),
                request.number(LeaderboardFields.SIDE, 4),
                new Done(Answer.rejected(LeaderboardRejection.USER_NOT_RANKED)),
                entries -> new Done(Answer.done(out -> out.list("entries", LeaderboardDocuments.entries(entries)))));
    }

    public static Round<?> view(Request request) {
        int each = request.number(LeaderboardFields.AROUND, 4);
        Optional<String> user = request.find(LeaderboardFields.USER_QUERY);
        return new Top(SpreadNames.isAscending(request), request.number(LeaderboardFields.TOP, 10), (header, top) -> {
            Function<List<Entry>, Step> end =
                    around -> new Done(Answer.done(LeaderboardDocuments.view(header, top, around)));
            Step alone = end.apply(List.of());
            return user.<Step>map(who -> around(request, who, each, alone, end)).orElse(alone);
        });
    }

    public static Round<?> among(Request request) {
        List<Player> players = request.get(LeaderboardFields.USERS).stream()
                .map(user -> player(request, user))
                .toList();
        List<Entry> all = new ArrayList<>();
        return new Round<List<Entry>>() {
            @Override
            public Reader<List<Entry>> reader(int partition) {
                return new SpreadReaders.ReadAmong(players);
            }

            @Override
            public void add(List<Entry> part) {
                all.addAll(part);
            }

            @Override
            public Step end() {
                List<Entry> ranked = Entry.fromTheTop(all, SpreadNames.isAscending(request));
                return new Done(Answer.done(out -> out.list("entries", LeaderboardDocuments.entries(ranked))));
            }
        };
    }

    /** Each partition closes its seasons independently, so their end times differ slightly. */
    public static Round<?> seasons(Request request) {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        List<Season> seasons = new ArrayList<>();
        int[] totals = new int[limit];
        return new Round<SpreadReaders.Sizes>() {
            @Override
            public Reader<SpreadReaders.Sizes> reader(int partition) {
                return new SpreadReaders.CountSeasons(List.copyOf(seasons), limit);
            }

            @Override
            public void add(SpreadReaders.Sizes part) {
                if (seasons.isEmpty()) {
                    seasons.addAll(part.seasons());
                }
                for (int i = 0; i < seasons.size(); i++) {
                    totals[i] += part.sizes().get(i);
                }
            }

            @Override
            public Step end() {
                List<Document> documents = new ArrayList<>();
                for (int i = 0; i < seasons.size(); i++) {
                    documents.add(LeaderboardDocuments.season(seasons.get(i), totals[i]));
                }
                String id = request.get(LeaderboardFields.ID);
                return new Done(Answer.done(LeaderboardDocuments.seasons(id, documents)));
            }
        };
    }

    private static Round<?> around(
            Request request, String user, int each, Step otherwise, Function<List<Entry>, Step> end) {
        return new Found(
                player(request, user),
                (found, total) -> new Neighbours(
                        SpreadNames.isAscending(request), found, each, entries -> new SpreadCount(entries, end)),
                otherwise);
    }

    private static Player player(Request request, String user) {
        return Player.of(request.tenant(), request.get(LeaderboardFields.ID), user);
    }

    /** A round that reads members from the top. */
    private static final class Top implements Round<SpreadReaders.Best> {
        private final boolean isAscending;
        private final int limit;
        private final End end;
        private final List<Entry> all = new ArrayList<>();
        private Optional<Header> header = Optional.empty();

        private interface End {
            Step of(Header header, List<Entry> entries);
        }

        Top(boolean isAscending, int limit, End end) {
            this.isAscending = isAscending;
            this.limit = limit;
            this.end = end;
        }

        @Override
        public Reader<SpreadReaders.Best> reader(int partition) {
            return new SpreadReaders.ReadBest(limit);
        }

        @Override
        public void add(SpreadReaders.Best part) {
            header = Optional.of(header.map(before -> before.and(part.header())).orElse(part.header()));
            all.addAll(part.entries());
        }

        @Override
        public Step end() {
            List<Entry> ranked = Entry.fromTheTop(all, isAscending);
            return end.of(header.orElseThrow(), ranked.subList(0, Math.min(limit, ranked.size())));
        }
    }

    /** Finds a player. */
    private static final class Found implements Round<SpreadReaders.Sought> {
        private final Player player;
        private final Next next;
        private final Step otherwise;
        private Optional<Place> place = Optional.empty();
        private int total;

        private interface Next {
            Step of(Place place, int total);
        }

        /**
         * @param otherwise the next step if the player has no score
         */
        Found(Player player, Next next, Step otherwise) {
            this.player = player;
            this.next = next;
            this.otherwise = otherwise;
        }

        @Override
        public Reader<SpreadReaders.Sought> reader(int partition) {
            return new SpreadReaders.FindPlayer(partition, player);
        }

        @Override
        public void add(SpreadReaders.Sought part) {
            total += part.size();
            place = part.place().or(() -> place);
        }

        @Override
        public Step end() {
            return place.map(found -> next.of(found, total)).orElse(otherwise);
        }
    }

    /** A round that reads the neighbours of a member. */
    private static final class Neighbours implements Round<SpreadReaders.Around> {
        private final boolean isAscending;
        private final Place place;
        private final int each;
        private final Function<List<Entry>, Step> end;
        private final List<Entry> before = new ArrayList<>();
        private final List<Entry> behind = new ArrayList<>();

        Neighbours(boolean isAscending, Place place, int each, Function<List<Entry>, Step> end) {
            this.isAscending = isAscending;
            this.place = place;
            this.each = each;
            this.end = end;
        }

        @Override
        public Reader<SpreadReaders.Around> reader(int partition) {
            return new SpreadReaders.ReadAround(partition, place, each);
        }

        @Override
        public void add(SpreadReaders.Around part) {
            before.addAll(part.before());
            behind.addAll(part.behind());
        }

        @Override
        public Step end() {
            List<Entry> ahead = Entry.sorted(before, isAscending);
            List<Entry> entries = new ArrayList<>(ahead.subList(Math.max(0, ahead.size() - each), ahead.size()));
            entries.add(place.entry());
            Entry.sorted(behind, isAscending).stream().limit(each).forEach(entries::add);
            return end.apply(entries);
        }
    }
}
