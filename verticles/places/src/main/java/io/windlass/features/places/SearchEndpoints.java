package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.features.places.BusinessIndexes.Area;
import io.windlass.features.places.BusinessIndexes.Filter;
import io.windlass.features.places.Search.Form;
import io.windlass.features.places.SearchRequest.Options;
import io.windlass.features.places.SearchRequest.Paging;
import io.windlass.features.places.geo.Circle;
import io.windlass.features.places.geo.Rectangle;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The search endpoints, and the list of businesses, which is a search from the south pole. */
final class SearchEndpoints {
    private static final Circle FROM_THE_SOUTH = Circle.globe(Coordinates.ofDegrees(-Coordinates.LATITUDE_MAX, 0));

    static final List<Endpoint<Businesses>> ALL = List.of(
            endpoint(
                    507,
                    "/v1/search/nearby",
                    "Finds the businesses within a radius, nearest first",
                    SearchRequest.Nearby.class,
                    SearchResult.Page.class,
                    SearchEndpoints::nearby),
            endpoint(
                    508,
                    "/v1/search/nearest",
                    "Finds the k nearest businesses at any distance",
                    SearchRequest.Nearest.class,
                    SearchResult.Nearest.class,
                    SearchEndpoints::nearest),
            endpoint(
                    509,
                    BusinessEndpoints.ALL_PATH,
                    "Lists the businesses",
                    SearchRequest.All.class,
                    SearchResult.All.class,
                    SearchEndpoints::all),
            endpoint(
                    510,
                    "/v1/search/within",
                    "Finds the businesses in a rectangle, from its middle outwards",
                    SearchRequest.Within.class,
                    SearchResult.Page.class,
                    SearchEndpoints::within));

    private SearchEndpoints() {}

    private static <R> Endpoint<Businesses> endpoint(
            int number,
            String path,
            String summary,
            Class<R> form,
            Class<? extends Record> answer,
            BiFunction<R, Request, Read<Search>> search) {
        return RecordEndpoint.get(number, path, Endpoint.Scope.READ, summary)
                .serves(
                        form,
                        asked -> new Verb.Ask<>(
                                RecordEndpoint.result(answer), request -> search.apply(asked.read(request), request)));
    }

    private static Read<Search> nearby(SearchRequest.Nearby asked, Request request) {
        Circle circle = new Circle(place(asked.latitude(), asked.longitude()), asked.radius());
        Form form = asked.explain() ? Form.EXPLAINED : Form.PAGE;
        return search(request, asked.options(), circle, Rectangle.WORLD, asked.paging(), form);
    }

    private static Read<Search> nearest(SearchRequest.Nearest asked, Request request) {
        Circle globe = Circle.globe(place(asked.latitude(), asked.longitude()));
        Paging first = new Paging(asked.k(), Optional.empty());
        return search(request, asked.options(), globe, Rectangle.WORLD, first, Form.NEAREST);
    }

    private static Read<Search> within(SearchRequest.Within asked, Request request) {
        Rectangle bounds = BoundsType.parse(asked.bbox()).orElseThrow();
        Circle globe = Circle.globe(bounds.middle());
        Form form = asked.explain() ? Form.EXPLAINED : Form.PAGE;
        return search(request, asked.options(), globe, bounds, asked.paging(), form);
    }

    private static Read<Search> all(SearchRequest.All asked, Request request) {
        Options options = new Options(asked.tenant(), asked.category(), asked.name(), false, false, IndexKind.QUADTREE);
        return search(request, options, FROM_THE_SOUTH, Rectangle.WORLD, asked.paging(), Form.LIST);
    }

    private static Read<Search> search(
            Request request, Options options, Circle circle, Rectangle bounds, Paging paging, Form form) {
        Optional<Cursor> from = paging.cursor().isEmpty()
                ? Optional.of(Cursor.START)
                : paging.cursor().flatMap(Cursor::of);
        if (from.isEmpty()) {
            return Read.bad(FieldType.INVALID_FIELD, "cursor", "cursor must be the next_cursor of a page");
        }
        Filter filter = new Filter(
                new Area(options.tenant(), Business.categoryNumber(options.category())),
                options.openNow(),
                request.timeNanos(),
                options.name().map(Names::parts).orElse(List.of()));
        return Read.good(new Search(new Search.Query(
                filter, options.index(), circle, bounds, from.get(), paging.limit(), form, options.withOpening())));
    }

    private static Coordinates place(long latitude, long longitude) {
        return new Coordinates((int) latitude, (int) longitude);
    }
}
