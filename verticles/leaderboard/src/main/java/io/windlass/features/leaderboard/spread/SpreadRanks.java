package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.NumberKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The rank queries of spread leaderboards. A member's rank is the number of better scores plus one.
 * Tied members are listed in partition order.
 */
public final class SpreadRanks {
    /** The maximum offset: for the last page, every partition reads this many entries. */
    private static final int LISTED_MAX = 10_000;

    private final Request request;
    final SpreadQuery query;
    private final boolean isAscending;

    SpreadRanks(Request request, Optional<Long> season, int partitions) {
        this.request = request;
        this.query = new SpreadQuery(SpreadNames.name(request), season, partitions);
        this.isAscending = SpreadNames.isAscending(request);
    }

    /** The plan of a query on the request's leaderboard in {@code season}, by default the current one. */
    public static Plan<Leaderboards> plan(
            Request request, Optional<Long> season, Function<SpreadRanks, Step<Leaderboards, Document>> steps) {
        if (SpreadNames.isHidden(request)) {
            return partitions -> Plan.refuse(BoardMarks.UNREADABLE);
        }
        return partitions -> steps.apply(new SpreadRanks(request, season, partitions))
                .<Answer>map(Answer::done)
                .recover(why -> why.equals(SpreadQuery.DIVIDING)
                        ? Plan.retry(() -> plan(request, season, steps).begin(partitions), why)
                        : Plan.refuse(why));
    }

    public Step<Leaderboards, Document> top() {
        var cursor = LeaderboardFields.cursor(request);
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        if (SpreadNames.isRanged(request) && !LeaderboardFields.usesOffsets(request)) {
            return RangePage.read(query, cursor, limit)
                    .then(page ->
                            page.isPresent() ? Plan.done(page.get().document(request)) : pageOfAll(cursor, limit));
        }
        return LeaderboardFields.usesOffsets(request) ? atOffset(cursor.offset(), limit) : pageOfAll(cursor, limit);
    }

    private Step<Leaderboards, Document> pageOfAll(NumberKey cursor, int limit) {
        return query.readAll(partition -> new SpreadReaders.ReadSlice(partition, cursor, limit))
                .then(slices -> page(slices, limit));
    }

    private Step<Leaderboards, Document> page(List<SpreadReaders.Slice> slices, int limit) {
        if (slices.stream().anyMatch(SpreadReaders.Slice::isOutdated)) {
            return Plan.refuse(RankPages.OUTDATED);
        }
        var header = slices.stream()
                .map(SpreadReaders.Slice::header)
                .reduce(LeaderboardDocuments.Header::and)
                .orElseThrow();
        int from = slices.stream().mapToInt(SpreadReaders.Slice::from).sum();
        List<SpreadReaders.Keyed> members = slices.stream()
                .flatMap(slice -> slice.members().stream())
                .sorted(Comparator.comparing(SpreadReaders.Keyed::key, RankPages.ORDER))
                .limit(limit)
                .toList();
        Optional<String> next = RankPages.next(
                request,
                header,
                from + members.size(),
                () -> members.get(members.size() - 1).key());
        List<Entry> entries = members.stream().map(SpreadReaders.Keyed::entry).toList();
        Step<Leaderboards, List<Entry>> ranked =
                from == 0 ? Plan.done(Entry.fromTheTop(entries, isAscending)) : rank(entries);
        return ranked.map(page -> LeaderboardDocuments.page(header, page, next));
    }

    private Step<Leaderboards, Document> atOffset(int from, int limit) {
        return best((int) Math.min((long) from + limit, LISTED_MAX)).then(best -> {
            List<Entry> page = best.entries().stream().skip(from).toList();
            Optional<String> next = RankPages.next(request, best.header(), from + page.size(), List::of);
            return page.isEmpty() && next.isPresent()
                    ? Plan.refuse(LeaderboardFields.OFFSET_TOO_DEEP)
                    : Plan.done(LeaderboardDocuments.page(best.header(), page, next));
        });
    }

    public Step<Leaderboards, Document> standing() {
        return seek(request.get(LeaderboardFields.USER_PATH))
                .then(found -> found.place().isEmpty()
                        ? Plan.refuse(LeaderboardRejection.USER_NOT_RANKED)
                        : rank(List.of(found.place().get().entry()))
                                .map(ranked -> ranked.get(0))
                                .map(entry -> LeaderboardDocuments.standing(entry, entry.rank() - 1, found.size())));
    }

    public Step<Leaderboards, Document> around() {
        return neighbours(request.get(LeaderboardFields.USER_PATH), request.number(LeaderboardFields.SIDE, 4))
                .then(entries -> entries.isEmpty()
                        ? Plan.refuse(LeaderboardRejection.USER_NOT_RANKED)
                        : Plan.done(LeaderboardDocuments.list(entries)));
    }

    public Step<Leaderboards, Document> view() {
        Step<Leaderboards, List<Entry>> around = request.find(LeaderboardFields.USER_QUERY)
                .map(user -> neighbours(user, request.number(LeaderboardFields.AROUND, 4)))
                .orElse(Plan.done(List.of()));
        return best(request.number(LeaderboardFields.TOP, 10))
                .then(top -> around.map(entries -> LeaderboardDocuments.view(top.header(), top.entries(), entries)));
    }

