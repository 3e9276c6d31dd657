package io.windlass.features.payment.api;

import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A reservation on the list of stuck money. The hotels' own list has the whole stay. */
public record StuckStay(
        @Property(value = "The reservation.", example = "h1:1k9x")
        String reservationId,

        @Property(value = "The stuck money: refund, commission or payment.", example = "refund")
        String overdue,

        @Property(value = "Its balance; negative if the guest is owed money.", example = "-10.00", omitted = true)
        Optional<String> balance,

        @Property(value = "The currency.", example = "USD") String currency,

        @Property(value = "Its start, if that is known.", example = "2027-01-01T09:00:00Z", omitted = true)
        Optional<String> dueSince) {

    /** A page of the hotels' list, and its last id if further pages follow. */
    record Page(
            Optional<List<StuckStay>> stays,
            Optional<String> end,
            @Since(6) List<HotelDebt> hotels) {
        static final Page UNREAD = new Page(Optional.empty(), Optional.empty(), List.of());

        /** A hotel is the seller with the id of its account. */
        Stream<SellerBalances.SellerDebt> overdrawn(int tenant, Optional<String> last) {
            return hotels.stream()
                    .filter(one -> last.isEmpty() || one.hotelId.compareTo(last.get()) <= 0)
                    .map(one -> new SellerBalances.SellerDebt(
                            new Seller.Id(tenant, one.accountId),
                            one.amount,
                            one.currency,
                            Optional.empty(),
                            Optional.of(one.accountId)));
        }

        Optional<List<StuckStay>> upTo(Optional<String> last) {
            return stays.map(all -> all.stream()
                    .filter(one -> last.isEmpty() || one.reservationId.compareTo(last.get()) <= 0)
                    .toList());
        }
    }

    /** A hotel whose account is negative. */
    record HotelDebt(String hotelId, String accountId, String amount, String currency) {
        static HotelDebt of(Map<?, ?> members) {
            return new HotelDebt(
                    text(members, "hotel_id").orElseThrow(),
                    text(members, "account_id").orElseThrow(),
                    text(members, "amount").orElseThrow(),
                    text(members, "currency").orElseThrow());
        }
    }

    /** Reads with the rights of the caller. */
    static Plan.Step<Payments, Page> page(Request request, int limit, Optional<String> cursor) {
        return request.routes()
                .<Payments>call(request.principal(), "GET /v1/reservations/stuck?limit=" + limit, "", cursor)
                .map(StuckStay::page)
                .recover(why -> Plan.done(Page.UNREAD));
    }

    private static Page page(UserRoutes.Body body) {
        List<?> all = (List<?>) body.members().getOrDefault("reservations", List.of());
        return new Page(
                Optional.of(all.stream().map(one -> of((Map<?, ?>) one)).toList()),
                body.next(),
                ((List<?>) body.members().getOrDefault("accounts", List.of()))
                        .stream().map(one -> HotelDebt.of((Map<?, ?>) one)).toList());
    }

    private static StuckStay of(Map<?, ?> stay) {
        return new StuckStay(
                text(stay, "reservation_id").orElseThrow(),
                text(stay, "overdue").orElse("refund"),
                text(stay, "balance"),
                text(stay, "currency").orElseThrow(),
                text(stay, "due_since"));
    }

    private static Optional<String> text(Map<?, ?> members, String name) {
        return Optional.ofNullable((String) members.get(name));
    }
}
