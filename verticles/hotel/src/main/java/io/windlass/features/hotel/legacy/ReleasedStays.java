package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.billing.Amendment;
import io.windlass.features.hotel.billing.BillEvent;
import io.windlass.features.hotel.billing.CancelStay;
import io.windlass.features.hotel.billing.ChangeStay;
import io.windlass.features.hotel.rules.DraftedWithTaxes;
import io.windlass.features.hotel.rules.PackNights;
import io.windlass.features.hotel.rules.ReservationDrafted;
import io.windlass.features.hotel.state.Aftermath;
import io.windlass.features.hotel.state.Agenda;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.BillView;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDivision;
import io.windlass.features.hotel.state.HotelHolders;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.HotelWebhooks;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Night;
import io.windlass.features.hotel.state.OlderStays;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.StayFee;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.features.hotel.state.StayWebhook;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.PartialIndex;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.results.ReleasedRules;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The stays of one partition that released versions have stored. Used on the partition's loop. */
public final class ReleasedStays implements OlderStays {
    /** The differences between the rules of 0.4.0 and those of today. */
    public static final ReleasedRules<Hotels> RULES = new ReleasedRules<Hotels>()
            .replacing(StayRules.class, today -> ReleasedStayRules.ONLY)
            .computing(ReservationDrafted.class, (event, state, moment) -> event.hold(state, moment))
            .computing(DraftedWithTaxes.class, ReleasedStays::draft);

