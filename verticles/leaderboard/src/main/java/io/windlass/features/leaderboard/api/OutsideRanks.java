package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.spread.RankPages;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Pages;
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
 *
 * @param set the name of the season's sorted set in the engine
 */
record OutsideRanks(Request request, SortedSets sets, String set, boolean isAscending, Header header) {
    private static final Answer SILENT = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "Redis is not responding or is still catching up: retry later");

    static OutsideRanks of(Request request, Leaderboards state, Leaderboard leaderboard) {
        String id = request.get(LeaderboardFields.ID);

        return new OutsideRanks(
                request,
                state.sets(),
                LeaderboardDocuments.set(id, state.season(leaderboard.season()).ordinal()),
                leaderboard.isAscending(),
                Header.of(state, leaderboard));
    }

    private void readAround(String user, int each, Consumer<Optional<Stretch>> onRead) {
        sets.around(request.tenant(), set, isAscending, user, each, onRead);
    }

    Finding<Leaderboards> top() {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        var cursor = LeaderboardFields.cursor(request);
        Function<Stretch, Answer> page = read -> {
            List<Entry> entries = entries(read).stream().limit(limit).toList();
            Optional<String> next = Pages.next(
                    read.members(),
                    limit,
                    last -> RankPages.cursor(request, header, read.place() + limit, () -> RankPages.sortKey(last)));
            return Answer.done(LeaderboardDocuments.page(header, entries, next));
        };
        if (cursor.isOffset()) {
            return later(
                    onRead -> sets.read(request.tenant(), set, isAscending, cursor.offset(), limit + 1, onRead), page);
        }
        return RankPages.lastMember(cursor)
                .map(last ->
                        later(onRead -> sets.after(request.tenant(), set, isAscending, last, limit + 1, onRead), page))
                .orElse(new Finding.Found<>(NumberKey.FOREIGN));
    }

    Finding<Leaderboards> standing() {
        String user = request.get(LeaderboardFields.USER_PATH);
        return ofUser(onRead -> readAround(user, 0, onRead), entries -> {
            Entry entry = entries.get(0);
            return LeaderboardDocuments.standing(entry, entry.rank() - 1, header.total());
        });
    }

    Finding<Leaderboards> around() {
        String user = request.get(LeaderboardFields.USER_PATH);
        int each = request.number(LeaderboardFields.SIDE, 4);
        return ofUser(onRead -> readAround(user, each, onRead), LeaderboardDocuments::list);
    }

    /** A user without a score gets the top entries but no neighbours. */
    Finding<Leaderboards> view() {

        int top = request.number(LeaderboardFields.TOP, 10);
        int each = request.number(LeaderboardFields.AROUND, 4);
        Optional<String> user = request.find(LeaderboardFields.USER_QUERY);
        return new Finding.Later<>(onAnswer -> sets.read(request.tenant(), set, isAscending, 0, top, highest -> {
            Consumer<Optional<Stretch>> end = around -> onAnswer.accept(viewOf(highest, around));
            if (highest.isPresent() && user.isPresent()) {
                readAround(user.get(), each, end);
            } else {
                end.accept(Optional.of(new Stretch(0, 0, List.of())));
            }
        }));
    }

    private Answer viewOf(Optional<Stretch> highest, Optional<Stretch> around) {
        return highest.isEmpty() || around.isEmpty()
                ? SILENT
                : Answer.done(LeaderboardDocuments.view(header, entries(highest.get()), entries(around.get())));
    }

    Finding<Leaderboards> among() {
        List<String> users =
                request.get(LeaderboardFields.USERS).stream().distinct().toList();
        return later(onRead -> sets.find(request.tenant(), set, users, onRead), (List<Member> members) -> {
            List<Entry> entries = members.stream().map(one -> entry(0, one)).toList();
            List<Entry> ranked = Entry.fromTheTop(entries, isAscending);
            return Answer.done(LeaderboardDocuments.list(ranked));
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
        return new Entry(rank, member.name(), new Points(member.score(), 0), Profile.NONE, 0);
    }
}
