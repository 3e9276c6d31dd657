package io.windlass.features.payment.modes;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.TenantBooks;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutStanding;
import io.windlass.features.payment.state.Position;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves money into the accounts of its provider after the plain accounts have changed hands, and
 * gives the rows of format 2 their provider. Used by events, except for {@link #next}.
 */
public record Sorting(Payments state, Moment moment) {
    private static final int EXAMINED_MAX = 500;

    /** Bounds the size of a step's event, and the transfers that it orders. */
    private static final int WEIGHT_MAX = 6_000;

    private static final int ORDER_WEIGHT = 24;

    /** An archived payment comes back in the frame of its step. */
    private static final int ARCHIVED_WEIGHT = WEIGHT_MAX / 64;

    /** The rows that one step moves, and the place where the next one begins. */
    public record Step(
            List<String> paymentIds, List<String> payoutIds, List<ProviderTotal.Id> totals, TenantBooks.Cursor next) {}

    /** The next step of unsorted books. Reads committed rows. */
    public static Step next(Payments committed, TenantBooks books) {
        int tenant = books.tenant();
        List<String> paymentIds = new ArrayList<>();
        long first = books.cursor().next();
        if (books.cursor().stage() == TenantBooks.Stage.PAYMENTS) {
            long last = Stream.of(Payment.Status.values())
                    .mapToLong(status ->
                            committed.paymentsByStatus.end(Payments.statusGroup(tenant, status), first, EXAMINED_MAX))
                    .min()
                    .orElseThrow();
            boolean isWhole = misplaced(committed, tenant, first, last, paymentIds);
            if (!isWhole || last != Long.MAX_VALUE) {
                return new Step(
                        paymentIds,
                        List.of(),
                        List.of(),
                        new TenantBooks.Cursor(TenantBooks.Stage.PAYMENTS, isWhole ? last + 1 : first));
            }
            return payouts(committed, tenant, 0, paymentIds);
        }
        return payouts(committed, tenant, first, paymentIds);
    }

    /** Adds the misplaced payments of a span of time; false if they are too many for one step. */
    private static boolean misplaced(Payments committed, int tenant, long first, long last, List<String> ids) {
        int weight = 0;
        for (Payment.Status status : Payment.Status.values()) {
            long group = Payments.statusGroup(tenant, status);
            for (Payment payment : committed.paymentsByStatus.between(group, first, last, Integer.MAX_VALUE)) {
                if (isMisplaced(committed, payment)) {
                    if (weight > WEIGHT_MAX) {
                        return false;
                    }
                    weight += payment.id().paymentId().length()
                            + ORDER_WEIGHT * payment.orders().size();
                    weight += committed.payments.isInMemory(payment.id()) ? 0 : ARCHIVED_WEIGHT;
                    ids.add(payment.id().paymentId());
                }
            }
        }
        return true;
    }

    private static boolean isMisplaced(Payments state, Payment payment) {
        Accounts now = state.books.standing(payment).accounts();
        return !now.equals(state.books.accounts(now.tenant(), now.psp())) || isOldSession(state, payment);
    }

    private static boolean isOldSession(Payments state, Payment payment) {
        return Psp.ofSecret(payment.checkout().secret()).isEmpty()
                && state.sessions
                        .find(payment.id())
                        .filter(session ->
                                !state.books.payments.contains(payment.id()) || state.stripe.lacksIntent(session))
                        .isPresent();
    }

    private static Step payouts(Payments committed, int tenant, long first, List<String> paymentIds) {
        int count = EXAMINED_MAX / 5;
        List<Payout> found = committed.payoutsByTenant.between(tenant, first, Long.MAX_VALUE, count + 1);
        List<String> payoutIds = found.stream()
                .limit(count)
                .map(payout -> payout.id().payoutId())
                .toList();
        if (found.size() > count) {
            return new Step(
                    paymentIds,
                    payoutIds,
                    List.of(),
                    new TenantBooks.Cursor(
                            TenantBooks.Stage.PAYOUTS, found.get(count).sequence()));
        }
        List<ProviderTotal.Id> totals =
                committed.books.totalsByTenant.between(tenant, tenant, Integer.MAX_VALUE).stream()
                        .map(ProviderTotal::id)
                        .toList();
        return new Step(paymentIds, payoutIds, totals, TenantBooks.Cursor.LAST);
    }

    /** Takes a step. It may come twice: rows that are in place stay. */
    public void take(int tenant, Step step) {
        TenantBooks books = state.books.tenants.get(tenant);
        boolean hasOldSessions = books.hasOldSessions();
        for (String id : step.paymentIds) {
            Payment payment = state.payment(new Payment.Id(tenant, id));
            hasOldSessions |= isOldSession(state, payment);
            move(payment);
        }
        for (String id : step.payoutIds) {
            Payout payout = state.payouts.get(new Payout.Id(tenant, id));
            move(payout, psp(payout, hasOldSessions));
        }
        step.totals.forEach(id -> move(state.books.totals.get(id)));
        state.books.tenants.put(new TenantBooks(tenant, books.main(), step.next, hasOldSessions));
    }

    private void move(Payment payment) {
        PaymentStanding standing = state.books.standing(payment);
        Accounts from = standing.accounts();
        Accounts to = state.books.accounts(from.tenant(), from.psp());
        if (isOldSession(state, payment)) {
            state.stripe.adopt(payment, from.psp(), moment);
        }
        state.books.payments.put(standing.in(to));
        if (!payment.isBooked() || from.equals(to)) {
            return;
        }
        for (Order order : payment.orders()) {
            state.older.count(from, order.sellerId(), -order.pending(), -order.payable(), moment);
            state.older.count(to, order.sellerId(), order.pending(), order.payable(), moment);
        }
        state.ledger.move(Position.of(payment, standing), to, Purpose.of(Ledger.MOVED, payment), moment);
    }

    /**
     * The provider of a payout. Format 2 did not store it. Where a seller had money of both, a
     * payout counts as one of the main provider unless that money cannot have covered it.
     */
    private Psp psp(Payout payout, boolean hasOldSessions) {
        Psp assumed = state.books.standing(payout.id()).accounts().psp();
        if (state.books.payouts.contains(payout.id()) || state.transfers.contains(payout.id())) {
            return assumed;
        }
        if (!hasOldSessions) {
            return Psp.SANDBOX;
        }
        Seller seller = state.seller(payout);
        return Stream.of(Psp.SANDBOX, Psp.STRIPE_TEST, Psp.STRIPE_LIVE)
                .filter(psp -> seller.older().payable() < 0
                        && state.books.balance(seller.id(), psp).sums().payable() >= payout.amount())
                .findFirst()
                .orElse(state.books.oldStripe(payout.id().tenant()));
    }

    /** Moves a payout into the accounts of {@code psp}. */
    public void move(Payout payout, Psp psp) {
        PayoutStanding standing = state.books.standing(payout.id());
        Accounts from = standing.accounts();
        Accounts to = state.books.accounts(from.tenant(), psp);
        state.books.payouts.put(standing.in(to));
        if (payout.status() == Payout.Status.FAILED || from.name("").equals(to.name(""))) {
            return;
        }
        long paidOut = standing.paidOut(payout);
        state.older.count(from, payout.sellerId(), 0, payout.amount(), moment);
        state.books.countPaidOut(from, payout.sellerId(), -paidOut);
        state.older.count(to, payout.sellerId(), 0, -payout.amount(), moment);
        state.books.countPaidOut(to, payout.sellerId(), paidOut);
        state.ledger.move(
                Position.of(payout, standing, state.seller(payout).money()),
                to,
                Purpose.of(Ledger.MOVED, "payout_id", payout.id().payoutId()),
                moment);
    }

    private void move(ProviderTotal total) {
        Accounts to = state.books.accounts(total.id().tenant(), total.id().psp());
        if (to.isApart() != total.isApart()) {
            state.books.setApart(total, moment);
            if (total.id().account().startsWith(Ledger.PAYABLE)) {
                String sellerId = total.id().account().substring(Ledger.PAYABLE.length());
                state.older.count(total.accounts(), sellerId, 0, -total.balance(), moment);
                state.older.count(to, sellerId, 0, total.balance(), moment);
            }
        }
    }
}
