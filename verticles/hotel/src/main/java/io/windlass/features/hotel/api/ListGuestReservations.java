package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.GuestIndex;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists reservations at all hotels, by the end of their holds. */
final class ListGuestReservations implements Plan<Hotels> {
    private static final Comparator<Place> NEWEST_FIRST = Comparator.comparingLong(Place::nanos)
            .thenComparing(Place::reservationId)
            .reversed();

    private static final int ROUND_RESERVATIONS = 200;
    private static final int ROUNDS_MAX = 25;

    private final Asked asked;

    /** The request. */
    record Asked(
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
            Optional<String> cursor,

            @Since(4) @Property(value = "The end user who owns them, instead of email.", example = "ann")
            Optional<String> user,

            @Since(5) @Property("Only those with this status. Expired drafts are never listed.")
            Optional<Reservation.Status> status) {}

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

    private record Entry(Place place, Booking booking) {
        String cursor() {
            return place.nanos + "." + place.reservationId;
        }
    }

    /** A page of a guest's reservations. */
    record GuestReservations(
            @Property("The reservations, newest first.") List<Booking> reservations,
            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** Finds a page and one more; nothing while the index has more to read than one turn allows. */
    private record Search(Asked asked) implements RowLookup<Hotels, Optional<List<Entry>>> {
        @Override
        public Optional<List<Entry>> read(Hotels committed, Moment now) {
            GuestIndex index = asked.user.isPresent()
                    ? committed.byUser
                    : asked.email.isPresent()
                            ? committed.byEmail
                            : asked.accountId.isPresent() ? committed.byAccount : committed.byTenant;
            if (!index.catchUp()) {
                return Optional.empty();
            }
            String guest = asked.email
                    .map(text -> text.toLowerCase(Locale.ROOT))
                    .or(asked::accountId)
                    .or(asked::user)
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

    /** An end user lists its own reservations, or those that its account has paid. */
    static Read<Plan<Hotels>> of(Asked asked, Request request) {
        if (asked.email.isEmpty() && asked.accountId.isEmpty()) {
            return Senders.user(request, asked.user).then(user -> Read.good(ofUser(asked, user)));
        }
        Optional<String> user = request.principal().user();
        ListGuestReservations list = new ListGuestReservations(asked);
        if (user.isEmpty()) {
            return Read.good(list);
        }
        // The wallet knows whether the account of that name is the user's.
        return user.equals(asked.accountId)
                ? Read.good(partitions -> request.routes()
                        .<Hotels>find(
                                Principal.unrestricted(Principal.Kind.TOKEN, asked.tenant),
                                "GET /v1/accounts/{}",
                                user.get(),
                                Optional.empty())
                        .then(own -> own.isPresent()
                                ? list.begin(partitions)
                                : Plan.done(Answer.done(new GuestReservations(List.of(), Optional.empty())))))
                : Senders.forbidden(asked.email.isPresent() ? "email" : "account_id");
    }

    /** The newest reservations of a user in one partition. */
    static Step<Hotels, List<Booking>> newestOf(int tenant, String user, Route route) {
        return new ListGuestReservations(new Asked(
                        tenant,
                        Optional.empty(),
                        Optional.empty(),
                        100,
                        Optional.empty(),
                        Optional.of(user),
                        Optional.empty()))
                .search(route)
                .map(found -> found.stream().map(Entry::booking).toList());
    }

    private static Plan<Hotels> ofUser(Asked asked, String user) {
        if (user.isEmpty()) {
            return new ListGuestReservations(asked);
        }
        Asked own = new Asked(
                asked.tenant, asked.email, asked.accountId, asked.limit, asked.cursor, Optional.of(user), asked.status);
        return new ListGuestReservations(own);
    }

    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        if (Stream.of(asked.email, asked.accountId, asked.user)
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            return Plan.refuse(
                    new Malformed(FieldType.INVALID_FIELD, "email", "send one of email, account_id and user"));
        }
        return page(partitions, asked.cursor, new ArrayList<>(), 1);
    }

    private Step<Hotels, List<Entry>> search(Route route) {
        return Plan.read(route, new Search(asked))
                .then(found -> found.isPresent() ? Plan.done(found.get()) : search(route));
    }

    /** Adds the matches among the next reservations to {@code found}, until the page is full or has cost too much. */
    private Step<Hotels, Answer> page(int partitions, Optional<String> cursor, List<Entry> found, int round) {
        int count = asked.status.isPresent() ? ROUND_RESERVATIONS : asked.limit;
        Asked part = new Asked(asked.tenant, asked.email, asked.accountId, count, cursor, asked.user, Optional.empty());
        return Plan.each(routes(partitions), new ListGuestReservations(part)::search)
                .then(parts -> {
                    List<Entry> all = parts.stream()
                            .flatMap(List::stream)
                            .sorted(Comparator.comparing(Entry::place, NEWEST_FIRST))
                            .toList();
                    all.stream()
                            .limit(count)
                            .filter(one -> asked.status
                                    .map(one.booking.status()::equals)
                                    .orElse(true))
                            .forEach(found::add);
                    Optional<String> next = Pages.next(found, asked.limit, Entry::cursor)
                            .or(() -> Pages.next(all, count, Entry::cursor));
                    if (next.isPresent() && found.size() < asked.limit && round < ROUNDS_MAX) {
                        return page(partitions, next, found, round + 1);
                    }
                    return Plan.done(Answer.done(new GuestReservations(
                            found.stream()
                                    .limit(asked.limit)
                                    .map(Entry::booking)
                                    .toList(),
                            next)));
                });
    }

    static List<Route> routes(int partitions) {
        return Stream.iterate(0, index -> index + 1)
                .limit(partitions)
                .map(Route::at)
                .toList();
    }
}
