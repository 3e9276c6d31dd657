package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.core.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Player;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.spread.RankPages;
import io.windlass.features.leaderboard.spread.SpreadRanks;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** The endpoints that read leaderboards. */
public final class RankEndpoints {
    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            ask(
                    204,
                    "",
                    "Lists the members of a leaderboard, best first",
                    List.of(LeaderboardFields.LIMIT, LeaderboardFields.CURSOR),
                    LeaderboardResults.TOP,
                    RankEndpoints::top,
                    OutsideRanks::top,
                    SpreadRanks::top),
            ask(
                    205,
                    "/users/{user}",
                    "Reads the rank of a user",
                    List.of(LeaderboardFields.USER_PATH),
                    LeaderboardResults.STANDING,
                    RankEndpoints::standing,
                    OutsideRanks::standing,
                    SpreadRanks::standing),
            ask(
                    206,
                    "/users/{user}/around",
                    "Reads the neighbours of a user",
                    List.of(LeaderboardFields.USER_PATH, LeaderboardFields.SIDE),
                    LeaderboardResults.ENTRIES,
                    RankEndpoints::around,
                    OutsideRanks::around,
                    SpreadRanks::around),
            ask(
                    207,
                    "/view",
                    "Reads the top entries and the entries around a user",
                    List.of(LeaderboardFields.USER_QUERY, LeaderboardFields.TOP, LeaderboardFields.AROUND),
                    LeaderboardResults.VIEW,
                    RankEndpoints::view,
                    OutsideRanks::view,
                    SpreadRanks::view),
            ask(
                    208,
                    Endpoint.Method.POST,
                    "/members",
                    "Ranks the given users relative to each other",
                    List.of(LeaderboardFields.USERS),
                    LeaderboardResults.ENTRIES,
                    RankEndpoints::among,
                    OutsideRanks::among,
                    SpreadRanks::among),
            new Endpoint<>(
                    209,
                    Endpoint.Method.GET,
                    LeaderboardEndpoints.PATH + "/live",
                    Endpoint.Scope.READ,
                    "Streams changes to the top ten and to a user's rank",
                    List.of(LeaderboardFields.ID, LeaderboardFields.USER_QUERY),
                    Optional.empty(),
                    new Verb.Watch<>(LeaderboardResults.MESSAGES, RankEndpoints::watching)),
            new Endpoint<>(
                    210,
                    Endpoint.Method.GET,
                    LeaderboardEndpoints.PATH + "/seasons",
                    Endpoint.Scope.READ,
                    "Lists the seasons of a leaderboard, newest first",
                    List.of(LeaderboardFields.ID, LeaderboardFields.LIMIT),
                    Optional.empty(),
                    new Verb.Ask<>(
                            LeaderboardResults.SEASONS,
                            request -> SpreadNames.has(request)
                                    ? Read.good(SpreadRanks.plan(request, Optional.empty(), SpreadRanks::seasons))
                                    : Read.good(inquiry(request, RankEndpoints::seasons)))));

    private RankEndpoints() {}

    /** Answers a query on an existing leaderboard that this partition ranks. */
    private interface Reader {
        Answer read(Request request, Leaderboards state, Leaderboard leaderboard);
    }

    /** Answers a query on an externally ranked leaderboard. */
    private interface Outside {
        Finding<Leaderboards> read(OutsideRanks.Asked asked);
    }

    private interface Finder {
        Finding<Leaderboards> find(Leaderboards state, Leaderboard leaderboard);
    }

    private static Endpoint<Leaderboards> ask(
            int number,
            String path,
            String summary,
            List<Field<?>> own,
            Result result,
            Reader reader,
            Outside outside,
            Function<SpreadRanks, Plan.Step<Leaderboards, Document>> spread) {
        return ask(number, Endpoint.Method.GET, path, summary, own, result, reader, outside, spread);
    }

    private static Endpoint<Leaderboards> ask(
            int number,
            Endpoint.Method method,
            String path,
            String summary,
            List<Field<?>> own,
            Result result,
            Reader reader,
            Outside outside,
            Function<SpreadRanks, Plan.Step<Leaderboards, Document>> spread) {
        Function<Request, Optional<Long>> season = own.contains(LeaderboardFields.CURSOR)
                ? LeaderboardFields::listedSeason
                : request -> request.find(LeaderboardFields.SEASON);
        List<Field<?>> fields = Stream.of(
                        Stream.of(LeaderboardFields.ID), own.stream(), Stream.of(LeaderboardFields.SEASON))
                .<Field<?>>flatMap(some -> some)
                .toList();
        return new Endpoint<>(
                number,
                method,
                LeaderboardEndpoints.PATH + path,
                Endpoint.Scope.READ,
                summary,
                fields,
                Optional.empty(),
                new Verb.Ask<>(
                        result,
                        request -> SpreadNames.has(request)
                                ? Read.good(SpreadRanks.plan(request, season.apply(request), spread))
                                : Read.good(
                                        inquiry(request, inSeason(request, season.apply(request), reader, outside)))));
    }

    private static Verb.Inquiry<Leaderboards> inquiry(Request request, Reader reader) {
        return inquiry(request, (state, leaderboard) -> new Finding.Found<>(reader.read(request, state, leaderboard)));
    }

    private static Verb.Inquiry<Leaderboards> inquiry(Request request, Finder finder) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        return new Verb.Inquiry<>(
                Route.of(tenant, id),
                (state, now) -> state.find(Leaderboards.name(tenant, id))
                        .map(found -> finder.find(state, found))
                        .orElse(refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND)));
    }

    private static Finding<Leaderboards> refused(LeaderboardRejection rejection) {
        return new Finding.Found<>(Answer.rejected(rejection));
    }

    private static Finder inSeason(Request request, Optional<Long> season, Reader reader, Outside outside) {
        return (state, now) -> {
            Optional<Leaderboard> found = state.inSeason(now, season);
            if (found.isEmpty()) {
                return refused(LeaderboardRejection.SEASON_NOT_FOUND);
            }
            return now.rules().isOutside()
                    ? outside.read(OutsideRanks.Asked.of(request, state, found.get()))
                    : new Finding.Found<>(reader.read(request, state, found.get()));
        };
    }

    private static Read<Verb.Watching<Leaderboards>> watching(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        Optional<Player> player = request.find(LeaderboardFields.USER_QUERY).map(user -> Player.of(tenant, id, user));
        return Read.good(new Verb.Watching<>(
                inquiry(request, RankEndpoints::mayWatch),
                new LeaderboardWatcher(Leaderboards.name(tenant, id), player)));
    }

    private static Answer mayWatch(Request request, Leaderboards state, Leaderboard leaderboard) {
        return leaderboard.rules().isRankedHere()
                ? Answer.done()
                : Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD);
    }

    private static Answer seasons(Request request, Leaderboards state, Leaderboard leaderboard) {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        List<Document> seasons = state.seasons(leaderboard, limit).stream()
                .map(season -> LeaderboardDocuments.season(season, state.size(leaderboard, season)))
                .toList();
        return Answer.done(LeaderboardDocuments.seasons(state.idOf(leaderboard), seasons));
    }

    private static Answer top(Request request, Leaderboards state, Leaderboard leaderboard) {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        int from = RankPages.start(state, leaderboard, 0, LeaderboardFields.cursor(request));
        Header header = Header.of(state, leaderboard);
        List<Entry> entries = state.view().read(leaderboard, from, limit);
        int next = from + entries.size();
        Optional<String> cursor =
                RankPages.next(request, header, next, () -> state.view().sortKey(leaderboard, 0, next - 1));
        return Answer.done(LeaderboardDocuments.page(header, entries, cursor));
    }

    private static Answer standing(Request request, Leaderboards state, Leaderboard leaderboard) {
        OptionalInt place = place(request, LeaderboardFields.USER_PATH, state, leaderboard);
        if (place.isEmpty()) {
            return Answer.rejected(LeaderboardRejection.USER_NOT_RANKED);
        }
        Entry entry = state.view().read(leaderboard, place.getAsInt(), 1).get(0);
        int total = state.view().size(leaderboard);
        return Answer.done(LeaderboardDocuments.standing(entry, place.getAsInt(), total));
    }

    private static Answer around(Request request, Leaderboards state, Leaderboard leaderboard) {
        OptionalInt place = place(request, LeaderboardFields.USER_PATH, state, leaderboard);
        if (place.isEmpty()) {
            return Answer.rejected(LeaderboardRejection.USER_NOT_RANKED);
        }
        List<Entry> entries =
                state.view().around(leaderboard, place.getAsInt(), request.number(LeaderboardFields.SIDE, 4));
        return Answer.done(out -> out.list("entries", LeaderboardDocuments.entries(entries)));
    }

    /** A user without a score gets the top entries but no neighbours. */
    private static Answer view(Request request, Leaderboards state, Leaderboard leaderboard) {
        List<Entry> top = state.view().read(leaderboard, 0, request.number(LeaderboardFields.TOP, 10));
        OptionalInt place = place(request, LeaderboardFields.USER_QUERY, state, leaderboard);
        List<Entry> around = place.isEmpty()
                ? List.of()
                : state.view().around(leaderboard, place.getAsInt(), request.number(LeaderboardFields.AROUND, 4));
        return Answer.done(LeaderboardDocuments.view(Header.of(state, leaderboard), top, around));
    }

    private static Answer among(Request request, Leaderboards state, Leaderboard leaderboard) {
        String id = request.get(LeaderboardFields.ID);
        List<Id128> members = request.get(LeaderboardFields.USERS).stream()
                .map(user -> leaderboard.member(Player.of(request.tenant(), id, user)))
                .toList();
        List<Entry> entries = state.view().among(leaderboard, members);
        return Answer.done(out -> out.list("entries", LeaderboardDocuments.entries(entries)));
    }

    private static OptionalInt place(Request request, Field<String> user, Leaderboards state, Leaderboard leaderboard) {
        Optional<String> name = request.find(user);
        return name.isEmpty()
                ? OptionalInt.empty()
                : state.view()
                        .place(
                                leaderboard,
                                leaderboard.member(
                                        Player.of(request.tenant(), request.get(LeaderboardFields.ID), name.get())));
    }
}
