package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.archive.GroupIndex;
import java.util.List;
import java.util.Optional;

/**
 * A request for a page of rows, newest first. The cursor is the id of a page's last row.
 *
 * @param <R> the row
 * @param <T> an item of the page
 */
public interface Listing<R, T> {

    int tenant();

    /** The most rows that make the items of a page. */
    int limit();

    Optional<String> cursor();

    /** The groups of an index that hold the rows, and the numbers between which they lie. */
    record Range<R>(GroupIndex<R> index, List<Long> groups, long first, long last) {
        /** All rows of a tenant. */
        public static <R> Range<R> of(GroupIndex<R> index, int tenant) {
            return new Range<>(index, List.of((long) tenant), 0, Long.MAX_VALUE);
        }
    }

    Range<R> range(Payments committed);

    Optional<R> find(Payments committed, String id);

    String id(R row);

    /** The items of a row; none if a filter leaves it out. */
    List<T> items(Payments committed, R row);

    Document page(List<T> items, Optional<String> nextCursor);

    /** The reason to refuse the request if its subject is missing. */
    default Optional<PaymentRejection> missing(Payments committed) {
        return Optional.empty();
    }
}
