package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.GroupIndex;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Collects the page of a {@link Listing}. A filter may have to pass many rows, so each round
 * examines only a few and lets the partition go on in between. Used once.
 */
public final class ListWalk<R, T> implements Verb.Gathering<Payments>, Question<Payments> {
    private static final int ROUND_ROWS = 300;

    private final Listing<R, T> listing;
    private final List<R> rows = new ArrayList<>();
    private final List<T> items = new ArrayList<>();
    private Optional<R> last = Optional.empty();
    private Optional<PaymentRejection> missing = Optional.empty();
    private boolean hasSubject;
    private boolean hasMore;
    private boolean isFull;

    public ListWalk(Listing<R, T> listing) {
        this.listing = listing;
    }

    @Override
    public Question<Payments> question(int index) {
        hasMore &= index > 0;
        return this;
    }

    /** Only the partition of the tenant's payments finds any rows. */
    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        missing = listing.missing(committed);
        hasSubject |= missing.isEmpty();
        boolean isFirst = last.isEmpty();
        last = last.or(() -> listing.cursor().flatMap(id -> listing.find(committed, id)));
        if (missing.isEmpty() && !isFull && (last.isPresent() || listing.cursor().isEmpty())) {
            walk(committed, isFirst ? Math.min(listing.limit() + 1, ROUND_ROWS) : ROUND_ROWS);
        }
        return new Finding.Found<>(Answer.done(out -> {}));
    }

    private void walk(Payments committed, int count) {
        List<R> next = next(listing.range(committed), count);
        committed.archive().requireFetched();
        List<List<T>> all =
                committed.archive().readEach(next, row -> listing.items(committed, row));
        hasMore |= next.size() == count;
        for (int i = 0; i < next.size(); i++) {
            R row = next.get(i);
            List<T> shown = all.get(i);
            if (!shown.isEmpty() && rows.size() == listing.limit()) {
                isFull = true;
                return;
            }
            if (!shown.isEmpty()) {
                rows.add(row);
                items.addAll(shown);
            }
            last = Optional.of(row);
        }
    }

    private List<R> next(Listing.Range<R> range, int count) {
        GroupIndex<R> index = range.index();
        Comparator<R> newestFirst =
                Comparator.comparingLong(index::orderOf).thenComparing(listing::id).reversed();
        long bound = Math.min(range.last(), last.map(index::orderOf).orElse(Long.MAX_VALUE));
        List<R> found = new ArrayList<>();
        for (long group : range.groups()) {
            // The rows of one frame have the same time.
            found.addAll(index.between(group, bound, bound, Integer.MAX_VALUE));
            found.addAll(index.descending(group, bound - 1, count));
        }
        return found.stream()
                .filter(row -> index.orderOf(row) >= range.first())
                .filter(row -> last.isEmpty() || newestFirst.compare(row, last.get()) > 0)
                .sorted(newestFirst)
                .limit(count)
                .toList();
    }

    @Override
    public Optional<Answer> answer() {
        if (!hasSubject) {
            return missing.map(Answer::rejected);
        }
        if (listing.cursor().isPresent() && last.isEmpty()) {
            return Optional.of(
                    new Malformed(
                            FieldType.INVALID_FIELD,
                            "cursor",
                            "cursor must be the next_cursor of a page"));
        }
        Optional<String> next =
                isFull ? Optional.of(listing.id(rows.get(rows.size() - 1))) : Optional.empty();
        return hasMore && !isFull
                ? Optional.empty()
                : Optional.of(Answer.done(listing.page(List.copyOf(items), next)));
    }
}
