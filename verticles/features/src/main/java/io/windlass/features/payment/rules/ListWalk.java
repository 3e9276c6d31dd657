package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.GroupIndex;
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
public final class ListWalk<R, T> implements Verb.Gathering<Payments> {
    private static final int ROUND_ROWS = 300;

    private final Listing<R, T> listing;
    private final List<R> rows = new ArrayList<>();
    private final List<T> items = new ArrayList<>();
    private Optional<R> last = Optional.empty();

    private boolean hasMore;
    private boolean isFull;

    public ListWalk(Listing<R, T> listing) {
        this.listing = listing;
    }

    @Override
    public boolean asks(int index, int partitions) {
        return Home.isAt(listing.tenant(), index, partitions);
    }

    @Override
    public BoundLookup<Payments> question(int index) {
        int count = last.isEmpty() ? Math.min(listing.limit() + 1, ROUND_ROWS) : ROUND_ROWS;
        return new Look<>(listing, last, count).into(this::add);
    }

    private void add(Part<R, T> part) {
        hasMore = part.hasMore;
        for (int i = 0; i < part.rows.size() && !isFull; i++) {
            List<T> shown = part.items.get(i);
            isFull = !shown.isEmpty() && rows.size() == listing.limit();
            if (!shown.isEmpty() && !isFull) {
                rows.add(part.rows.get(i));
                items.addAll(shown);
            }
            last = Optional.of(part.rows.get(i));
        }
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

    @Override
    public Optional<Answer> answer() {

        Optional<String> next = isFull ? Optional.of(listing.id(rows.get(rows.size() - 1))) : Optional.empty();
        return hasMore && !isFull ? Optional.empty() : Optional.of(Answer.done(listing.page(List.copyOf(items), next)));
    }
}
