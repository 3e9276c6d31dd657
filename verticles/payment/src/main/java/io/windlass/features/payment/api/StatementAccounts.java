package io.windlass.features.payment.api;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.queries.ListWalk;
import io.windlass.features.payment.sellers.SellerStatement;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A request for a seller's statement: its orders, and the lines of its accounts in the wallet. */
record StatementAccounts(
        SellerStatement orders,

        @Property(value = "The next_cursor of adjustments.", example = "AQ", pattern = CURSOR, max = 1_024)
        Optional<String> adjustmentsCursor,

        @Property(value = "The next_cursor of hotel_account.", example = "AQ", pattern = CURSOR, max = 1_024)
        Optional<String> hotelAccountCursor) {
    static final Endpoint<Payments> ENDPOINT = RecordEndpoint.get(
                    725,
                    "/v1/sellers/{seller_id}/statement",
                    Endpoint.Scope.READ,
                    "Lists the orders and adjustments that make up a seller's balance")
            .reads(StatementAccounts.class, FullStatement.class, StatementAccounts::plan);

    static final String CURSOR = "^[A-Za-z0-9_-]+$";
    private static final String HOTEL = "hotel:";

    /** The pages of an account's statement that one request reads. Most of its rows are postings, and are left out. */
    private static final int PAGES_MAX = 5;

    /** The ids of postings. */
    private static final Pattern POSTING = Pattern.compile(Ledger.PREFIX + "[0-9]+-[0-9]+-[0-9]+[+]*");

    /** A page of a statement. The accounts come with its first page, or with their own cursor. */
    record FullStatement(
            SellerStatement.OrderLines orders,

            @Property(
                    value = "The transfers and open holds that clients have made on its payable account.",
                    omitted = true)
            Optional<AccountLines> adjustments,

            @Property(value = "The money of a hotel that accounts have paid, which no payout includes.", omitted = true)
            Optional<AccountLines> hotelAccount)
            implements RecordDocument {}

    /** A page of the lines of an account. */
    record AccountLines(
            @Property(value = "The account.", example = "payments:payable:s1")
            String accountId,

            @Property("The lines, newest first.") List<AccountLine> lines,
            @Pages.Next Optional<String> nextCursor) {}

    /** A transfer or an open hold. */
    record AccountLine(
            @Property(value = "Its id.", example = "t-1") String transactionId,

            @Property(value = "transfer, capture, reversal or hold.", example = "transfer")
            String kind,

            @Property(value = "The change of the available balance.", example = "-15.00")
            String amount,

            @Property(value = "The other account.", example = "payments:fees:USD")
            Optional<String> counterparty,

            @Property(value = "Its description.", example = "a fine", max = 200)
            String description,

            @Property(value = "Its time.", example = "2027-01-01T09:00:00.000000000Z")
            String time) {
        static AccountLine ofRow(Map<?, ?> row) {
            return new AccountLine(
                    (String) row.get("transaction_id"),
                    (String) row.get("kind"),
                    ("debit".equals(row.get("direction")) ? "-" : "") + row.get("amount"),
                    text(row, "counterparty"),
                    text(row, "description").orElse(""),
                    (String) row.get("time"));
        }

        static AccountLine ofHold(Map<?, ?> hold) {
            return new AccountLine(
                    (String) hold.get("hold_id"),
                    "hold",
                    "-" + hold.get("remaining"),
                    text(hold, "to_account"),
                    text(hold, "description").orElse(""),
                    (String) hold.get("time"));
        }

        private static Optional<String> text(Map<?, ?> members, String name) {
            return Optional.ofNullable((String) members.get(name));
        }
    }

    private Plan<Payments> plan(Request request) {
        String sellerId = orders.seller().sellerId();
        boolean isFirst = orders.cursor().isEmpty() && adjustmentsCursor.isEmpty() && hotelAccountCursor.isEmpty();
        boolean showsHotel = sellerId.startsWith(HOTEL) && (isFirst || hotelAccountCursor.isPresent());
        return partitions -> (showsHotel
                        ? lines(request, new ShownAccount(sellerId, false, 0), hotelAccountCursor)
                        : Plan.<Payments, Optional<AccountLines>>done(Optional.empty()))
                .then(hotel -> orderLines(partitions, hotel.isPresent())
                        .then(page -> adjustments(request, isFirst)
                                .map(adjustments -> Answer.done(new FullStatement(page, adjustments, hotel)))));
    }

    /** A hotel that has taken no card yet may not be a seller. */
    private Step<Payments, SellerStatement.OrderLines> orderLines(int partitions, boolean isHotel) {
        return new ListWalk<>(orders)
                .begin(partitions)
                .map(page -> (SellerStatement.OrderLines) ((Answer.Accepted) page).document())
                .recover(why -> isHotel && isMissing(why)
                        ? Plan.done(new SellerStatement.OrderLines(List.of(), Optional.empty()))
                        : Plan.refuse(why));
    }

    private Step<Payments, Optional<AccountLines>> adjustments(Request request, boolean isFirst) {
        return !isFirst && adjustmentsCursor.isEmpty()
                ? Plan.done(Optional.empty())
                : Plan.read(Home.route(orders.tenant()), new FindPayable(orders.seller()))
                        .then(account -> lines(request, account, adjustmentsCursor));
    }

    /** Empty if the account is missing. The right to read a seller includes its accounts. */
    private Step<Payments, Optional<AccountLines>> lines(
            Request request, ShownAccount account, Optional<String> cursor) {
        List<AccountLine> lines = new ArrayList<>();
        Step<Payments, Boolean> holds = cursor.isPresent()
                ? Plan.done(true)
                : call(request, "GET /v1/holds?limit=1000&account_id={}", account.id, cursor)
                        .map(page -> lines.addAll(
                                items(page, "holds").map(AccountLine::ofHold).toList()));
        return holds.then(any -> read(request, account, cursor, lines, 1))
                .map(next -> Optional.of(new AccountLines(account.id, List.copyOf(lines), next)))
                .recover(why -> isMissing(why) ? Plan.done(Optional.empty()) : Plan.refuse(why));
    }

    /** Adds lines until the page is full, and gives the cursor of the rest. */
    private Step<Payments, Optional<String>> read(
            Request request, ShownAccount account, Optional<String> cursor, List<AccountLine> lines, int page) {
        long first = Math.max(orders.period().firstNanos(), account.sinceNanos == 0 ? 0 : account.sinceNanos + 1);
        long end = orders.period().lastNanos() + 1;
        if (first >= end) {
            return Plan.done(Optional.empty());
        }

        String route = "GET /v1/accounts/{}/statement?order=desc&limit=" + (account.isPayable ? 1_000 : orders.limit())
                + "&from=" + Timestamps.format(first) + (end == Long.MAX_VALUE ? "" : "&to=" + Timestamps.format(end));
        return call(request, route, account.id, cursor).then(body -> {
            items(body, "rows")
                    .filter(row -> row.get("transaction_id") instanceof String id
                            && !"reservation".equals(row.get("kind"))
                            && !(account.isPayable
                                    && "transfer".equals(row.get("kind"))
                                    && POSTING.matcher(id).matches()
                                    && !Ledger.REST_MOVED.equals(row.get("description"))))
                    .map(AccountLine::ofRow)
                    .forEach(lines::add);
            return body.next().isPresent() && lines.size() < orders.limit() && page < PAGES_MAX
                    ? read(request, account, body.next(), lines, page + 1)
                    : Plan.done(body.next());
        });
    }

    private static Step<Payments, UserRoutes.Body> call(
            Request request, String route, String account, Optional<String> cursor) {
        return request.routes()
                .call(Principal.unrestricted(Principal.Kind.NODE, request.tenant()), route, account, cursor);
    }

    private static Stream<Map<?, ?>> items(UserRoutes.Body page, String name) {
        return ((List<?>) page.members().getOrDefault(name, List.of())).stream().map(item -> (Map<?, ?>) item);
    }

    private static boolean isMissing(Answer why) {
        return why instanceof Rejected no && no.rejection().status() == 404;
    }

    /** An account of the statement. Its lines up to {@code sinceNanos} are those of another provider. */
    private record ShownAccount(String id, boolean isPayable, long sinceNanos) {}

    private record FindPayable(Seller.Id id) implements RowLookup<Payments, ShownAccount> {
        @Override
        public ShownAccount read(Payments committed, Moment now) {
            Accounts set = committed.books.accounts(id.tenant(), committed.shownPsp(id.tenant()));
            String account = Ledger.PREFIX
                    + committed
                            .sellers
                            .find(id)
                            .map(seller -> committed.accounts.payableName(seller, set))
                            .orElse(set.name(Ledger.PAYABLE + id.sellerId()));
            return new ShownAccount(account, true, committed.ledger.receivers.sinceNanos(id.tenant(), account));
        }
    }
}
