package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.GuestIndex;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Lists reservations at all hotels, by the end of their holds. Used once. */
final class ListGuestReservations implements Verb.Gathering<Hotels> {
    private static final Comparator<Place> NEWEST_FIRST = Comparator.comparingLong(Place::nanos)
            .thenComparing(Place::reservationId)
            .reversed();

    private final Asked asked;
    private final Map<Integer, List<Entry>> found = new TreeMap<>();
    private int partitions;

    /** The request. */
    private record Asked(
            @Tenant int tenant,

            @Property(value = "The guest's email address, in any case.", example = "ann@example.org")
            Optional<String> email,

            @Property(value = "The account that has paid, instead of email.", example = "alice")
            Optional<String> accountId,

            @Pages.Limit int limit,

            @Property(
                    value = "The next_cursor of the previous page.",
                    example = "1900000000000000000.h1:1k9x",
                    max = 128,
                    pattern = "^[1-8][0-9]{0,18}\\.[!-~]+$")
            Optional<String> cursor) {}

    /** The position of a reservation in the list. */
    private record Place(long nanos, String reservationId) {
        static Place of(Reservation one) {
            return new Place(one.heldUntilNanos(), one.id().reservationId());
        }

        static Place ofCursor(String cursor) {
            String[] parts = cursor.split("\\.", 2);
            return new Place(Long.parseLong(parts[0]), parts[1]);
        }
    }

    private record Entry(Place place, Booking booking) {}

    /** A page of a guest's reservations. */
    record GuestReservations(
            @Property("The reservations, newest first.") List<Booking> reservations,
            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** Finds a page and one more; nothing while the index has more to read than one turn allows. */
    private record Search(Asked asked) implements RowLookup<Hotels, Optional<List<Entry>>> {
        @Override
        public Optional<List<Entry>> read(Hotels committed, Moment now) {
            GuestIndex index = asked.email.isPresent()
                    ? committed.byEmail
                    : asked.accountId.isPresent() ? committed.byAccount : committed.byTenant;
            if (!index.catchUp()) {
                return Optional.empty();
            }
            String guest = asked.email
                    .map(text -> text.toLowerCase(Locale.ROOT))
                    .or(asked::accountId)
                    .orElse(GuestIndex.ANYONE);
            Place last = asked.cursor.map(Place::ofCursor).orElse(new Place(Long.MAX_VALUE, ""));
            int count = asked.limit + 1;
            List<Reservation> all = index.last(asked.tenant, guest, last.nanos, last.nanos, count);
            all.addAll(index.last(asked.tenant, guest, 0, last.nanos - 1, count));
            committed.archive().requireFetched();
            return Optional.of(all.stream()
                    .filter(one -> NEWEST_FIRST.compare(Place.of(one), last) > 0)
                    .sorted(Comparator.comparing(Place::of, NEWEST_FIRST))
                    .limit(count)
                    .map(one -> new Entry(Place.of(one), Booking.of(one, committed)))
                    .toList());
        }
    }

    private ListGuestReservations(Asked asked) {
        this.asked = asked;
    }

    static Endpoint<Hotels> endpoint(String path) {
        RecordRequest<Asked> form = RecordRequest.of(Asked.class, Endpoint.Method.GET, path);
        return new Endpoint<>(
                627,
                Endpoint.Method.GET,
                path,
                Endpoint.Scope.READ,
                "Lists all reservations, or those of a guest",
                form.fields(),
                Optional.empty(),
                new Verb.Ask<>(RecordEndpoint.result(GuestReservations.class), request -> of(form.read(request))));
    }

    private static Read<ListGuestReservations> of(Asked asked) {
        return asked.email.isPresent() && asked.accountId.isPresent()
                ? Read.bad(FieldType.INVALID_FIELD, "email", "send either email or account_id")
                : Read.good(new ListGuestReservations(asked));
    }

    @Override
    public boolean asks(int index, int count) {
        return !found.containsKey(index);
    }

    @Override
    public BoundLookup<Hotels> question(int index) {
        partitions = Math.max(partitions, index + 1);
        return new Search(asked).into(part -> part.ifPresent(entries -> found.put(index, entries)));
    }

    @Override
    public Optional<Answer> answer() {
        if (found.size() < partitions) {
            return Optional.empty();
        }
        List<Entry> all = found.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Entry::place, NEWEST_FIRST))
                .toList();
        return Optional.of(Answer.done(new GuestReservations(
                all.stream().limit(asked.limit).map(Entry::booking).toList(),
                Pages.next(all, asked.limit, one -> one.place.nanos + "." + one.place.reservationId))));
    }
}
