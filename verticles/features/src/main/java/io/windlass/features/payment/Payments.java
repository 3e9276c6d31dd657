package io.windlass.features.payment;

import io.windlass.features.payment.Payment.Status;
import io.windlass.features.payment.PaymentOutcome.News;
import io.windlass.features.wallet.Denomination;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.ChannelTables;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The payments of one partition. */
final class Payments implements ChannelState {
    /** The upper byte of the message numbers. */
    static final int SYSTEM = 0x07;

    static final ChannelTables CHANNELS = new ChannelTables("payment", SYSTEM, 2);

    static final List<RowType<?>> TABLES =
            Stream.concat(
                            Stream.of(
                                    Seller.ROWS,
                                    Payment.ROWS,
                                    Order.Place.ROWS,
                                    Page.ROWS,
                                    PendingTransfer.ROWS,
                                    Parcel.ROWS,
                                    Refund.ROWS,
                                    Payout.ROWS,
                                    SettlementItem.OURS,
                                    SettlementItem.SANDBOX,
                                    Reconciliations.Kept.ROWS,
                                    Mismatch.ROWS,
                                    Orderer.ROWS,
                                    StripeSession.ROWS,
                                    StripeSession.Refunding.ROWS,
                                    StripeTransfer.ROWS,
                                    StripeTransfer.Destination.ROWS,
                                    RiskRules.ROWS,
                                    RiskReview.ROWS,
                                    Risks.Velocity.ROWS,
                                    Reconciliation.ROWS,
                                    Correction.ROWS,
                                    Reconciliations.LastNight.ROWS),
                            CHANNELS.all().stream())
                    .toList();

    final Records<Seller.Id, Seller> sellers;
    final Records<Payment.Id, Payment> payments;
    final Records<Order.Id, Order.Place> places;
    final Records<String, Page> pages;
    final Records<PendingTransfer.Id, PendingTransfer> postings;
    final Records<PendingTransfer.Id, Parcel> parcels;
    final Records<Refund.Id, Refund> refunds;
    final Records<Payout.Id, Payout> payouts;
    final Records<SettlementItem.Id, SettlementItem> ours;
    final Records<SettlementItem.Id, SettlementItem> sandbox;

    final Records<Payment.Id, Orderer> orderers;
    final Records<Payment.Id, StripeSession> sessions;
    final Records<Refund.Id, StripeSession.Refunding> refunding;
    final Records<Payout.Id, StripeTransfer> transfers;
    final Records<Seller.Id, StripeTransfer.Destination> destinations;
    final SortedRecords<StripeTransfer> transfersByTime;
    final SortedRecords<StripeSession> sessionsByTime;
    final SortedRecords<StripeSession.Refunding> refundingByTime;
    final GroupIndex<Payment> lookUps;
    final GroupIndex<Payment> paymentsByStatus;
    final GroupIndex<Seller> sellersByCurrency;
    final SortedRecords<PendingTransfer> postingsByTime;
    final SortedRecords<Parcel> parcelsByTime;
    final SortedRecords<Payout> payoutsByTime;
    final GroupIndex<SettlementItem> oursByTime;
    final GroupIndex<SettlementItem> sandboxByTime;
    final Reconciliations reconciliations;
    final Risks risks;
    final Ledger ledger;

    private final Channels channels;
    private final PaymentSettings settings;

    /** The payment that a page is for. */
    record Page(String token, Payment.Id payment) {
        static final RecordTable<String, Page> ROWS =
                RecordTable.of("payment-pages", String.class, Page.class);
    }

    Payments(TableSource source, PaymentSettings settings) {
        this.settings = settings;
        this.sellers = Seller.ROWS.in(source);
        this.payments = Payment.ROWS.in(source);
        this.places = Order.Place.ROWS.in(source);
        this.pages = Page.ROWS.in(source);
        this.postings = PendingTransfer.ROWS.in(source);
        this.parcels = Parcel.ROWS.in(source);
        this.refunds = Refund.ROWS.in(source);
        this.payouts = Payout.ROWS.in(source);
        this.ours = SettlementItem.OURS.in(source);
        this.sandbox = SettlementItem.SANDBOX.in(source);
        this.reconciliations = new Reconciliations(source);
        this.risks = new Risks(source);
        this.transfers = StripeTransfer.ROWS.in(source);
        this.destinations = StripeTransfer.Destination.ROWS.in(source);
        this.transfersByTime = transfers.sortedBy(one -> one.retry().nextNanos());
        this.orderers = Orderer.ROWS.in(source);
        this.sessions = StripeSession.ROWS.in(source);
        this.refunding = StripeSession.Refunding.ROWS.in(source);
        this.sessionsByTime = sessions.sortedBy(one -> one.retry().nextNanos());
        this.refundingByTime = refunding.sortedBy(one -> one.retry().nextNanos());
        this.lookUps =
                new GroupIndex<>(
                        payments,
                        one -> one.retry().isOver() ? GroupIndex.NONE : 0,
                        one -> one.retry().nextNanos());
        this.paymentsByStatus =
                new GroupIndex<>(
                        payments,
                        one -> statusGroup(one.id().tenant(), one.status()),
                        Payment::createdAtNanos);
        this.sellersByCurrency =
                new GroupIndex<>(sellers, one -> one.id().tenant(), one -> one.money().currency());
        this.postingsByTime = postings.sortedBy(one -> one.retry().nextNanos());
        this.parcelsByTime = parcels.sortedBy(one -> one.retry().nextNanos());
        this.payoutsByTime = payouts.sortedBy(Payout::dueNanos);
        this.oursByTime = new GroupIndex<>(ours, SettlementItem::tenant, SettlementItem::timeNanos);
        this.sandboxByTime =
                new GroupIndex<>(sandbox, SettlementItem::tenant, SettlementItem::timeNanos);
        this.channels = CHANNELS.in(source);
        this.ledger = new Ledger(postings, channels);
    }

