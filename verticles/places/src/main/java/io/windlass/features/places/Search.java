package io.windlass.features.places;

import io.windlass.features.places.SearchResult.Explanation;
import io.windlass.features.places.SearchResult.Hit;
import io.windlass.features.places.SearchResult.Visited;
import io.windlass.features.places.geo.Circle;
import io.windlass.features.places.geo.CircleSearch;
import io.windlass.features.places.geo.CircleSearch.Found;
import io.windlass.features.places.geo.Rectangle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A scatter-gather search: each partition finds its nearest businesses, and the results are merged
 * by distance. A partition that has exhausted its {@link Effort} causes another round, so that its
 * other requests get their turn.
 */
record Search(Search.Query query) implements Plan<Businesses> {
    /** The maximum number of cells in an answer; further ones are only counted. */
    private static final int CELLS_MAX = 1_000;

    /** Enough for two million names, or 60,000 different opening hours, in one partition. */
    private static final int ROUNDS_MAX = 250;

    /**
     * The parameters of a search.
     *
     * @param limit the maximum number of results
     * @param hasOpenings whether the results tell if they are open
     */
    record Query(
            BusinessIndexes.Filter filter,
            IndexKind index,
            Circle circle,
            Rectangle bounds,
            Cursor from,
            int limit,
            Form form,
            boolean hasOpenings) {}

    /** The forms of a response. */
    enum Form {
        /** A page, without distances and total. */
        LIST,
        /** The nearest businesses, without a total. */
        NEAREST,
        /** A page and the total number of matches. */
        PAGE,
        /** A page, the total and the visited cells. */
        EXPLAINED
    }

    /** The results of one partition. */
    private record Part(
            boolean isComplete, List<Candidate> nearest, int total, int tested, List<CircleSearch.Visit> visits) {
        private static final Part INCOMPLETE = new Part(false, List.of(), 0, 0, List.of());
    }

    private record Candidate(Listing listing, Found found, Optional<Opening> opening) {
        private static final Comparator<Candidate> NEAREST_FIRST = Comparator.comparingDouble(
                        (Candidate one) -> one.found.haversine())
                .thenComparing(Candidate::id);

        private String id() {
            return listing.business().id().businessId();
        }

        private Hit hit() {
            return new Hit(listing, (long) StrictMath.rint(found.metres() * 10), opening);
        }

        private Cursor cursor() {
            return new Cursor(found.haversine(), id());
        }
    }

    /** Starts a search after the last business of the previous page. */
    private record Behind(Cursor cursor, Businesses state) implements CircleSearch.Start {
        @Override
        public double haversine() {
            return cursor.haversine();
        }

        @Override
        public boolean isBehind(int member) {
            return state.indexes().id(member).businessId().compareTo(cursor.businessId()) > 0;
        }
    }

    @Override
    public Step<Businesses, Answer> begin(int partitions) {
        return search(partitions, 1);
    }

    private Step<Businesses, Answer> search(int partitions, int round) {
        return Plan.readAll(partitions, new Find(query)).then(parts -> {
            if (parts.stream().allMatch(Part::isComplete)) {
                return Plan.done(Answer.done(document(parts)));
            }
            return round < ROUNDS_MAX ? search(partitions, round + 1) : Plan.refuse(PlacesRejection.SEARCH_TOO_WIDE);
        });
    }

    private record Find(Query query) implements RowLookup<Businesses, Part> {
        @Override
        public Part read(Businesses state, Moment now) {
            BusinessIndexes indexes = state.indexes();
            Effort effort = new Effort();
            CircleSearch search = new CircleSearch(
                    indexes.index(query.filter.area(), query.index),
                    query.circle,
                    query.bounds,
                    indexes.members(query.filter, effort));
            List<Candidate> nearest = search.nearest(new Behind(query.from, state), query.limit + 1).stream()
                    .map(found -> candidate(found, state, effort))
                    .toList();
            boolean isCounted = query.form == Form.PAGE || query.form == Form.EXPLAINED;
            int total = isCounted && !effort.isExhausted() ? search.count() : 0;
            if (effort.isExhausted()) {
                return Part.INCOMPLETE;
            }
            return new Part(
                    true, nearest, total, search.tested(), query.form == Form.EXPLAINED ? search.visits() : List.of());
        }

        private Candidate candidate(Found found, Businesses state, Effort effort) {
            BusinessIndexes indexes = state.indexes();
            long timeNanos = query.filter.timeNanos();
            return new Candidate(
                    state.listing(found.member()),
                    found,
                    query.hasOpenings
                            ? Optional.of(indexes.opening(found.member(), timeNanos, effort))
                            : Optional.empty());
        }
    }

    private Document document(List<Part> parts) {
        List<Candidate> found = parts.stream()
                .flatMap(part -> part.nearest.stream())
                .sorted(Candidate.NEAREST_FIRST)
                .toList();
        List<Candidate> page = found.subList(0, Math.min(query.limit, found.size()));
        List<Hit> hits = page.stream().map(Candidate::hit).toList();
        if (query.form == Form.NEAREST) {
            return new SearchResult.Nearest(hits);
        }
        Optional<String> next =
                Pages.next(found, query.limit, one -> one.cursor().text());
        if (query.form == Form.LIST) {
            List<Listing> all = page.stream().map(Candidate::listing).toList();
            return new SearchResult.All(all, next);
        }
        return new SearchResult.Page(sum(parts, part -> part.total), hits, next, explain(parts));
    }

    private Optional<Explanation> explain(List<Part> parts) {
        if (query.form != Form.EXPLAINED) {
            return Optional.empty();
        }
        List<Visited> cells = parts.stream()
                .flatMap(part -> part.visits.stream())
                .limit(CELLS_MAX)
                .map(visit -> Visited.of(visit, query.index))
                .toList();
        return Optional.of(new Explanation(
                query.index, sum(parts, part -> part.tested), sum(parts, part -> part.visits.size()), cells));
    }

    private static int sum(List<Part> parts, ToIntFunction<Part> number) {
        return parts.stream().mapToInt(number).sum();
    }
}