    private static final BillView NO_BILL = new BillView(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private static final int PACKED_AT_ONCE = 4_000;

    /** A few single nights do not justify an event that bars the way back to format 2. */
    private static final int SINGLE_MAX = 10_000;

    final Records<Integer, ArchiveConversion> conversion;

    private final Hotels state;
    private final RefusedRefunds refused = new RefusedRefunds();
    private final UnconvertedStays unconverted = new UnconvertedStays();
    private final GroupIndex<Reservation> byRelease;
    private final GroupIndex<Folio> foliosByRelease;
    private final GroupIndex<Folio> foliosByRetry;
    private final PartialIndex<Folio> stuckFolios;
    private final PartialIndex<Reservation> stuckReservations;

    public ReleasedStays(Hotels state) {
        this.state = state;
        this.conversion = ArchiveConversion.ROWS.in(state.archive().tables());
        state.reservations.follow(refused);
        state.reservations.follow(unconverted);
        this.byRelease = Agenda.scheduled(state.reservations, OlderRows::releaseNanos);
        this.foliosByRelease =
                Agenda.scheduled(state.folios, one -> one.schedule().releaseNanos());
        this.foliosByRetry =
                Agenda.scheduled(state.folios, one -> one.schedule().retryNanos());
        this.stuckFolios = new PartialIndex<>(
                state.folios,
                one -> one.schedule().isStuck(),
                one -> one.id().tenant(),
                one -> one.id().reservationId());
        this.stuckReservations = new PartialIndex<>(
                state.reservations,
                one -> one.money().giving() == Reservation.Giving.REFUSED,
                one -> one.id().tenant(),
                one -> one.id().reservationId());
    }

    /** The tables of hotels, and that of the conversion. */
    public static List<RowType<?>> tables() {
        return Stream.<RowType<?>>concat(Hotels.TABLES.stream(), Stream.of(ArchiveConversion.ROWS))
                .toList();
    }

    /** Adds the rules of a split for the tables that only older stays use. */
    public static Division<Hotels> divide(Division<Hotels> rules) {
        return rules.copied(ArchiveConversion.ROWS)
                .routed(Aftermath.ROWS, row -> HotelDivision.route(row.id()))
                .routed(Folio.ROWS, row -> HotelDivision.route(row.id()));
    }

    @Override
    public Optional<Holder> holder(Object row) {
        if (row instanceof Folio folio) {
            return HotelHolders.of(folio.id().hotelId());
        }
        return row instanceof Aftermath aftermath
                ? HotelHolders.of(aftermath.id().hotelId())
                : Optional.empty();
    }

    private static void draft(DraftedWithTaxes event, Hotels state, Moment moment) {
        state.folios.put(Folios.empty(event.drafted().hold(state, moment).id(), event.taxes()));
    }

    @Override
    public Bill bill(Reservation one) {
        return new FirstBill(one, Folios.of(state, one.id()), OlderRows.aftermath(state, one.id())).bill();
    }

    @Override
    public Reservation withoutOlderMoney(Reservation one) {
        if (!state.bills.contains(one.id())) {
            state.folios.removeIfPresent(one.id());
            state.aftermaths.removeIfPresent(one.id());
        }
        return one.with(
                one.status(), OlderRows.opened(OlderRows.given(one.money(), Reservation.Giving.NOTHING, 0), false));
    }

    @Override
    public Bill withTaxAmounts(Bill stored) {
        Charges charges = stored.charges();
        return stored.taxAmounts().size() == stored.taxes().size()
                ? stored
                : ReleasedStayRules.with(
                        stored,
                        charges,
                        stored.schedule(),
                        ReleasedStayRules.ONLY.taxAmounts(stored.taxes(), charges.price(), charges.roomNights()));
    }

    /**
     * Up to format 5, one sum had the waived debts and the refunds made elsewhere. A stay whose payments have all
     * arrived and stayed had no debt, so its sum is a credit. Any other keeps it as a write-off, which has the older
     * rule.
     */
    @Override
    public Bill withCredits(Bill stored) {
        if (stored.firstOwned().isPresent() || !state.rulebook().writes(Bill.FORMAT)) {
            return stored;
        }

        long sum = stored.waived();
        boolean isRefund = sum > 0
                && sum == stored.writtenOff()
                && sum <= stored.sum(Tender::refunded)
                && !stored.has(one -> one.standing().lost() > 0
                        || (one.payment().isByCard() && one.payment().state() != Movement.State.SUCCEEDED));
        Credit credit = new Credit(
                "refund-1", Credit.Kind.REFUND, sum, "", stored.annulment().isPresent(), false);
        return stored.with(
                isRefund ? List.of(credit) : List.of(),
                isRefund ? 0 : stored.writtenOff(),
                Optional.of(stored.movements()));
    }

    @Override
    public Optional<StayFee> ordering(StayFee fee, long amount) {
        return Optional.of(new StayFee(fee.rates(), fee.paid(), amount, fee.transfers() + 1, false))
                .filter(any -> amount != 0 && fee.ordered() == 0 && !fee.isRefused());
    }

    @Override
    public StayFee answered(StayFee fee, boolean isMade) {
        return new StayFee(fee.rates(), fee.paid() + (isMade ? fee.ordered() : 0), 0, fee.transfers(), !isMade);
    }

    @Override
    public Booking booking(Reservation one) {
        Bill bill = bill(one);
        boolean isKnown = one.status() != Status.CANCELLED
                && OlderRows.chargeStatus(state, one.id()) == Aftermath.ChargeStatus.PAID;
        return booking(one, bill, isKnown ? BillView.of(bill, state.money(one.id()), false, true) : NO_BILL);
    }

    @Override
    public Booking announced(Reservation.Id id) {
        Reservation one = state.reservations.get(id);
        return state.bills.contains(id)
                ? Booking.of(one, state.bill(one), state.money(id), true)
                : booking(one, bill(one), NO_BILL);
    }

    @Override
    public Event<Hotels> asToday(Event<Hotels> event) {
        Charges unknown = new Charges(List.of(), 0);
        if (event instanceof StayEvent.ReservationChanged old) {
            return new BillEvent.StayChanged(
                    new ChangeStay(old.cause(), Optional.empty()),
                    new Amendment(old.target(), unknown),
                    old.total(),
                    old.difference(),
                    0);
        }
        if (event instanceof StayEvent.ChangePaying old) {
            return new BillEvent.ChangeBilled(
                    new ChangeStay(old.cause(), Optional.empty()), new Amendment(old.target(), unknown), old.payment());
        }
        return event instanceof AmendmentEvent old ? old.today() : event;
    }

    /** A reservation without a stored bill. With {@link #NO_BILL} it has the entity tag that 0.3.0 gave it. */
    private Booking booking(Reservation one, Bill bill, BillView view) {
        Denomination money = state.money(one.id());
        Aftermath aftermath = OlderRows.aftermath(state, one.id());
        Folio folio = Folios.of(state, one.id());
        boolean isInParts = Folios.hasMovements(folio);
        long refund = isInParts ? Folios.refunded(folio).amount() : one.money().refund();
        boolean isCancelled = one.status() == Status.CANCELLED;
        Booking today = Booking.of(one, bill, money, true);
        return new Booking(
                one.id(),
                one.status(),
                one.stay(),
                today.total(),
                today.currency(),
                today.nights(),
                today.heldUntil(),
                today.transactionId(),
                today.paymentId(),
                isCancelled ? Optional.of(money.format(refund)) : Optional.empty(),
                isInParts
                        ? Optional.of(Folios.refunded(folio).status()).filter(any -> refund > 0)
                        : OlderRows.refundStatus(aftermath, one),
                Optional.of(OlderRows.chargeStatus(state, one.id()))
                        .filter(charge -> charge != Aftermath.ChargeStatus.PAID),
                today.lines(),
                isInParts
                        ? Optional.of(folio.movements().stream()
                                .map(each -> each.shown(money))
                                .toList())
                        : Optional.empty(),
                folio.pending().map(change -> change.target().stay()),
                view);
    }

    @Override
    public boolean isSettled(Reservation one) {
        Folio folio = Folios.of(state, one.id());
        Reservation.Giving refund = one.money().giving();
        return refund != Reservation.Giving.OPEN
                && refund != Reservation.Giving.REFUSED
                && OlderRows.releaseNanos(one) == Retry.NEVER
                && folio.pending().isEmpty()
                && !folio.schedule().isStuck()
                && folio.schedule().releaseNanos() == Retry.NEVER
                && !Folios.has(folio, Movement.State.ORDERED);
    }

    @Override
    public boolean awaitsRefund(StayWebhook webhook) {
        if (!webhook.event().equals(HotelWebhooks.CANCELLED)) {
            return false;
        }
        Reservation now = state.reservations.find(webhook.reservation()).orElseThrow();
        return (now.isOnline() && now.money().giving() == Reservation.Giving.OPEN)
                || Folios.cancellation(Folios.of(state, now.id()))
                        .anyMatch(one -> one.isByCard() && one.state() == Movement.State.ORDERED);
    }

    @Override
    public Stream<String> stuck(int tenant, Optional<String> cursor, int count) {
        return Stream.concat(stuckReservations.names(tenant, cursor, count), stuckFolios.names(tenant, cursor, count));
    }

    @Override
    public long stuckCount() {
        return stuckReservations.count() + stuckFolios.count();
    }

    @Override
    public List<Command<Hotels>> due(Deadlines deadlines, int limit) {
        List<Command<Hotels>> due = new ArrayList<>(unconverted.due(state, deadlines));
        if (unconverted.isEmpty()) {
            due.addAll(ArchiveConversion.due(state, deadlines.nowNanos()));
        }
        for (RefusedRefunds.Refused one : refused.due(state, deadlines, limit)) {
            due.add(
                    one.isFirst()
                            ? new AftermathCommand.NoteRefusedRefund(one.id())
                            : new CancelReservation(one.id(), "", false, List.of()));
        }
        Stream.concat(
                        byRelease.due(0, deadlines, limit).stream().map(Reservation::id),
                        foliosByRelease.due(0, deadlines, limit).stream().map(Folio::id))
                .distinct()
                .forEach(id -> due.add(new StayCommand.ReleaseCardMoney(id)));
        foliosByRetry.due(0, deadlines, limit).forEach(one -> due.add(new StayCommand.RetryOpenRefunds(one.id())));
        List<Night.Id> unpacked = unpacked();
        if (!unpacked.isEmpty()) {
            due.add(new PackNights(unpacked));
        }
        return due;
    }

    /** Since format 5, no request is decided before payments have stated the cards of its stay. */
    @Override
    public Optional<Outcome<Hotels>> refusal(Command<Hotels> request, Reservation one, Bill bill, Moment moment) {
        boolean isConverting = !(state.rules() instanceof ReleasedStayRules);
        if (ConvertStay.awaitsOrder(state, one) || (isConverting && bill.has(ReleasedStays::awaitsFirstStatement))) {
            return Optional.of(Outcome.answered(ConvertStay.CHANGING_FORMAT));
        }
        boolean isOfFormat3 =
                bill.annulment().filter(first -> first.by().isEmpty()).isPresent();
        if (request instanceof CancelStay cancel
                && cancel.isByHotel()
                && isOfFormat3
                && bill.tenders().isEmpty()
                && one.money().attempts() > 0) {
            return Optional.of(Outcome.refused(HotelRejection.PAYMENT_UNKNOWN));
        }
        boolean hasUnknownCard = !state.bills.contains(one.id())
                && bill.has(each -> each.payment().isByCard());
        return isConverting && hasUnknownCard && ConvertStay.isNeeded(state, one, moment.timeNanos())
                ? Optional.of(new ConvertStay(one.id(), true).decide(state, moment))
                : Optional.empty();
    }

    /** A statement of an open or paid card has another phase than the one that {@link FirstBill} assumes. */
    private static boolean awaitsFirstStatement(Tender one) {
        Movement.State assumed = one.payment().state();
        return one.payment().isByCard()
                && one.isAsked()
                && one.standing().phase() == PaymentOutcome.Phase.ENDED
                && (assumed == Movement.State.PENDING || assumed == Movement.State.SUCCEEDED);
    }

    /**
     * Some committed nights that should move to blocks. The last rows leave without moving others.
     */
    public List<Night.Id> unpacked() {
        int count = state.nights.isPacking() || state.nights.single.count() > SINGLE_MAX
                ? (int) state.nights.single.count()
                : 0;
        return IntStream.range(0, Math.min(count, PACKED_AT_ONCE))
                .mapToObj(back -> state.nights.single.at(count - 1 - back).id())
                .toList();
    }
}
