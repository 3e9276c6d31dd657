package io.windlass.features.payment.refunds;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.claims.ClaimPostings;
import io.windlass.features.payment.claims.DebtEndings;
import io.windlass.features.payment.provider.StripeRequest;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import io.windlass.features.payment.state.SandboxCharge;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Follows refunds from their request to the provider's last word. Used by events only. */
public class Refunds {
    /** Stripe's reason for a refund that the merchant has cancelled. */
    private static final String CANCELLED = "merchant_request";

    protected final Payments state;
    protected final Moment moment;

    private Refunds(Payments state, Moment moment) {
        this.state = state;
        this.moment = moment;
    }

    protected Refunds(Refunds today) {
        this(today.state, today.moment);
    }

    /** The rules in force. */
    public static Refunds of(Payments state, Moment moment) {
        return state.rulebook().inForce(Refunds.class, new Refunds(state, moment));
    }

    /** Records a refund that is booked, and requests it from the provider. */
    public void request(Refund refund, RefundStanding.Origin origin) {
        SettlementItem settled = record(refund);
        boolean isStripe = state.sessions.contains(refund.payment());
        if (isStripe) {
            askStripe(refund);
        }
        state.books.refunds.put(RefundStanding.of(refund.id(), origin, RefundStanding.Status.PENDING));
        if (!isStripe) {
            requestAtSandbox(refund, settled);
        }
        if (state.refunding.contains(refund.id())) {
            tell(refund, PaymentOutcome.News.REFUND_PENDING);
        }
    }

    /** Schedules a request about a refund. */
    public void askStripe(Refund refund) {
        state.refunding.put(new StripeSession.Refunding(refund.id(), Retry.now(moment.timeNanos()), ""));
    }

    private void requestAtSandbox(Refund refund, SettlementItem settled) {
        SandboxCharge.Refunding way = state.sandboxCharge(refund.payment()).refunding();
        if (way == SandboxCharge.Refunding.FAILS) {
            fail(refund, "refused by the sandbox", 0);
            return;
        }
        state.sandbox.put(settled);
        if (way == SandboxCharge.Refunding.SUCCEEDS) {
            succeed(refund);
        } else {
            long now = moment.timeNanos();
            state.refunding.put(
                    new StripeSession.Refunding(refund.id(), new Retry(1, now, now + way.waitNanos()), way.result()));
        }
    }

    /** The entry of a refund to an account has no amount, since the provider never sees it. */
    protected SettlementItem record(Refund refund) {
        state.refunds.put(refund);
        SettlementItem settled = SettlementItem.of(
                refund.id().tenant(),
                SettlementItem.Kind.REFUND,
                refund.id().refundId(),
                state.payment(refund.payment()).money(),
                refund.toAccount().isPresent() ? 0 : refund.amount(),
                moment.timeNanos());
        state.ours.put(settled);
        return settled;
    }

    /**
     * The refund that a report is about. A second refund at the provider under one of our ids is
     * not ours, and neither is one that the provider had refused.
     */
    public static Optional<Refund> find(Payments state, Payment.Id payment, ProviderReport report) {
        Optional<Refund> ours = state.refunds
                .find(new Refund.Id(payment.tenant(), report.refundId()))
                .filter(refund -> refund.payment().equals(payment))
                .filter(refund -> isAbout(state.books.standing(refund), report.providerId()));
        Refund.Id id = new Refund.Id(payment.tenant(), report.providerId());
        while (ours.isEmpty() && state.refunds.contains(id)) {
            ours = state.refunds
                    .find(id)
                    .filter(refund -> refund.payment().equals(payment))
                    .filter(refund -> state.books.standing(refund).providerId().equals(report.providerId()));
            id = id.next();
        }
        return ours;
    }

    private static boolean isAbout(RefundStanding standing, String providerId) {
        return standing.providerId().isEmpty()
                ? standing.status() != RefundStanding.Status.FAILED
                : standing.providerId().equals(providerId);
    }

    /** Whether a report about a refund would change anything. */
    public static boolean isNews(Payments state, Payment.Id payment, ProviderReport report) {
        Optional<RefundStanding> known = find(state, payment, report).map(state.books::standing);
        if (report.providerId().isEmpty()) {
            return known.filter(one -> one.status() == RefundStanding.Status.PENDING)
                            .isPresent()
                    && report.refundStatus() != RefundStanding.Status.PENDING;
        }
        return known.map(one -> one.providerId().isEmpty() || one.status().compareTo(report.refundStatus()) < 0)
                .orElse(report.amount() > 0);
    }

