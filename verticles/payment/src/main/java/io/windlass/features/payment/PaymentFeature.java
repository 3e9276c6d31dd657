package io.windlass.features.payment;

import io.windlass.features.payment.api.PaymentEndpoints;
import io.windlass.features.payment.api.PaymentTotals;
import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.charges.ShopEvent;
import io.windlass.features.payment.legacy.ConvertSellers;
import io.windlass.features.payment.legacy.OlderOrderCommand;
import io.windlass.features.payment.legacy.OlderOrderEvent;
import io.windlass.features.payment.legacy.ReleasedPayments;
import io.windlass.features.payment.legacy.Revision;
import io.windlass.features.payment.legacy.SellerSums;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.modes.ModeEvent;
import io.windlass.features.payment.orders.OrderCommand;
import io.windlass.features.payment.orders.OrderEvent;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.payouts.PayoutEvent;
import io.windlass.features.payment.postings.NoteReversal;
import io.windlass.features.payment.postings.PostingCommand;
import io.windlass.features.payment.postings.PostingEvent;
import io.windlass.features.payment.postings.SettleTransfer;
import io.windlass.features.payment.postings.TransferSettled;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.reconciliation.BookCommand;
import io.windlass.features.payment.reconciliation.BookEvent;
import io.windlass.features.payment.reconciliation.BookPages;
import io.windlass.features.payment.reconciliation.ReconciliationSteps;
import io.windlass.features.payment.reconciliation.RunCommand;
import io.windlass.features.payment.reconciliation.RunEvent;
import io.windlass.features.payment.reconciliation.Upload;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.refunds.RefundEvent;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.reports.EntryEvent;
import io.windlass.features.payment.reports.ReportCommand;
import io.windlass.features.payment.reports.ReportEvent;
import io.windlass.features.payment.reports.StripeCommand;
import io.windlass.features.payment.reports.StripeEvent;
import io.windlass.features.payment.risk.RiskCalls;
import io.windlass.features.payment.risk.RiskCommand;
import io.windlass.features.payment.risk.RiskEvent;
import io.windlass.features.payment.sandbox.FaultCommand;
import io.windlass.features.payment.sandbox.FaultEvent;
import io.windlass.features.payment.sandbox.PaymentEffects;
import io.windlass.features.payment.sandbox.PaymentPages;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.sandbox.ProviderEvent;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.sellers.SellerEvent;
import io.windlass.features.payment.state.DelayedOrder;
import io.windlass.features.payment.state.PaymentDivision;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.SandboxCharge;
import io.windlass.features.payment.state.Serials;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.payment.stripe.StripeCalls;
import io.windlass.features.payment.stripe.StripePages;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.EffectFeature;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.feature.PageFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.feature.RestoreAwareFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** The payment system: charges, refunds, payouts and reconciliation. */
public final class PaymentFeature
        implements ChannelFeature<Payments>,
                ComputingFeature<Payments>,
                HoldingFeature<Payments>,
                ScheduledFeature<Payments>,
                EffectFeature<Payments>,
                PaymentRetries,
                SplittableFeature<Payments>,
                RestoreAwareFeature<Payments>,
                PublishingFeature<Payments>,
                DocumentedFeature<Payments>,
                PageFeature<Payments> {
    private static final int DUE_MAX = 1_000;

    /** The transfers of a tenant that may await their turn at Stripe. Further payouts can still be cancelled. */
    private static final int SENDING_MAX = 10;

    private static final List<MessageType<Command<Payments>>> COMMANDS =
            PaymentEndpoints.CONDITIONS.commands(Stream.concat(
                            MessageTypes.<Command<Payments>>of(
                                    ShopCommand.class,
                                    RefundOrder.class,
                                    ProviderCommand.class,
                                    SellerCommand.class,
                                    PayoutCommand.class,
                                    RefundCommand.class,
                                    PostingCommand.class,
                                    BookCommand.class,
                                    StripeCommand.class,
                                    OrderCommand.class,
                                    OlderOrderCommand.class,
                                    RiskCommand.class,
                                    RunCommand.class,
                                    ModeCommand.class,
                                    ReportCommand.class,
                                    EntryCommand.class,
                                    FaultCommand.class,
                                    Serials.TimeSerials.class,
                                    Revision.ReviseRules.class,
                                    SettleTransfer.class,
                                    NoteReversal.class,
                                    ConvertSellers.class)
                                    .stream(),
                            Stream.concat(
                                    Stream.of(Payments.CHANNELS.<Payments>command()),
                                    Payments.ARCHIVE.<Payments>commands().stream()))
                    .toList());
    private static final List<MessageType<Event<Payments>>> EVENTS = EventWithResults.addedTo(
            Stream.concat(
                            MessageTypes.<Event<Payments>>of(
                                    ShopEvent.class,
                                    ProviderEvent.class,
                                    SellerEvent.class,
                                    PayoutEvent.class,
                                    RefundEvent.class,
                                    PostingEvent.class,
                                    BookEvent.class,
                                    StripeEvent.class,
                                    OrderEvent.class,
                                    OlderOrderEvent.class,
                                    RiskEvent.class,
                                    RunEvent.class,
                                    ModeEvent.class,
                                    ReportEvent.class,
                                    EntryEvent.class,
                                    FaultEvent.class,
                                    Serials.SerialsTimed.class,
                                    Revision.RulesRevised.class,
                                    TransferSettled.class,
                                    NoteReversal.ReversalNoted.class,
                                    ConvertSellers.SellersConverted.class)
                                    .stream(),
                            Stream.concat(
                                    Stream.of(Payments.CHANNELS.<Payments>event()),
                                    Payments.ARCHIVE.<Payments>events().stream()))
                    .toList(),
            "payment",
            Payments.SYSTEM,
            Payments.TABLES);

    private final PaymentSettings settings;
    private final int kept;
    private final IntSupplier incarnation;

    /** Creates the feature with the provider that {@code settings} names. */
    public PaymentFeature(PaymentSettings settings) {
        this(settings, RecordArchive.KEPT);
    }

    /** Creates the feature; about {@code kept} finished rows of each kind stay in memory. */
    public PaymentFeature(PaymentSettings settings, int kept) {
        this(settings, kept, () -> 0);
    }

    private PaymentFeature(PaymentSettings settings, int kept, IntSupplier incarnation) {
        this.settings = settings;
        this.kept = kept;
        this.incarnation = incarnation;
    }

    @Override
    public PaymentFeature in(IntSupplier cluster) {
        return new PaymentFeature(settings, kept, cluster);
    }

    /** The message with which a stay of format 2 or 3 opens a payment. */
    public static Command<?> olderOrder(Arrival arrival, PaymentOrder order) {
        return new OlderOrderCommand.OrderPayment(arrival, order);
    }

    /** The message with which such a stay cancels its payment, or refunds {@code amount} minor units of it. */
    public static Command<?> olderEnd(
            Arrival arrival, PaymentOrder.Back back, PaymentOrder.Id id, String refundId, long amount) {
        return new OlderOrderCommand.EndPayment(arrival, back, id, refundId, amount);
    }

    /** See {@link PaymentTotals#of}. */
    public Map<String, Long> totals(Payments committed, Deadlines deadlines) {
        return PaymentTotals.of(committed, deadlines);
    }

    @Override
    public String name() {
        return "payment";
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public Priority priority() {
        return Priority.HIGH;
    }

    @Override
    public AccessRules access() {
        return AccessRules.of("payments").needing("wallet", "to_account");
    }

    @Override
    public List<String> webhookEvents() {
        return WebhookEvents.ALL;
    }

    @Override
    public List<RowType<?>> tables() {
        return Payments.TABLES;
    }

    @Override
    public Payments state(TableSource source) {
        return new Payments(source, settings, kept, ReleasedPayments.rules(), SellerSums::new);
    }

    @Override
    public List<MessageType<Command<Payments>>> commands() {
        return COMMANDS;
    }

    @Override
    public List<MessageType<Event<Payments>>> events() {
        return EVENTS;
    }

    @Override
    public List<Endpoint<Payments>> endpoints() {
        return PaymentEndpoints.all(settings);
    }

    @Override
    public List<Page<Payments>> pages() {
        return Stream.of(PaymentPages.all(settings), BookPages.all(), new StripePages(settings).all())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<? extends Rejection> rejections() {
        return PaymentRejection.all();
    }

    @Override
    public Glossary glossary() {
        return PaymentGlossary.GLOSSARY;
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(Upload.UNREADABLE);
    }

    @Override
    public List<Command<Payments>> due(Payments committed, Deadlines deadlines) {
        List<Command<Payments>> due = new ArrayList<>(new PaymentEffects(committed, settings, deadlines).forgotten());
        committed
                .lookUps
                .due(0, deadlines, DUE_MAX)
                .forEach(one ->
                        due.add(new ProviderCommand.LookUp(one.id(), one.retry().attempts())));
        Map<Integer, Integer> sending = new HashMap<>();
        committed
                .transfersByTime
                .due(deadlines, DUE_MAX)
                .forEach(one -> sending.merge(one.id().tenant(), 1, Integer::sum));
        committed.payoutsByTime.dueInTurns(deadlines, DUE_MAX).stream()
                .filter(one -> one.isReady(committed)
                        && !one.lacksEntries(committed)
                        && !awaitsWallet(committed, one, deadlines)
                        && !awaitsSandbox(committed, one, deadlines.nowNanos()))
                .filter(one -> !committed.transfers.contains(one.id())
                        || sending.merge(one.id().tenant(), 1, Integer::sum) <= SENDING_MAX)
                .forEach(one -> due.add(new PayoutCommand.EndPayout(one.id())));
        committed
                .postingsByTime
                .due(deadlines, DUE_MAX)
                .forEach(one -> due.add(
                        new PostingCommand.PostAgain(one.id(), one.retry().attempts())));
        due.addAll(new ReconciliationSteps(committed, deadlines).commands(settings.nightly()));
        List<DelayedOrder> delays = committed.books.delaysByTime.due(deadlines, DUE_MAX);
        delays.forEach(one -> due.add(new ShopCommand.EndDelay(one.id())));
        // A run at midnight includes the orders whose delay ends then.
        if (delays.isEmpty()) {
            committed
                    .sellersByPayout
                    .due(0, deadlines, DUE_MAX)
                    .forEach(one -> due.add(new PayoutCommand.RunSchedule(one.id(), settings.psp())));
        }
        due.addAll(FaultCommand.due(committed, deadlines, DUE_MAX));
        due.addAll(new StripeCalls(committed, deadlines, incarnation.getAsInt()).failures());
        due.addAll(ConvertSellers.before(ModeCommand.due(committed, settings.psp()), committed));
        due.addAll(committed.archive().due(deadlines));
        return due;
    }

    /**
     * Whether the sandbox has lost a webhook before a payout began, and the node has yet to find
     * it.
     */
    private static boolean awaitsSandbox(Payments committed, Payout payout, long nowNanos) {
        return committed.sandboxChargesByTime.between(0, nowNanos + SandboxCharge.LOOK_UP_NANOS, DUE_MAX).stream()
                .anyMatch(charge ->
                        charge.id().tenant() == payout.id().tenant() && charge.sequence() < payout.sequence());
    }

    @Override
    public List<Effect<Payments>> effects(Payments committed, Deadlines deadlines) {
        List<Effect<Payments>> effects = new ArrayList<>(new PaymentEffects(committed, settings, deadlines).all());
        effects.addAll(RiskCalls.effects(committed, deadlines));
        effects.addAll(new ReconciliationSteps(committed, deadlines).effects());
        effects.addAll(new StripeCalls(committed, deadlines, incarnation.getAsInt()).effects());
        return effects;
    }

    @Override
    public Division<Payments> division() {
        return PaymentDivision.rules();
    }

    /** Logs the turning points of {@link Serials}. */
    @Override
    public Outcome<Payments> chooseEvents(Command<Payments> command, Payments decided, Moment moment) {
        Outcome<Payments> outcome = ComputingFeature.super.chooseEvents(command, decided, moment);
        if (outcome instanceof Outcome.Logged<Payments> logged
                && logged.events().get(0) instanceof PaymentEvent
                && !(command instanceof Serials.TimeSerials)) {
            outcome = Revision.marking(decided, outcome);
        }
        int restore = incarnation.getAsInt();
        return restore != 0 ? decided.serials.afterRestore(restore, outcome) : outcome;
    }

    @Override
    public Optional<Holder> holder(Payments committed, Object row) {
        return committed.ledger.postingOf(row).map(posting -> Holder.of(posting.tenant()));
    }

    /** The end of a blockage changes no row of payments, so only a deadline brings the next look. */
    private static boolean awaitsWallet(Payments committed, Payout payout, Deadlines deadlines) {
        boolean isBlocked = payout.blockage(committed).isPresent();
        if (isBlocked) {
            deadlines.again();
        }
        return isBlocked;
    }
}
