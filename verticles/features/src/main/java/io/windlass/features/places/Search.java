package io.windlass.features.places;

import io.windlass.base.geo.Circle;
import io.windlass.base.geo.CircleSearch;
import io.windlass.base.geo.CircleSearch.Found;
import io.windlass.features.places.SearchResult.Explanation;
import io.windlass.features.places.SearchResult.Hit;
import io.windlass.features.places.SearchResult.Visited;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A scatter-gather search: each partition finds its nearest businesses, and the results are merged
 * by distance.
 */
final class Search implements Verb.Gathering<Businesses> {
    /** The maximum number of cells in an answer; further ones are only counted. */
    private static final int CELLS_MAX = 1_000;

    private final Query query;
    private final List<Part> parts = new ArrayList<>();

    /**
     * The parameters of a search.
     *
     * @param openAtNanos if present, only businesses open at this time match
     * @param limit the maximum number of results
     * @param form the form of the response
     */
    record Query(
            BusinessIndexes.Area area,
            IndexKind index,
            Circle circle,
            Optional<Long> openAtNanos,
            Cursor from,
            int limit,
            Form form) {}

    /** The forms of a response. */
    enum Form {
        /** The nearest businesses, without a total. */
        NEAREST,
        /** A page and the total number of matches. */
        PAGE,
        /** A page, the total and the visited cells. */
        EXPLAINED
    }

    /** The results of one partition. */
    private record Part(
            List<Candidate> nearest, int total, int tested, List<CircleSearch.Visit> visits) {}

    private record Candidate(Business business, Found found) {
        private static final Comparator<Candidate> NEAREST_FIRST =
                Comparator.comparingDouble((Candidate one) -> one.found.haversine())
                        .thenComparing(one -> one.business.id().businessId());

        private Hit hit() {
            return new Hit(business, (long) StrictMath.rint(found.metres() * 10));
        }

        private Cursor cursor() {
            return new Cursor(found.haversine(), business.id().businessId());
        }
    }

    /** Starts a search after the last business of the previous page. */
    private record Behind(Cursor cursor, Businesses state) implements CircleSearch.Start {
        @Override
        public double haversine() {
            return cursor.haversine();
        }

        @Override
        public boolean isBehind(int row) {
            return state.rows().at(row).id().businessId().compareTo(cursor.businessId()) > 0;
        }
    }

    Search(Query query) {
        this.query = query;
    }

    @Override
    public boolean isJoined() {
        return true;
    }

    @Override
    public BoundLookup<Businesses> question(int index) {
        parts.add(new Part(List.of(), 0, 0, List.of()));
        return new Find(query).into(part -> parts.set(index, part));
    }

    private record Find(Query query) implements RowLookup<Businesses, Part> {
        @Override
        public Part read(Businesses state, Moment now) {
            CircleSearch search =
                    state.indexes()
                            .search(query.area, query.index, query.circle, query.openAtNanos);
            List<Candidate> nearest =
                    search.nearest(new Behind(query.from, state), query.limit + 1).stream()
                            .map(found -> new Candidate(state.rows().at(found.member()), found))
                            .toList();
            int total = query.form == Form.NEAREST ? 0 : search.count();
            return new Part(
                    nearest,
                    total,
                    search.tested(),
                    query.form == Form.EXPLAINED ? search.visits() : List.of());
        }
    }

    @Override
    public Optional<Answer> answer() {
        List<Candidate> found =
                parts.stream()
                        .flatMap(part -> part.nearest.stream())
                        .sorted(Candidate.NEAREST_FIRST)
                        .toList();
        List<Candidate> page = found.subList(0, Math.min(query.limit, found.size()));
        List<Hit> hits = page.stream().map(Candidate::hit).toList();
        if (query.form == Form.NEAREST) {
            return Optional.of(Answer.done(new SearchResult.Nearest(hits)));
        }
        Optional<String> next =
                found.size() > page.size()
                        ? Optional.of(page.get(page.size() - 1).cursor().text())
                        : Optional.empty();
        return Optional.of(
                Answer.done(new SearchResult.Page(sum(part -> part.total), hits, next, explain())));
    }

    private Optional<Explanation> explain() {
        if (query.form != Form.EXPLAINED) {
            return Optional.empty();
        }
        List<Visited> cells =
                parts.stream()
                        .flatMap(part -> part.visits.stream())
                        .limit(CELLS_MAX)
                        .map(visit -> Visited.of(visit, query.index))
                        .toList();
        return Optional.of(
                new Explanation(
                        query.index,
                        sum(part -> part.tested),
                        sum(part -> part.visits.size()),
                        cells));
    }

    private int sum(ToIntFunction<Part> number) {
        return parts.stream().mapToInt(number).sum();
    }
}
