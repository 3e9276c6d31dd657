package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Points;
import io.windlass.features.leaderboard.core.Profile;
import io.windlass.features.leaderboard.core.Season;
import io.windlass.features.leaderboard.spread.RankPages;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.spi.ranks.SortedSets.Member;
import io.windlass.kernel.spi.ranks.SortedSets.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Answers rank queries from an external engine. Scores reach the engine shortly after they are
 * acknowledged, so its answers may lag by that delay.
 */
final class OutsideRanks {
    private static final Answer SILENT = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "Redis is not responding or is still catching up: retry later");

    private OutsideRanks() {}

    /**
     * The context of one query.
     *
     * @param set the name of the season's sorted set in the engine
     */
    record Asked(Request request, SortedSets sets, String set, boolean isAscending, Header header) {
        static Asked of(Request request, Leaderboards state, Leaderboard leaderboard) {
            String id = request.get(LeaderboardFields.ID);
            Season season = state.season(leaderboard.season());
            return new Asked(
                    request,
                    state.sets(),
                    LeaderboardDocuments.set(id, season),
                    leaderboard.isAscending(),
                    Header.of(state, leaderboard));
        }

        private void around(String user, int each, Consumer<Optional<Stretch>> onRead) {
            sets.around(request.tenant(), set, isAscending, user, each, onRead);
        }
    }

    static Finding<Leaderboards> top(Asked asked) {
        int limit = asked.request.number(LeaderboardFields.LIMIT, 100);
        // The engine finds members by their places only, so a key has the season and a place.
        NumberKey cursor = LeaderboardFields.cursor(asked.request);
        long place = cursor.numbers().stream().skip(1).findFirst().orElse((long) cursor.offset());
        int from = (int) Math.max(0, Math.min(place, asked.header.total()));
        Header header = asked.header;
        return later(
                onRead -> asked.sets.read(asked.request.tenant(), asked.set, asked.isAscending, from, limit, onRead),
                (Stretch read) -> {
                    int next = from + read.members().size();
                    Optional<String> key = RankPages.next(asked.request, header, next, () -> List.of((long) next));
                    return Answer.done(LeaderboardDocuments.page(header, entries(read), key));
                });
    }

    static Finding<Leaderboards> standing(Asked asked) {
        String user = asked.request.get(LeaderboardFields.USER_PATH);
        return ofUser(onRead -> asked.around(user, 0, onRead), entries -> {
            Entry entry = entries.get(0);
            return LeaderboardDocuments.standing(entry, entry.rank() - 1, asked.header.total());
        });
    }

    static Finding<Leaderboards> around(Asked asked) {
        String user = asked.request.get(LeaderboardFields.USER_PATH);
        int each = asked.request.number(LeaderboardFields.SIDE, 4);
        return ofUser(
                onRead -> asked.around(user, each, onRead),
                entries -> out -> out.list("entries", LeaderboardDocuments.entries(entries)));
    }

    /** A user without a score gets the top entries but no neighbours. */
    static Finding<Leaderboards> view(Asked asked) {
        Request request = asked.request;
        int top = request.number(LeaderboardFields.TOP, 10);
        int each = request.number(LeaderboardFields.AROUND, 4);
        Optional<String> user = request.find(LeaderboardFields.USER_QUERY);
        return new Finding.Later<>(onAnswer ->
                asked.sets.read(request.tenant(), asked.set, asked.isAscending, 0, top, highest -> {
                    Consumer<Optional<Stretch>> end = around -> onAnswer.accept(view(asked.header, highest, around));
                    if (highest.isPresent() && user.isPresent()) {
                        asked.around(user.get(), each, end);
                    } else {
                        end.accept(Optional.of(new Stretch(0, 0, List.of())));
                    }
                }));
    }

    private static Answer view(Header header, Optional<Stretch> highest, Optional<Stretch> around) {
        return highest.isEmpty() || around.isEmpty()
                ? SILENT
                : Answer.done(LeaderboardDocuments.view(header, entries(highest.get()), entries(around.get())));
    }

    static Finding<Leaderboards> among(Asked asked) {
        List<String> users = asked.request.get(LeaderboardFields.USERS);
        return later(
                onRead -> asked.sets.find(asked.request.tenant(), asked.set, users, onRead), (List<Member> members) -> {
                    List<Entry> entries =
                            members.stream().map(one -> entry(0, one)).toList();
                    List<Entry> ranked = Entry.fromTheTop(entries, asked.isAscending);
                    return Answer.done(out -> out.list("entries", LeaderboardDocuments.entries(ranked)));
                });
    }

    private static Finding<Leaderboards> ofUser(
            Consumer<Consumer<Optional<Stretch>>> question, Function<List<Entry>, Document> body) {
        return later(question, (Stretch read) -> {
            List<Entry> entries = entries(read);
            return entries.isEmpty()
                    ? Answer.rejected(LeaderboardRejection.USER_NOT_RANKED)
                    : Answer.done(body.apply(entries));
        });
    }

    private static <T> Finding<Leaderboards> later(
            Consumer<Consumer<Optional<T>>> question, Function<T, Answer> answer) {
        return new Finding.Later<>(onAnswer ->
                question.accept(read -> onAnswer.accept(read.map(answer).orElse(SILENT))));
    }

    /** Members with equal scores share a rank. */
    private static List<Entry> entries(Stretch read) {
        List<Entry> entries = new ArrayList<>();
        long rank = read.above() + 1;
        for (Member member : read.members()) {
            int before = entries.size() - 1;
            if (before >= 0 && entries.get(before).points().first() != member.score()) {
                rank = read.place() + entries.size() + 1;
            }
            entries.add(entry(rank, member));
        }
        return entries;
    }

    /** The engine has no sub-scores. */
    private static Entry entry(long rank, Member member) {
        return new Entry(rank, member.name(), new Points(member.score(), 0), Profile.NONE);
    }
}
