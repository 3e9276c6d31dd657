package io.windlass.features.places;

import io.windlass.base.geo.Cell;
import io.windlass.features.places.geo.CircleSearch;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.JsonTemplate;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.List;
import java.util.Optional;

/** The answers to searches. */
final class SearchResult {
    private SearchResult() {}

    /** A page of the businesses in a circle or a rectangle. */
    record Page(
            @Property(value = "The number of matches on all pages.", example = "1")
            int total,

            @Property("The businesses, nearest first.") List<Hit> businesses,

            @Pages.Next Optional<String> nextCursor,

            @Property(value = "The search statistics, with explain=true.", omitted = true)
            Optional<Explanation> explain)
            implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.number("total", total);
            out.list("businesses", businesses);
            Pages.write(out, nextCursor);
            explain.ifPresent(statistics -> out.object("explain", statistics));
        }
    }

    /** A page of all businesses. */
    record All(
            @Property("The businesses, from south to north.")
            List<Listing> businesses,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** The nearest businesses. */
    record Nearest(
            @Property("The businesses, nearest first.") List<Hit> businesses) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.list("businesses", businesses);
        }
    }

    /** A business that was found. */
    record Hit(
            Listing listing,

            @Property(value = "The great-circle distance in metres.", example = "812.4", places = 1)
            long distanceM,

            @Property(value = "Whether it is open now, with with_opening=true.", omitted = true)
            Optional<Opening> opening)
            implements RecordDocument, JsonTemplate.Filling {
        @Override
        public void fill(JsonTemplate out) {
            HitTemplate.write(this, out);
        }
    }

    /** The statistics of a search, returned with {@code explain=true}. */
    record Explanation(
            @Property("The index that was used.") IndexKind index,

            @Property(value = "The number of businesses tested.", example = "40")
            int pointsTested,

            @Property(value = "The number of cells visited.", example = "9")
            int cellsVisited,

            @Property("The first 1,000 visited cells.") List<Visited> cells)
            implements RecordDocument {}

    /** A cell that the search visited. */
    record Visited(
            @Property(value = "The geohash prefix of the cell.", example = "u2ed", max = 12, omitted = true)
            Optional<String> geohash,

            @Property(value = "The southern edge in degrees.", example = "48.1", places = 7, min = -90)
            long south,

            @Property(value = "The western edge in degrees.", example = "16.1", places = 7, min = -180)
            long west,

            @Property(value = "The northern edge in degrees.", example = "48.3", places = 7, min = -90)
            long north,

            @Property(value = "The eastern edge in degrees.", example = "16.5", places = 7, min = -180)
            long east,

            @Property(value = "The number of businesses in the cell.", example = "12")
            int businesses,

            @Property("Whether the cell's businesses were tested one by one.")
            boolean read) {

        static Visited of(CircleSearch.Visit visit, IndexKind index) {
            Cell cell = visit.cell();
            return new Visited(
                    index == IndexKind.GEOHASH ? Optional.of(cell.text()) : Optional.empty(),
                    cell.south(),
                    cell.west(),
                    cell.north(),
                    cell.east(),
                    visit.points(),
                    visit.isRead());
        }
    }
}