    /** Takes a report that {@link #isNews}. */
    public void take(Payment payment, ProviderReport report) {
        Refund refund = find(state, payment.id(), report).orElseGet(() -> adopt(payment, report, report.providerId()));
        RefundStanding before = state.books.standing(refund);
        boolean isOfFormat2 = !state.books.refunds.contains(refund.id());
        state.books.refunds.put(before.knownAs(report.providerId()));
        if (report.refundStatus() == RefundStanding.Status.FAILED) {
            if (before.status() != RefundStanding.Status.FAILED) {
                fail(refund, report.reason(), report.providerId().isEmpty() ? 0 : moment.timeNanos());
            }
        } else if (before.status() == RefundStanding.Status.PENDING
                && report.refundStatus() == RefundStanding.Status.SUCCEEDED) {
            succeed(refund, !isOfFormat2);
        } else if (before.status() == RefundStanding.Status.PENDING) {
            long now = moment.timeNanos();
            Retry last = state.refunding
                    .find(refund.id())
                    .map(StripeSession.Refunding::retry)
                    .orElse(Retry.now(now));
            state.refunding.put(
                    new StripeSession.Refunding(refund.id(), StripeRequest.patiently(last, now), StripeAnswer.PENDING));
        }
    }

    /** Books a refund that was made at the provider. */
    private Refund adopt(Payment payment, ProviderReport report, String id) {
        Refund refund = revocable(new Refund(freeId(payment, id), payment.id().paymentId(), "", report.amount()));
        new Adjustments(state, moment).release(record(refund));
        claim(refund, report);
        return refund;
    }

    /** Takes a refund that was made at the provider from its payment. */
    protected void claim(Refund refund, ProviderReport report) {
        state.books.refunds.put(
                RefundStanding.of(refund.id(), RefundStanding.Origin.PROVIDER, RefundStanding.Status.PENDING));
        ClaimPostings.of(state, refund.payment(), moment)
                .add(new Claims(refund.amount(), 0, 0, 0), refund.purpose("refund at the provider"));
    }

    /** Whether a report has a refund id of ours that the books lack, as they do after a restore. */
    public static boolean isLost(Payments state, Payment.Id payment, ProviderReport report) {
        return !report.refundId().isEmpty()
                && report.amount() > 0
                && find(state, payment, report)
                        .map(ours -> hasTakenItsId(state, ours, report))
                        .orElseGet(() -> !state.refunds.contains(new Refund.Id(payment.tenant(), report.refundId())));
    }

    /** Whether a refund of another amount has got the id of a lost one, before the node read that back. */
    private static boolean hasTakenItsId(Payments state, Refund ours, ProviderReport lost) {
        return state.serials.gap().isPresent()
                && ours.amount() != lost.amount()
                && state.refunding.contains(ours.id())
                && state.books.standing(ours).providerId().isEmpty();
    }

    /**
     * Books a refund that {@link #isLost} under its own id, so that a repeated request finds it. A refund that has
     * taken this id fails, and the buyer is owed what the lost one does not cover.
     */
    public void recover(Payment payment, ProviderReport report, String orderId) {
        Optional<Refund> usurper = find(state, payment.id(), report);
        usurper.ifPresent(one -> fail(one, "Stripe has another refund with this id", 0));
        Refund lost = recover(
                state.payment(payment.id()),
                report,
                orderId,
                usurper.isEmpty() ? report.refundId() : report.providerId());
        usurper.ifPresent(
                any -> state.books.refunds.put(state.books.standing(lost).knownAs(report.providerId())));
    }

    private Refund recover(Payment payment, ProviderReport report, String orderId, String id) {
        Optional<Order> order =
                payment.orders().size() == 1 ? payment.orders().stream().findFirst() : payment.order(orderId);
        if (order.filter(one -> one.left()
                                + state.books
                                        .standing(payment)
                                        .owed(payment.orders().indexOf(one))
                        >= report.amount())
                .isEmpty()) {
            return adopt(payment, report, id);
        }
        Refund lost = new Refund(
                freeId(payment, id), payment.id().paymentId(), order.get().orderId(), report.amount());
        Refund refund = mayBePromised(lost) ? lost : revocable(lost);
        beginPromised(refund);
        new Adjustments(state, moment).release(record(refund));
        // A later claim that was booked first may now take all that is left.
        ClaimPostings.of(state, payment.id(), moment).add(Claims.NONE, refund.purpose("refund"));
        return refund;
    }

    /** Ends a pending refund that the provider has confirmed. */
    public void succeed(Refund refund) {
        succeed(refund, state.books.refunds.contains(refund.id()));
    }

    /** Format 2 announces a refund when it is requested, so its success is no news. */
    private void succeed(Refund refund, boolean isNews) {
        state.refunding.removeIfPresent(refund.id());
        state.books
                .refunds
                .find(refund.id())
                .ifPresent(one -> state.books.refunds.put(one.with(RefundStanding.Status.SUCCEEDED)));
        if (isNews) {
            state.announce(refund.id().tenant(), refund.id().refundId(), WebhookEvents.REFUND_SUCCEEDED, moment);
            tell(refund, PaymentOutcome.News.REFUND_SUCCEEDED);
        }
    }

