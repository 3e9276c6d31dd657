package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Fees;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.ChannelTables;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.archive.ArchiveState;
import io.windlass.kernel.record.archive.ArchiveTables;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.results.ComputingState;
import io.windlass.kernel.results.ReleasedRules;
import io.windlass.kernel.results.Rulebook;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The payments of one partition. */
public final class Payments implements ChannelState, ArchiveState, ComputingState {
    /** The upper byte of the message numbers. */
    public static final int SYSTEM = 0x07;

    public static final ChannelTables CHANNELS = new ChannelTables("payment", SYSTEM, 2);
    public static final ArchiveTables ARCHIVE = new ArchiveTables("payment", SYSTEM);

    public static final List<RowType<?>> TABLES = Stream.<List<? extends RowType<?>>>of(
                    List.of(
                            Seller.ROWS,
                            Payment.ROWS,
                            Order.Place.ROWS,
                            Page.ROWS,
                            PendingTransfer.ROWS,
                            PendingWebhook.ROWS,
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
                    CHANNELS.all(),
                    ARCHIVE.all(),
                    Books.TABLES,
                    Ledger.TABLES,
                    StripeTables.TABLES,
                    ProviderEntries.TABLES,
                    List.of(Reconciliations.Accepted.ROWS),
                    List.of(
                            PaymentDetails.ROWS,
                            Seller.Closed.ROWS,
                            Dispute.ROWS,
                            SandboxCharge.ROWS,
                            Correction.Adjustment.ROWS,
                            FinishedRows.ArchivedBalance.ROWS,
                            Serials.ROWS,
                            DelayedOrder.ROWS,
                            PaymentSums.ROWS))
            .<RowType<?>>flatMap(List::stream)
            .toList();

    public final Records<Seller.Id, Seller> sellers;
    public final NameIndex<Seller> sellersByName;
    public final Records<Seller.Id, Seller.Closed> closedSellers;
    public final Records<Payment.Id, Payment> payments;
    public final Records<Order.Id, Order.Place> places;
    public final Records<String, Page> pages;
    public final Records<PendingTransfer.Id, PendingTransfer> postings;
    public final WebhookOutbox<PendingTransfer.Id, PendingWebhook> webhooks;
    public final Records<Refund.Id, Refund> refunds;
    public final Records<Payout.Id, Payout> payouts;
    public final Records<SettlementItem.Id, SettlementItem> ours;
    public final Records<SettlementItem.Id, SettlementItem> sandbox;

    public final Records<Payment.Id, Orderer> orderers;
    public final Records<Payment.Id, StripeSession> sessions;
    public final Records<Refund.Id, StripeSession.Refunding> refunding;
    public final Records<Payout.Id, StripeTransfer> transfers;
    public final Records<Seller.Id, StripeTransfer.Destination> destinations;
    public final SortedRecords<StripeTransfer> transfersByTime;
    public final SortedRecords<StripeSession.Refunding> refundingByTime;
    public final GroupIndex<Payment> lookUps;
    public final GroupIndex<Payment> paymentsByStatus;
    public final GroupIndex<Seller> sellersByCurrency;
    public final GroupIndex<Seller> sellersByPayout;
    public final SortedRecords<PendingTransfer> postingsByTime;
    public final SortedRecords<Payout> payoutsByTime;
    public final GroupIndex<SettlementItem> oursByTime;
    public final GroupIndex<SettlementItem> sandboxByTime;
    public final Reconciliations reconciliations;
    public final Risks risks;
    public final RecentSums volumes;
    public final Serials serials;
    public final StuckRows stuck;
    public final Ledger ledger;
    public final Books books;
    public final SellerAccounts accounts;
    public final SellerAccounts.OlderSums older;
    public final StripeTables stripe;
    public final ProviderEntries entries;
    public final Records<Payment.Id, PaymentDetails> details;
    public final Records<Dispute.Id, Dispute> disputes;
    public final Records<Payment.Id, SandboxCharge> sandboxCharges;
    public final GroupIndex<Dispute> disputesByTenant;
    public final GroupIndex<Payout> payoutsByTenant;
    public final GroupIndex<SettlementItem> refundsByTime;
    public final SortedRecords<Dispute> disputesByTime;
    public final SortedRecords<SandboxCharge> sandboxChargesByTime;

    private final RecordArchive archive;
    private final Rulebook rulebook;
    private final Channels channels;
    private final PaymentSettings settings;

    /** The payment that a page is for. */
    public record Page(String token, Payment.Id payment) {
        static final RecordTable<String, Page> ROWS = RecordTable.of("payment-pages", String.class, Page.class);
    }

    /** The state; about {@code kept} finished rows of each kind stay in memory. */
    public Payments(
            TableSource tables,
            PaymentSettings settings,
            int kept,
            ReleasedRules<Payments> released,
            Function<Payments, SellerAccounts.OlderSums> olderSums) {
        this.archive = ARCHIVE.in(tables);
        this.rulebook = archive.rulebook(released);
        Rehearsal source = archive.tables();
        this.settings = settings;
        this.sellers = Seller.ROWS.in(source);
        this.sellersByName = Seller.byName(sellers);
        this.closedSellers = Seller.Closed.ROWS.in(source);
        this.payments = Payment.ROWS.in(source);
        this.places = Order.Place.ROWS.in(source);
        this.pages = Page.ROWS.in(source);
        this.postings = PendingTransfer.ROWS.in(source);
        this.webhooks = new WebhookOutbox<>(PendingWebhook.ROWS.in(source));
        this.refunds = Refund.ROWS.in(source);
        this.payouts = Payout.ROWS.in(source);
        this.ours = SettlementItem.OURS.in(source);
        this.sandbox = SettlementItem.SANDBOX.in(source);
        this.reconciliations = new Reconciliations(source);
        this.volumes = new RecentSums(source.rows(PaymentSums.ROWS));
        this.serials = new Serials(source);
        this.risks = new Risks(source, serials);
        this.transfers = StripeTransfer.ROWS.in(source);
        this.destinations = StripeTransfer.Destination.ROWS.in(source);
        this.transfersByTime = transfers.sortedBy(one -> one.retry().nextNanos());
        this.orderers = Orderer.ROWS.in(source);
        this.sessions = StripeSession.ROWS.in(source);
        this.refunding = StripeSession.Refunding.ROWS.in(source);
        this.refundingByTime = refunding.sortedBy(one -> one.retry().nextNanos());
        this.lookUps = new GroupIndex<>(payments, Payments::lookUpGroup, Payment::lookUpNanos);
        this.paymentsByStatus = new GroupIndex<>(payments, Payments::groupOf, Payment::createdAtNanos);
        this.sellersByCurrency = Seller.byCurrency(sellers);
        this.sellersByPayout = PayoutSchedule.index(sellers);
        this.postingsByTime = postings.sortedBy(one -> one.retry().nextNanos());
        this.payoutsByTime = payouts.sortedBy(Payout::dueNanos);
        this.oursByTime = new GroupIndex<>(ours, SettlementItem::tenant, SettlementItem::timeNanos);
        this.sandboxByTime = new GroupIndex<>(sandbox, SettlementItem::tenant, SettlementItem::timeNanos);
        this.channels = CHANNELS.in(source);
        this.books = new Books(source, this);
        this.ledger = new Ledger(source, tables, this);
        this.stripe = new StripeTables(source, this);
        this.entries = new ProviderEntries(source, this);
        this.details = PaymentDetails.ROWS.in(source);
        this.disputes = Dispute.ROWS.in(source);
        this.sandboxCharges = SandboxCharge.ROWS.in(source);
        this.disputesByTenant = new GroupIndex<>(disputes, one -> one.id().tenant(), Dispute::sequence);
        this.payoutsByTenant = new GroupIndex<>(payouts, one -> one.id().tenant(), Payout::sequence);
        this.refundsByTime = new GroupIndex<>(ours, Payments::refundGroup, SettlementItem::timeNanos);
        this.disputesByTime = disputes.sortedBy(one -> one.retry().nextNanos());
        this.sandboxChargesByTime = sandboxCharges.sortedBy(SandboxCharge::dueNanos);
        this.accounts = new SellerAccounts(this);
        this.older = olderSums.apply(this);
        this.stuck = new StuckRows(this);
        new FinishedRows(this).declare(kept);
    }

    @Override
    public RecordArchive archive() {
        return archive;
    }

    @Override
    public Rulebook rulebook() {
        return rulebook;
    }

    @Override
    public List<Event<Payments>> foreignEvents(Moment next) {
        return ledger.journal.events(next);
    }

    /** The arithmetic of fees that is in force. */
    public Fees fees() {
        return rulebook.inForce(Fees.class, new Fees());
    }

    @Override
    public Channels channels() {
        return channels;
    }

    @Override
    public void acknowledged(int to, long number, Moment moment) {
        ledger.acknowledged(to, number, moment);
    }

    /** A payment that exists. */
    public Payment payment(Payment.Id id) {
        return payments.get(id);
    }

    public Seller seller(Seller.Id id) {
        return sellers.get(id);
    }

    public Seller seller(Payment payment, Order order) {
        return seller(new Seller.Id(payment.id().tenant(), order.sellerId()));
    }

    public Seller seller(Payout payout) {
        return seller(new Seller.Id(payout.id().tenant(), payout.sellerId()));
    }

    /** The tenants that have a seller. Committed rows only. */
    public List<Integer> tenants() {
        return sellersByCurrency.distinct().stream()
                .map(seller -> seller.id().tenant())
                .distinct()
                .toList();
    }

    /** The currencies of a tenant's sellers. Committed rows only. */
    public List<Denomination> currencies(int tenant) {
        return sellersByCurrency.distinct().stream()
                .filter(one -> one.id().tenant() == tenant)
                .map(Seller::money)
                .toList();
    }

    public PaymentDetails details(Payment.Id id) {
        return details.find(id).orElse(PaymentDetails.none(id));
    }

    public SandboxCharge sandboxCharge(Payment.Id id) {
        return sandboxCharges
                .find(id)
                .orElse(new SandboxCharge(id, SandboxCharge.Refunding.SUCCEEDS, "", List.of(), Retry.NEVER, 0));
    }

    /** The node's settings. For answers only: rules never read them. */
    public PaymentSettings settings() {
        return settings;
    }

    /**
     * The provider whose money a tenant's balances show. For questions, which may read settings.
     */
    public Psp shownPsp(int tenant) {
        return balancePsp(tenant, settings.psp());
    }

    /** The same on a node with {@code ofNode}. */
    public Psp balancePsp(int tenant, Psp ofNode) {
        Psp psp = stripe.psp(tenant, ofNode);
        return psp == Psp.NONE ? books.main(tenant) : psp;
    }

    /** Fails a payment if it is still open. */
    public void fail(Payment payment, String why, Moment moment) {
        if (payment.isOpen()) {
            risks.endReview(payment.id());
            payments.put(payment.with(
                    Status.FAILED, moment.timeNanos(), why, payment.retry().done()));
            announce(payment.id(), WebhookEvents.PAYMENT_FAILED, moment);
            tell(payment.id(), News.ENDED, moment);
        }
    }

    /** Cancels an open payment. Look-ups go on, since the buyer may have paid. */
    public void cancel(Payment payment, Moment moment) {
        Retry retry = payment.isAwaited() ? payment.retry() : payment.retry().done();
        payments.put(payment.with(Status.CANCELLED, moment.timeNanos(), "cancelled", retry));
        if (!risks.endReview(payment.id())) {
            askStripe(payment.id(), StripeSession.Step.EXPIRE, moment);
        }
        announce(payment.id(), WebhookEvents.PAYMENT_CANCELLED, moment);
    }

    /** Sends an outcome to the feature that ordered the payment, if any. */
    public void tell(Payment.Id id, News news, Moment moment) {
        orderers.find(id).ifPresent(one -> one.tell(this, moment, news, 0, "", 0));
    }

    /** Sends it a statement, if it takes those. */
    public void tellStanding(Payment.Id id, Moment moment) {
        orderers.find(id).filter(Orderer::takesStatements).ifPresent(one -> tell(id, News.OPENED, moment));
    }

    /** Sends it news that came after the charge. Only for a tenant with {@code TenantBooks}. */
    public void tellLater(Payment.Id id, News news, long amount, String refundId, Moment moment) {
        orderers.find(id).ifPresent(one -> one.tell(this, moment, news, amount, refundId, PaymentOutcome.LATER));
    }

    /** Schedules a request about the payment's Stripe session, if it has one. */
    public void askStripe(Payment.Id id, StripeSession.Step step, Moment moment) {
        Optional<StripeSession> found = sessions.find(id);
        if (found.isPresent()) {
            StripeSession session = found.get();
            long now = moment.timeNanos();
            sessions.put(session.with(
                    session.sessionId().isEmpty() ? StripeSession.Step.CREATE : step,
                    new Retry(session.retry().attempts() + 1, now, now)));
        }
    }

    /** The answer that shows a payment. */
    public Answer answer(Payment.Id id, Moment moment) {
        return Answer.done(shown(payment(id), moment.position()));
    }

    /** Queues a webhook about a payment. */
    public void announce(Payment.Id id, String event, Moment moment) {
        announce(id.tenant(), id.paymentId(), event, moment);
    }

    /** Queues a webhook. */
    public void announce(int tenant, String subject, String event, Moment moment) {
        int index = 0;
        while (webhooks.awaits(new PendingTransfer.Id(moment.sequence(), index), 0)) {
            index++;
        }
        webhooks.put(new PendingWebhook(
                new PendingTransfer.Id(moment.sequence(), index),
                false,
                tenant,
                subject,
                event,
                Retry.now(moment.timeNanos())));
    }

    /** A payment as clients see it. */
    public Payment.Shown shown(Payment payment, String position) {
        return PaymentView.of(
                this, payment, settings.page(payment.checkout().token(), sessions.contains(payment.id())), position);
    }

    /** The group of {@link #paymentsByStatus}. */
    public static long statusGroup(int tenant, Payment.Status status) {
        return (long) tenant << Byte.SIZE | status.code();
    }

    private static long groupOf(Payment payment) {
        return statusGroup(payment.id().tenant(), payment.status());
    }

    private static long lookUpGroup(Payment payment) {
        return payment.retry().isOver() ? GroupIndex.NONE : 0;
    }

    private static long refundGroup(SettlementItem entry) {
        return entry.kind() == SettlementItem.Kind.REFUND ? entry.tenant() : GroupIndex.NONE;
    }
}