    @Override
    public Channels channels() {
        return channels;
    }

    Seller seller(Payment payment, Order order) {
        return sellers.find(new Seller.Id(payment.id().tenant(), order.sellerId())).orElseThrow();
    }

    Seller seller(Payout payout) {
        return sellers.find(new Seller.Id(payout.id().tenant(), payout.sellerId())).orElseThrow();
    }

    /** The currencies of a tenant's sellers. Committed rows only. */
    List<Denomination> currencies(int tenant) {
        return sellersByCurrency.distinct().stream()
                .filter(one -> one.id().tenant() == tenant)
                .map(Seller::money)
                .toList();
    }

    /** Ends a payout. The amount of a failed one becomes payable again. */
    void end(Payout.Id id, Payout.Status status, Moment moment) {
        Payout payout = payouts.find(id).orElseThrow();
        Seller seller = seller(payout);
        payouts.put(payout.unscheduled(status));
        if (status == Payout.Status.PAID) {
            sellers.put(seller.plus(0, 0, payout.amount()));
            announce(id.tenant(), id.payoutId(), "payout.paid", moment);
            return;
        }
        sellers.put(seller.plus(0, payout.amount(), 0));
        ledger.entry(id.tenant(), seller.money(), moment)
                .move(
                        Ledger.BANK + seller.money().code(),
                        Ledger.PAYABLE + payout.sellerId(),
                        payout.amount());
        announce(id.tenant(), id.payoutId(), "payout.failed", moment);
    }

    /** Fails a payment if it is still open. */
    void fail(Payment payment, String why, Moment moment) {
        if (payment.isOpen()) {
            risks.endReview(payment.id());
            payments.put(
                    payment.with(Status.FAILED, moment.timeNanos(), why, payment.retry().done()));
            announce(payment.id().tenant(), payment.id().paymentId(), "payment.failed", moment);
            tell(payment.id(), News.ENDED, moment);
        }
    }

    /** Cancels an open payment. Look-ups go on, since the buyer may have paid. */
    void cancel(Payment payment, Moment moment) {
        Retry retry = payment.isAwaited() ? payment.retry() : payment.retry().done();
        payments.put(payment.with(Status.CANCELLED, moment.timeNanos(), "cancelled", retry));
        if (!risks.endReview(payment.id())) {
            askStripe(payment.id(), StripeSession.Step.EXPIRE, moment);
        }
        announce(payment.id().tenant(), payment.id().paymentId(), "payment.cancelled", moment);
    }

    /** Sends an outcome to the feature that ordered the payment, if any. */
    void tell(Payment.Id id, News news, Moment moment) {
        orderers.find(id).ifPresent(one -> one.tell(channels, moment, news));
    }

    /** Schedules a request about the payment's Stripe session, if it has one. */
    void askStripe(Payment.Id id, StripeSession.Step step, Moment moment) {
        Optional<StripeSession> found = sessions.find(id);
        if (found.isPresent()) {
            StripeSession session = found.get();
            long now = moment.timeNanos();
            sessions.put(
                    session.with(
                            session.sessionId().isEmpty() ? StripeSession.Step.CREATE : step,
                            new Retry(session.retry().attempts() + 1, now, now)));
        }
    }

    /** Queues a webhook. An event calls this at most once. */
    void announce(int tenant, String subject, String event, Moment moment) {
        parcels.put(
                new Parcel(
                        new PendingTransfer.Id(moment.sequence(), 0),
                        false,
                        tenant,
                        subject,
                        event,
                        Retry.now(moment.timeNanos())));
    }

    /** The data of the checkout page. */
    CheckoutView view(Payment payment, Moment moment) {
        String url = sessions.find(payment.id()).map(StripeSession::url).orElse("");
        return new CheckoutView(
                payment,
                shown(payment, moment.position()),
                url,
                risks.reviews.contains(payment.id()));
    }

    /** A payment as clients see it. */
    Payment.Shown shown(Payment payment, String position) {
        return PaymentView.of(
                payment,
                settings.page(payment.checkout().token(), sessions.contains(payment.id())),
                position);
    }

    /** The group of {@link #paymentsByStatus}. */
    static long statusGroup(int tenant, Payment.Status status) {
        return (long) tenant << Byte.SIZE | status.code();
    }
}