    public Step<Leaderboards, Document> among() {
        List<Player> players =
                request.get(LeaderboardFields.USERS).stream().map(this::player).toList();
        return query.readAll(partition -> new SpreadReaders.ReadAmong(players))
                .map(parts -> LeaderboardDocuments.list(Entry.fromTheTop(merged(parts, part -> part), isAscending)));
    }

    /** Each partition closes its seasons independently, so their end times differ slightly. */
    public Step<Leaderboards, Document> seasons() {
        int limit = request.number(LeaderboardFields.LIMIT, 100);
        return query.read(Route.at(0), new SpreadReaders.CountSeasons(List.of(), limit + 1))
                .then(lowest -> query.readAll(partition -> new SpreadReaders.CountSeasons(lowest.seasons(), limit)))
                .map(parts -> {
                    List<Season> seasons = parts.get(0).seasons();

                    return BoardAnswers.Seasons.of(
                            request.get(LeaderboardFields.ID),
                            seasons,
                            limit,
                            season -> parts.stream()
                                    .mapToInt(part -> part.sizes().get(seasons.indexOf(season)))
                                    .sum());
                });
    }

    private Step<Leaderboards, SpreadReaders.Best> best(int limit) {
        return SpreadNames.isRanged(request)
                ? RangePage.read(query, NumberKey.FIRST, limit)
                        .then(page -> page.isPresent() ? Plan.done(page.get().best()) : bestOfAll(limit))
                : bestOfAll(limit);
    }

    /** A user's entry with its rank, if the user has a score. */
    Step<Leaderboards, Optional<Entry>> entry(String user) {
        return query.read(SpreadNames.home(request, user), new SpreadReaders.FindPlayer(home(user), player(user)))
                .map(found ->
                        found.place().map(SpreadReaders.Place::entry).stream().toList())
                .then(this::rank)
                .map(found -> found.stream().findFirst());
    }

    Step<Leaderboards, SpreadReaders.Best> bestOfAll(int limit) {
        return query.readAll(partition -> new SpreadReaders.ReadBest(limit))
                .map(parts -> new SpreadReaders.Best(
                        parts.stream()
                                .map(SpreadReaders.Best::header)
                                .reduce(LeaderboardDocuments.Header::and)
                                .orElseThrow(),
                        Entry.fromTheTop(merged(parts, SpreadReaders.Best::entries), isAscending).stream()
                                .limit(limit)
                                .toList()));
    }

    private Step<Leaderboards, SpreadReaders.Sought> seek(String user) {
        return query.readAll(partition -> new SpreadReaders.FindPlayer(partition, player(user)))
                .map(parts -> new SpreadReaders.Sought(
                        parts.stream().mapToInt(SpreadReaders.Sought::size).sum(),
                        parts.stream().flatMap(part -> part.place().stream()).findAny()));
    }

    /** A user's entry with up to {@code each} on either side; none if the user has no score. */
    private Step<Leaderboards, List<Entry>> neighbours(String user, int each) {
        return seek(user)
                .then(found ->
                        found.place().map(place -> neighbours(place, each)).orElse(Plan.done(List.of())));
    }

    private Step<Leaderboards, List<Entry>> neighbours(SpreadReaders.Place place, int each) {
        return query.readAll(partition -> new SpreadReaders.ReadAround(partition, place, each))
                .then(parts -> {
                    List<Entry> ahead = merged(parts, SpreadReaders.Around::before);
                    List<Entry> entries =
                            new ArrayList<>(ahead.subList(Math.max(0, ahead.size() - each), ahead.size()));
                    entries.add(place.entry());
                    merged(parts, SpreadReaders.Around::behind).stream()
                            .limit(each)
                            .forEach(entries::add);
                    return rank(entries);
                });
    }

    /** Turns the ranks that members have in their own partitions into global ones. */
    private Step<Leaderboards, List<Entry>> rank(List<Entry> entries) {
        var count =
                new SpreadReaders.CountAhead(entries.stream().map(Entry::points).toList());
        return query.readAll(partition -> count)
                .map(parts -> IntStream.range(0, entries.size())
                        .mapToObj(i -> behindOthers(
                                entries.get(i),
                                partition -> parts.get(partition).get(i)))
                        .toList());
    }

    /** The later count of the member's own partition may include the member, with a newer score. */
    private Entry behindOthers(Entry entry, IntToLongFunction ahead) {
        int home = home(entry.user());
        return entry.ranked(entry.rank()
                + IntStream.range(0, query.partitions())
                        .filter(other -> other != home)
                        .mapToLong(ahead)
                        .sum());
    }

    private int home(String user) {
        return SpreadNames.home(request, user).partition(query.partitions()).orElseThrow();
    }

    private <P> List<Entry> merged(List<P> parts, Function<P, List<Entry>> entries) {
        return Entry.sorted(parts.stream().map(entries).flatMap(List::stream).toList(), isAscending);
    }

    private Player player(String user) {
        return Player.of(request.tenant(), request.get(LeaderboardFields.ID), user);
    }
}
