package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Collects the page of a {@link Listing}. A filter may have to pass many rows, so each round
 * examines only a few and lets the partition go on in between. Used once.
 */
public final class ListWalk<R, T> implements Plan<Payments> {
    private static final int ROUND_ROWS = 300;

    /** After these rounds a page ends short, with the last examined row as its cursor. */
    private static final int ROUNDS_MAX = 20;

    private final Listing<R, T> listing;
    private final List<R> rows = new ArrayList<>();
    private final List<T> items = new ArrayList<>();
    private int rounds;

    public ListWalk(Listing<R, T> listing) {
        this.listing = listing;
    }

    @Override
    public Step<Payments, Answer> begin(int partitions) {
        return read(Optional.empty(), Math.min(listing.limit() + 1, ROUND_ROWS));
    }

    private Step<Payments, Answer> read(Optional<R> last, int count) {
        return Plan.read(Home.route(listing.tenant()), new Look<>(listing, last, count))
                .then(this::add);
    }

    private Step<Payments, Answer> add(Part<R, T> part) {
        for (int i = 0; i < part.rows.size(); i++) {
            if (!part.items.get(i).isEmpty()) {
                rows.add(part.rows.get(i));
                if (rows.size() > listing.limit()) {
                    return page();
                }
                items.addAll(part.items.get(i));
            }
        }
        if (!part.hasMore) {
            return page();
        }
        R last = part.rows.get(part.rows.size() - 1);
        return ++rounds < ROUNDS_MAX
                ? read(Optional.of(last), ROUND_ROWS)
                : Plan.done(Answer.done(listing.page(items, Optional.of(listing.id(last)))));
    }

    private Step<Payments, Answer> page() {
        return Plan.done(Answer.done(listing.page(items, Pages.next(rows, listing.limit(), listing::id))));
    }

    /** The rows of one round, each with its items. */
    private record Part<R, T>(List<R> rows, List<List<T>> items, boolean hasMore) {}

    /** Reads {@code count} rows after {@code last}, or else after the cursor. */
    private record Look<R, T>(Listing<R, T> listing, Optional<R> last, int count)
            implements Lookup<Payments, Part<R, T>> {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now, Consumer<Part<R, T>> found) {
            Optional<PaymentRejection> missing = listing.missing(committed);
            Optional<R> after = last.or(() -> listing.cursor().flatMap(id -> listing.find(committed, id)));
            if (missing.isPresent()) {
                return new Finding.Found<>(Answer.rejected(missing.get()));
            }
            if (after.isEmpty() && listing.cursor().isPresent()) {
                return new Finding.Found<>(
                        new Malformed(FieldType.INVALID_FIELD, "cursor", "cursor must be the next_cursor of a page"));
            }
            List<R> next = next(listing.range(committed), after);
            committed.archive().requireFetched();
            List<List<T>> all = committed.archive().readEach(next, row -> listing.items(committed, row));
            return Lookup.done(found, new Part<>(next, all, next.size() == count));
        }

        private List<R> next(Listing.Range<R> range, Optional<R> after) {
            GroupIndex<R> index = range.index();
            Comparator<R> newestFirst = Comparator.comparingLong(index::orderOf)
                    .thenComparing(listing::id)
                    .reversed();
            long bound = Math.min(range.last(), after.map(index::orderOf).orElse(Long.MAX_VALUE));
            List<R> found = new ArrayList<>();
            for (long group : range.groups()) {
                // The rows of one frame have the same time.
                found.addAll(index.between(group, bound, bound, Integer.MAX_VALUE));
                found.addAll(index.descending(group, bound - 1, count));
            }
            return found.stream()
                    .filter(row -> index.orderOf(row) >= range.first())
                    .filter(row -> after.isEmpty() || newestFirst.compare(row, after.get()) > 0)
                    .sorted(newestFirst)
                    .limit(count)
                    .toList();
        }
    }
}
