package io.windlass.features.hotel;

import io.windlass.features.hotel.api.CatalogueEndpoints;
import io.windlass.features.hotel.api.HotelEndpoints;
import io.windlass.features.hotel.api.HotelGlossary;
import io.windlass.features.hotel.api.ReservationEndpoints;
import io.windlass.features.hotel.api.StayEndpoints;
import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.billing.BillEvent;
import io.windlass.features.hotel.billing.DraftForUser;
import io.windlass.features.hotel.billing.HearReversal;
import io.windlass.features.hotel.billing.PaymentUpdate;
import io.windlass.features.hotel.billing.PaymentUpdated;
import io.windlass.features.hotel.legacy.OlderCommand;
import io.windlass.features.hotel.legacy.OlderEvent;
import io.windlass.features.hotel.legacy.ReleasedStays;
import io.windlass.features.hotel.legacy.UnownedDrafts;
import io.windlass.features.hotel.rules.EndDraft;
import io.windlass.features.hotel.rules.HotelCommand;
import io.windlass.features.hotel.rules.HotelEvent;
import io.windlass.features.hotel.rules.NoteStayWebhook;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelDivision;
import io.windlass.features.hotel.state.HotelHolders;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.HotelWebhooks;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.EffectFeature;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Hotels and their reservations. */
public final class HotelFeature
        implements ChannelFeature<Hotels>,
                ComputingFeature<Hotels>,
                HoldingFeature<Hotels>,
                ScheduledFeature<Hotels>,
                EffectFeature<Hotels>,
                SplittableFeature<Hotels>,
                PublishingFeature<Hotels>,
                UserDataFeature<Hotels>,
                DocumentedFeature<Hotels> {

    private static final int DUE_MAX = 1_000;

    private static final List<MessageType<Command<Hotels>>> OWN = MessageTypes.<Command<Hotels>>of(
            HotelCommand.class,
            OlderCommand.class,
            BillCommand.class,
            DraftForUser.class,
            PaymentUpdate.class,
            HearReversal.class);

    private static final List<MessageType<Command<Hotels>>> COMMANDS = Stream.concat(
                    OWN.stream(),
                    Stream.concat(
                            Stream.of(Hotels.CHANNELS.<Hotels>command(), CatalogueEndpoints.CONDITIONS.command(OWN)),
                            Hotels.ARCHIVE.<Hotels>commands().stream()))
            .toList();
    private static final List<MessageType<Event<Hotels>>> EVENTS = EventWithResults.addedTo(
            Stream.concat(
                            MessageTypes.<Event<Hotels>>of(
                                    HotelEvent.class,
                                    OlderEvent.class,
                                    BillEvent.class,
                                    PaymentUpdated.class,
                                    HearReversal.ReversalHeard.class)
                                    .stream(),
                            Stream.concat(
                                    Stream.of(Hotels.CHANNELS.<Hotels>event()),
                                    Hotels.ARCHIVE.<Hotels>events().stream()))
                    .toList(),
            "hotel",
            Hotels.SYSTEM,
            ReleasedStays.tables());

    private final PaymentSettings payments;
    private final int kept;
    private final BooleanSupplier paysUnowned;

    /** Creates the feature for tools and tests that take no card payments. */
    public HotelFeature() {
        this(PaymentSettings.none(), RecordArchive.KEPT);
    }

    /** Creates the feature; about {@code kept} ended stays remain in memory. */
    public HotelFeature(PaymentSettings payments, int kept) {
        this(payments, kept, () -> false);
    }

    /** Creates the feature; while {@code paysUnowned}, any user's token may pay a draft that has no user. */
    public HotelFeature(PaymentSettings payments, int kept, BooleanSupplier paysUnowned) {
        this.payments = payments;
        this.kept = kept;
        this.paysUnowned = paysUnowned;
    }

    /** The number of reservations of all tenants whose money is stuck. */
    public long stuckCount(Hotels committed) {
        return committed.agenda.stuckCount();
    }

    /** The prefixes that the wallet keeps for hotels and for their payments. */
    public static ReservedPrefixes prefixes(PaymentSettings settings) {
        return new ReservedPrefixes(
                List.of(Hotel.ACCOUNT, PaymentOrder.HOME),
                List.of(PaymentOrder.HOME),
                PaymentOrder::companion,
                PaymentOrder.moves(settings));
    }

    @Override
    public String name() {
        return "hotel";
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
        return AccessRules.of(name(), "hotel_id", "reservation_id", "prefix")
                .needing("wallet", "account_id")
                .forUser(AccessRules.ANY_USER, 602, 607, 612, 613, 614, 621, 622, 623, 624, 625, 627, 654);
    }

    @Override
    public List<String> webhookEvents() {
        return HotelWebhooks.ALL;
    }

    @Override
    public List<String> userRoutes() {
        return List.of("GET /v1/reservations?user={}", "POST /v1/users/{}/erase-guest");
    }

    @Override
    public List<RowType<?>> tables() {
        return ReleasedStays.tables();
    }

    @Override
    public Division<Hotels> division() {
        return ReleasedStays.divide(HotelDivision.rules());
    }

    @Override
    public Hotels state(TableSource source) {
        return new Hotels(source, payments, kept, ReleasedStays.RULES, ReleasedStays::new);
    }

    @Override
    public List<MessageType<Command<Hotels>>> commands() {
        return COMMANDS;
    }

    @Override
    public List<MessageType<Event<Hotels>>> events() {
        return EVENTS;
    }

    @Override
    public List<Endpoint<Hotels>> endpoints() {
        return Stream.of(
                        HotelEndpoints.ALL,
                        CatalogueEndpoints.ALL,
                        ReservationEndpoints.all(payments, new UnownedDrafts(paysUnowned)::pay),
                        StayEndpoints.all(payments))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Glossary glossary() {
        return HotelGlossary.GLOSSARY;
    }

    @Override
    public List<? extends Rejection> rejections() {
        return HotelRejection.all();
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(Stay.INVALID);
    }

    @Override
    public List<Effect<Hotels>> effects(Hotels committed, Deadlines deadlines) {
        return NoteStayWebhook.effects(committed, deadlines);
    }

    @Override
    public List<Command<Hotels>> due(Hotels committed, Deadlines deadlines) {
        List<Command<Hotels>> due = new ArrayList<>(committed.older.due(deadlines, DUE_MAX));
        committed.byEnd.due(deadlines, DUE_MAX).forEach(one -> due.add(new EndDraft(one.id())));
        committed.agenda.bills(deadlines, DUE_MAX).forEach(id -> due.add(new BillCommand.TendBill(id)));
        due.addAll(committed.archive().due(deadlines));
        return due;
    }

    @Override
    public Optional<Holder> holder(Hotels committed, Object row) {
        return HotelHolders.ofRow(committed, row);
    }
}
