package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.Player;
import io.windlass.features.leaderboard.core.Season;
import io.windlass.features.leaderboard.spread.SpreadQuery.Done;
import io.windlass.features.leaderboard.spread.SpreadQuery.Round;
import io.windlass.features.leaderboard.spread.SpreadQuery.Step;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rank queries of spread leaderboards. A member's rank is the number of higher scores plus one.
 * Tied members are listed in partition order.
 */
public final class SpreadRanks {
    /** The maximum paging depth: for the last page, every partition reads this many entries. */
    private static final int LISTED_MAX = 10_000;

    private SpreadRanks() {}

    public static Round top(Request request) {
        int from = Math.min(request.number(LeaderboardFields.CURSOR, 0), LISTED_MAX);
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        return new Top(
                Math.min(from + limit, LISTED_MAX),
                (header, entries) -> {
                    List<Entry> page = entries.stream().skip(from).toList();
                    int next = from + page.size();
                    boolean isLast = next >= Math.min(header.total(), LISTED_MAX);
                    return new Done(
                            Answer.done(
                                    LeaderboardDocuments.page(header, page, isLast ? 0 : next)));
                });
    }

    public static Round standing(Request request) {
        String user = request.get(LeaderboardFields.USER_PATH);
        return new Found(
                player(request, user),
                (found, total) ->
                        new SpreadCount(
                                List.of(found.entry()),
                                ranked -> {
                                    Entry entry = ranked.get(0);
                                    return new Done(
                                            Answer.done(
                                                    LeaderboardDocuments.standing(
                                                            entry, entry.rank() - 1, total)));
                                }),
                new Done(Answer.rejected(LeaderboardRejection.USER_NOT_RANKED)));
    }

    public static Round around(Request request) {
        return around(
                request,
                request.get(LeaderboardFields.USER_PATH),
                request.number(LeaderboardFields.SIDE, 4),
                new Done(Answer.rejected(LeaderboardRejection.USER_NOT_RANKED)),
                entries ->
                        new Done(
                                Answer.done(
                                        out ->
                                                out.list(
                                                        "entries",
                                                        LeaderboardDocuments.entries(entries)))));
    }

    public static Round view(Request request) {
        int each = request.number(LeaderboardFields.AROUND, 4);
        Optional<String> user = request.find(LeaderboardFields.USER_QUERY);
        return new Top(
                request.number(LeaderboardFields.TOP, 10),
                (header, top) -> {
                    Function<List<Entry>, Step> end =
                            around ->
                                    new Done(
                                            Answer.done(
                                                    LeaderboardDocuments.view(
                                                            header, top, around)));
                    Step alone = end.apply(List.of());
                    return user.<Step>map(who -> around(request, who, each, alone, end))
                            .orElse(alone);
                });
    }

    public static Round among(Request request) {
        List<Player> players =
                request.get(LeaderboardFields.USERS).stream()
                        .map(user -> player(request, user))
                        .toList();
        List<Entry> all = new ArrayList<>();
        return new Round() {
            @Override
            public void ask(int partition, Leaderboards state, Leaderboard there) {
                all.addAll(state.view().among(there, players.stream().map(there::member).toList()));
            }

            @Override
            public Step end() {
                List<Entry> ranked = SpreadOrder.fromTheTop(all);
                return new Done(
                        Answer.done(
                                out -> out.list("entries", LeaderboardDocuments.entries(ranked))));
            }
        };
    }

    /** Each partition closes its seasons independently, so their end times differ slightly. */
    public static Round seasons(Request request) {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        List<Season> seasons = new ArrayList<>();
        int[] totals = new int[limit];
        return new Round() {
            @Override
            public void ask(int partition, Leaderboards state, Leaderboard there) {
                if (partition == 0) {
                    seasons.addAll(state.seasons(there, limit));
                }
                for (int i = 0; i < seasons.size(); i++) {
                    int at = i;
                    state.inSeason(there, seasons.get(i).ordinal())
                            .ifPresent(found -> totals[at] += state.view().size(found));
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

    private static Round around(
            Request request,
            String user,
            int each,
            Step otherwise,
            Function<List<Entry>, Step> end) {
        return new Found(
                player(request, user),
                (found, total) ->
                        new Neighbours(found, each, entries -> new SpreadCount(entries, end)),
                otherwise);
    }

    private static Player player(Request request, String user) {
        return Player.of(request.tenant(), request.get(LeaderboardFields.ID), user);
    }

    /** A round that reads members from the top. */
    private static final class Top implements Round {
        private final int limit;
        private final End end;
        private final List<Entry> all = new ArrayList<>();
        private Optional<Header> header = Optional.empty();

        private interface End {
            Step of(Header header, List<Entry> entries);
        }

        Top(int limit, End end) {
            this.limit = limit;
            this.end = end;
        }

        @Override
        public void ask(int partition, Leaderboards state, Leaderboard there) {
            Header own = Header.of(state, there);
            header = Optional.of(header.map(before -> before.and(own)).orElse(own));
            all.addAll(state.view().read(there, 0, limit));
        }

        @Override
        public Step end() {
            List<Entry> ranked = SpreadOrder.fromTheTop(all);
            return end.of(header.orElseThrow(), ranked.subList(0, Math.min(limit, ranked.size())));
        }
    }

    /** Finds a player. */
    private static final class Found implements Round {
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
        public void ask(int partition, Leaderboards state, Leaderboard there) {
            total += state.view().size(there);
            state.view()
                    .place(there, there.member(player))
                    .ifPresent(
                            at ->
                                    place =
                                            Optional.of(
                                                    new Place(
                                                            partition,
                                                            state.view().read(there, at, 1).get(0),
                                                            player)));
        }

        @Override
        public Step end() {
            return place.map(found -> next.of(found, total)).orElse(otherwise);
        }
    }

    /**
     * A member and the partition that it is in.
     *
     * @param entry the member's points and partition-local rank
     */
    private record Place(int partition, Entry entry, Player player) {}

    /** A round that reads the neighbours of a member. */
    private static final class Neighbours implements Round {
        private final Place place;
        private final int each;
        private final Function<List<Entry>, Step> end;
        private final List<Entry> before = new ArrayList<>();
        private final List<Entry> behind = new ArrayList<>();

        Neighbours(Place place, int each, Function<List<Entry>, Step> end) {
            this.place = place;
            this.each = each;
            this.end = end;
        }

        /** On equal scores, members of lower partitions come first. */
        @Override
        public void ask(int partition, Leaderboards state, Leaderboard there) {
            Members members = new Members(state, Optional.of(there));
            long score = place.entry().points().first();
            int own = members.place(place.player().member()).orElse(-1);
            int ahead = partition < place.partition() ? members.from(score) : members.above(score);
            int from = own >= 0 ? own : ahead;
            int first = Math.max(0, from - each);
            before.addAll(members.read(first, from - first));
            behind.addAll(members.read(own >= 0 ? own + 1 : from, each));
        }

        @Override
        public Step end() {
            List<Entry> ahead = SpreadOrder.sorted(before);
            List<Entry> entries =
                    new ArrayList<>(ahead.subList(Math.max(0, ahead.size() - each), ahead.size()));
            entries.add(place.entry());
            SpreadOrder.sorted(behind).stream().limit(each).forEach(entries::add);
            return end.apply(entries);
        }
    }
}
