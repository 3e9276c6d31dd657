package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.DropEmptyKeys;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.spread.RankPages;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.NumberKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Answers queries on one season of a leaderboard from the rows of its partition. */
record LocalRanks(Request request, Leaderboards state, Leaderboard leaderboard) {
    private static final int CURSOR_NUMBERS = 6;

    Answer top() {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        NumberKey after = LeaderboardFields.cursor(request);
        // A Redis key may gain decimals, so its cursors end with their number.
        long decimals = leaderboard.isClaimed() ? 0 : state.decimals(leaderboard);
        if (!after.isOffset()
                && decimals != 0
                && after.numbers().stream().skip(CURSOR_NUMBERS).noneMatch(last -> last == decimals)) {
            return NumberKey.FOREIGN;
        }
        int from = RankPages.start(state, leaderboard, 0, after);
        Header header = header();
        List<Entry> entries = state.standings(leaderboard).read(leaderboard, from, limit);
        int next = from + entries.size();
        Optional<String> cursor = RankPages.next(
                request,
                header,
                next,
                () -> Stream.concat(
                                state.standings(leaderboard).sortKey(leaderboard, 0, next - 1).stream(),
                                Stream.of(decimals).filter(count -> count != 0))
                        .toList());
        return Answer.done(LeaderboardDocuments.page(header, entries, cursor));
    }

    Answer standing() {
        OptionalInt place = place(LeaderboardFields.USER_PATH);
        if (place.isEmpty()) {
            return Answer.rejected(LeaderboardRejection.USER_NOT_RANKED);
        }
        Entry entry = state.standings(leaderboard)
                .read(leaderboard, place.getAsInt(), 1)
                .get(0);
        int total = state.standings(leaderboard).size(leaderboard);
        return Answer.done(LeaderboardDocuments.standing(entry, place.getAsInt(), total));
    }

    Answer around() {
        OptionalInt place = place(LeaderboardFields.USER_PATH);
        if (place.isEmpty()) {
            return Answer.rejected(LeaderboardRejection.USER_NOT_RANKED);
        }
        List<Entry> entries = state.standings(leaderboard)
                .around(leaderboard, place.getAsInt(), request.number(LeaderboardFields.SIDE, 4));
        return Answer.done(LeaderboardDocuments.list(entries));
    }

    /** A user without a score gets the top entries but no neighbours. */
    Answer view() {
        List<Entry> top = state.standings(leaderboard).read(leaderboard, 0, request.number(LeaderboardFields.TOP, 10));
        OptionalInt place = place(LeaderboardFields.USER_QUERY);
        List<Entry> around = place.isEmpty()
                ? List.of()
                : state.standings(leaderboard)
                        .around(leaderboard, place.getAsInt(), request.number(LeaderboardFields.AROUND, 4));
        return Answer.done(LeaderboardDocuments.view(header(), top, around));
    }

    Answer among() {
        List<Id128> members =
                request.get(LeaderboardFields.USERS).stream().map(this::member).toList();
        List<Entry> entries = state.standings(leaderboard).among(leaderboard, members);
        return Answer.done(LeaderboardDocuments.list(entries));
    }

    private Header header() {
        return leaderboard.equals(DropEmptyKeys.EMPTY)
                ? new Header(request.get(LeaderboardFields.ID), 1, 0)
                : Header.of(state, leaderboard);
    }

    private OptionalInt place(Field<String> user) {
        return request.find(user)
                .map(name -> state.standings(leaderboard).place(leaderboard, member(name)))
                .orElse(OptionalInt.empty());
    }

    private Id128 member(String user) {
        return leaderboard.member(Player.of(request.tenant(), request.get(LeaderboardFields.ID), user));
    }

    Answer seasons() {
        if (leaderboard.equals(DropEmptyKeys.EMPTY)) {
            return Answer.rejected(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
        }
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        return Answer.done(BoardAnswers.Seasons.of(
                state.idOf(leaderboard),
                state.seasons(leaderboard, limit + 1),
                limit,
                season -> state.size(leaderboard, season)));
    }

    Answer mayWatch() {
        return leaderboard.rules().isRankedHere() || SpreadNames.has(request)
                ? Answer.done()
                : Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD);
    }
}
