package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.NumberKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A page of a leaderboard with ranges. It reads their partitions from the best one on, until it is full. */
final class RangePage {
    private final SpreadQuery query;
    private final NumberKey cursor;
    private final int limit;
    private final Header header;

    /** By user, because one who changes ranges is in both for a moment. */
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private List<Long> lastKey = List.of();

    /** The number of members in the partitions that were read. */
    private int passed;

    /** The place after the last entry. */
    private int end;

    private RangePage(SpreadQuery query, NumberKey cursor, int limit, Header header) {
        this.query = new SpreadQuery(query.leaderboard(), Optional.of((long) header.season()), query.partitions());
        this.cursor = cursor;
        this.limit = limit;
        this.header = header;
    }

    /**
     * Empty if the page is to be read as with a hash: once a partition has archived the season, and if the page crosses
     * the border of two partitions, since a member who moves between them may be found in neither.
     */
    static Step<Leaderboards, Optional<RangePage>> read(SpreadQuery query, NumberKey cursor, int limit) {
        return query.read(Route.at(0), new SpreadReaders.ReadCopies(cursor, limit))
                .then(first -> {
                    Header own = first.slice().header();
                    return new RangePage(query, cursor, limit, new Header(own.id(), own.season(), first.total()))
                            .add(first, 1);
                });
    }

    private Step<Leaderboards, Optional<RangePage>> add(SpreadReaders.RangeSlice range, int next) {
        if (range.total() == SpreadReaders.RangeSlice.ARCHIVED) {
            return Plan.done(Optional.empty());
        }
        SpreadReaders.Slice slice = range.slice();
        if (slice.isOutdated()) {
            return Plan.refuse(RankPages.OUTDATED);
        }
        boolean beginsHere = next == 1 || slice.from() > 0;
        boolean isInside = beginsHere && slice.members().size() == limit;
        boolean isBehind = slice.members().isEmpty() && next < query.partitions();
        if (!isInside && !isBehind) {
            return Plan.done(Optional.empty());
        }
        end = passed + slice.from();
        for (SpreadReaders.Keyed member : slice.members()) {
            if (entries.size() < limit) {
                entries.putIfAbsent(
                        member.entry().user(),
                        member.entry().ranked(passed + member.entry().rank()));
                lastKey = member.key();
                end++;
            }
        }
        passed += slice.header().total();
        return entries.size() == limit || next == query.partitions()
                ? Plan.done(Optional.of(this))
                : query.read(Route.at(next), new SpreadReaders.ReadCopies(cursor, limit))
                        .then(lower -> add(lower, next + 1));
    }

    SpreadReaders.Best best() {
        return new SpreadReaders.Best(header, List.copyOf(entries.values()));
    }

    Document document(Request request) {
        return LeaderboardDocuments.page(
                header,
                best().entries(),
                RankPages.next(request, header, end, () -> lastKey).filter(more -> entries.size() == limit));
    }
}