    /**
     * Fails a refund, whose amount the buyer is then owed.
     *
     * @param atNanos see {@code RefundStanding.failedAtNanos}
     */
    public void fail(Refund refund, String reason, long atNanos) {
        RefundStanding before = state.books.standing(refund);
        state.refunding.removeIfPresent(refund.id());
        state.books.refunds.put(new RefundStanding(
                refund.id(), before.origin(), RefundStanding.Status.FAILED, before.providerId(), reason, atNanos));
        ClaimPostings postings = ClaimPostings.of(state, refund.payment(), moment);
        Purpose purpose = refund.purpose("failed refund");
        refund.toAccount().ifPresent(any -> postings.credit(-refund.amount()));
        if (before.origin() == RefundStanding.Origin.REQUEST) {
            postings.restore(refund, purpose);
        } else {
            owe(refund, purpose);
        }
        followFailure(refund, reason);
        postings.note("refund " + refund.id().refundId() + " failed: " + reason);
        state.announce(refund.id().tenant(), refund.id().refundId(), WebhookEvents.REFUND_FAILED, moment);
        tell(refund, PaymentOutcome.News.REFUND_FAILED);
    }

    /** Sets the revocable part of a new refund: the part that pays no debt. */
    protected Refund revocable(Refund refund) {
        Payment payment = state.payment(refund.payment());
        PaymentStanding standing = state.books.standing(payment);
        int order = payment.orderIds().indexOf(refund.orderId());
        long owed = order < 0 ? standing.debts().owed() : standing.owed(order);
        return new Refund(
                refund.id(),
                refund.paymentId(),
                refund.orderId(),
                refund.amount(),
                refund.toAccount(),
                Math.max(0, refund.amount() - owed));
    }

    /** Whether another system may have ordered a refund whose row does not tell. */
    private boolean mayBePromised(Refund refund) {
        return !refund.orderId().isEmpty() && state.orderers.contains(refund.payment());
    }

    /** Keeps the reason with the debt, and undoes a refund that the merchant has cancelled. */
    protected void followFailure(Refund refund, String reason) {
        Payment payment = state.payment(refund.payment());
        PaymentStanding standing = state.books.standing(payment);
        state.books.payments.put(standing.inDebt(standing.notes().sinceNanos(), reason));
        if (!reason.equals(CANCELLED) || !payment.isPaid()) {
            if (mayBePromised(refund) && state.ledger.isAtomic()) {
                state.books.payments.put(state.books.standing(payment).plusRevocable(refund.revocable()));
            }
            return;
        }

        // Format 4 stored no revocable part. Without another failure or a refund at the provider, there was no debt.
        long failed = standing.shares().stream()
                .mapToLong(PaymentStanding.Share::failedRefunds)
                .sum();
        boolean isWhole = failed + standing.claims().refunded() == refund.amount() && !mayBePromised(refund);
        long part = isWhole ? refund.amount() : refund.revocable();
        DebtEndings endings = new DebtEndings(state, payment.id(), refund.purpose("cancelled refund"), moment);
        if (refund.orderId().isEmpty()) {
            endings.undoProviderRefund(part);
        } else {
            endings.undoRefund(payment.orderIds().indexOf(refund.orderId()), part);
        }
    }

    /** Makes a failed refund that names no order a debt to the buyer. */
    protected void owe(Refund refund, Purpose purpose) {
        ClaimPostings.of(state, refund.payment(), moment).owe(refund.amount(), purpose);
    }

    /** A late charge belongs to an attempt that its orderer has given up. */
    private void tell(Refund refund, PaymentOutcome.News news) {
        if (state.payment(refund.payment()).isPaid()) {
            state.tellLater(refund.payment(), news, refund.amount(), refund.id().refundId(), moment);
        }
    }

    /** Refunds a part of an order, or of a late charge whose refund has failed. */
    public void begin(Refund refund) {
        request(revocable(refund), withdraw(refund));
    }

    /** The same for a refund that another system has ordered, which stays owed whatever becomes of it. */
    public void beginPromised(Refund refund) {
        request(refund, withdraw(refund));
    }

    /** The same into an account of the wallet. Called by events of format 4 only. */
    public void beginTo(Refund refund, TransferOrder.Party account) {
        Payment payment = state.payment(refund.payment());
        state.books.refunds.put(RefundStanding.of(refund.id(), withdraw(refund), RefundStanding.Status.PENDING));
        record(refund.to(Optional.of(account.accountId())));
        ClaimPostings.of(state, payment.id(), moment).credit(refund.amount());
        state.ledger
                .entry(state.books.standing(payment).accounts(), payment.money(), refund.purpose("refund"), moment)
                .credit(refund, account);
        tell(refund, PaymentOutcome.News.REFUND_PENDING);
    }

    private RefundStanding.Origin withdraw(Refund refund) {
        Payment payment = state.payment(refund.payment());
        ClaimPostings postings = ClaimPostings.of(state, payment.id(), moment);
        if (payment.isPaid()) {
            postings.refund(payment.order(refund.orderId()).orElseThrow(), refund.amount(), refund.purpose("refund"));
            return RefundStanding.Origin.REQUEST;
        }
        postings.owe(-refund.amount(), refund.purpose("refund"));
        return RefundStanding.Origin.LATE_CHARGE;
    }

    /** Returns {@code wanted}, with a suffix if a client has used that refund id. */
    public Refund.Id freeId(Payment payment, String wanted) {
        Refund.Id id = new Refund.Id(payment.id().tenant(), wanted);
        while (state.refunds.contains(id)) {
            id = id.next();
        }
        return id;
    }
}
