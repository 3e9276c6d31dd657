package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.HotelDivision.Departed;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Receivers;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.ChannelTables;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.archive.ArchiveState;
import io.windlass.kernel.record.archive.ArchiveTables;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.results.ComputingState;
import io.windlass.kernel.results.ReleasedRules;
import io.windlass.kernel.results.Rulebook;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.webhook.WebhookOutbox;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The hotels of one partition. */
public final class Hotels implements ChannelState, ArchiveState, ComputingState {
    /** The upper byte of the message numbers. */
    public static final int SYSTEM = 6;

    public static final ChannelTables CHANNELS = new ChannelTables("hotel", SYSTEM, 2);
    public static final ArchiveTables ARCHIVE = new ArchiveTables("hotel", SYSTEM);

    static final RowType<DecidedId> KEYS = DecidedId.rows("reservation-keys");
    static final RowType<DecidedId> CHANGES = DecidedId.rows("reservation-change-ids");

    public static final List<RowType<?>> TABLES = Stream.<List<? extends RowType<?>>>of(
                    List.of(Hotel.ROWS, RoomType.ROWS, Night.ROWS, Reservation.ROWS, StayWebhook.ROWS, KEYS),
                    CHANNELS.all(),
                    ARCHIVE.all(),
                    Nights.TABLES,
                    List.of(Aftermath.ROWS, HotelTerms.ROWS, Folio.ROWS, CHANGES, Bill.ROWS, UnpaidRooms.ROWS),
                    List.of(Departed.ROWS))
            .<RowType<?>>flatMap(List::stream)
            .toList();

    /** The time for which an expired draft is kept. */
    public static final long KNOWN_NANOS = 86_400_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    public final Records<Hotel.Id, Hotel> hotels;
    /** The committed hotels by id, deleted ones included. */
    public final NameIndex<Hotel> names;

    public final Records<RoomType.Id, RoomType> roomTypes;
    public final Nights nights;
    public final Records<Reservation.Id, Reservation> reservations;

    /** The types of room by the number of their hotel. */
    public final GroupIndex<RoomType> byHotel;

    /** Drafts by the time of their expiry or removal. */
    public final SortedRecords<Reservation> byEnd;

    public final WebhookOutbox<Long, StayWebhook> webhooks;
    public final Arrivals stays;
    public final Records<Reservation.Id, Aftermath> aftermaths;
    public final OlderStays older;
    public final DecidedIds keys;
    public final DecidedIds changes;
    public final Records<Hotel.Id, HotelTerms> terms;
    public final Records<Reservation.Id, Folio> folios;
    public final Records<Reservation.Id, Bill> bills;
    final Records<UnpaidRooms.Id, UnpaidRooms> unpaidRooms;
    public final GuestIndex byUser;
    public final GuestIndex byEmail;
    public final GuestIndex byAccount;
    public final GuestIndex byTenant;
    public final Agenda agenda;
    public final Whereabouts whereabouts;
    public final Receivers accounts;
    final Records<Integer, Departed> departed;

    private final GroupIndex<RoomType> typesByNumber;
    private final RecordArchive archive;
    private final Rulebook rulebook;
    private final Channels channels;
    private final PaymentSettings settings;

    /** The state; about {@code kept} ended stays remain in memory. */
    public Hotels(
            TableSource tables,
            PaymentSettings settings,
            int kept,
            ReleasedRules<Hotels> released,
            Function<Hotels, OlderStays> olderStays) {
        this.archive = ARCHIVE.in(tables);
        TableSource source = archive.tables();
        this.rulebook = archive.rulebook(released);
        this.settings = settings;
        this.whereabouts = new Whereabouts(tables);
        this.accounts = new Receivers(tables);
        this.departed = Departed.ROWS.in(source);
        this.hotels = Hotel.ROWS.in(source);
        this.names = hotels.namedBy(row -> row.id().tenant(), row -> row.id().hotelId());
        this.roomTypes = RoomType.ROWS.in(source);
        this.nights = new Nights(source);
        this.reservations = Reservation.ROWS.in(source);
        this.byHotel = new GroupIndex<>(
                roomTypes, type -> type.isDeleted() ? GroupIndex.NONE : type.hotel(), RoomType::number);
        this.typesByNumber = new GroupIndex<>(roomTypes, RoomType::number, type -> 0);
        this.byEnd = reservations.sortedBy(Hotels::end);
        this.webhooks = new WebhookOutbox<>(StayWebhook.ROWS.in(source));
        this.stays = new Arrivals(reservations, archive);
        reservations.follow(stays);

        this.keys = new DecidedIds(source, KEYS);
        this.channels = CHANNELS.in(source);
        this.aftermaths = Aftermath.ROWS.in(source);
        this.changes = new DecidedIds(source, CHANGES);
        this.terms = HotelTerms.ROWS.in(source);
        this.folios = Folio.ROWS.in(source);
        this.bills = Bill.ROWS.in(source);
        this.unpaidRooms = UnpaidRooms.ROWS.in(source);
        this.older = olderStays.apply(this);
        this.agenda = new Agenda(bills, older);

        // The order is a disk format.
        this.byEmail = new GuestIndex(
                reservations, archive, whereabouts, one -> one.stay().guest().address());
        this.byAccount = new GuestIndex(
                reservations, archive, whereabouts, one -> one.money().accountId());
        this.byTenant = new GuestIndex(reservations, archive, whereabouts, one -> GuestIndex.ANYONE);
        this.byUser = new GuestIndex(
                reservations,
                archive,
                whereabouts,
                one -> bills.find(one.id()).map(Bill::user).orElse(""));
        declareBundles(kept);
    }

    /** The order is a disk format. */
    private void declareBundles(int kept) {
        archive.add(reservations, kept, this::isFinished)
                .with(aftermaths)
                .with(folios)
                .with(bills);
        archive.add(nights.blocks, 0, this::isFinished);
        archive.add(
                        hotels,
                        0,
                        (hotel, now) ->
                                archivesCatalogue() && terms(hotel.id()).isDeleted() && !stays.has(hotel.number()))
                .with(terms)
                .onMove((hotel, sign) -> countArchived(sign, 0));
        archive.add(
                        roomTypes,
                        0,
                        (type, now) ->
                                archivesCatalogue() && roomType(type.id()).isEmpty())
                .onMove((type, sign) -> countArchived(0, sign));
        byHotel.extendTo(archive);
    }

    @Override
    public RecordArchive archive() {
        return archive;
    }

    @Override
    public Channels channels() {
        return channels;
    }

    @Override
    public Rulebook rulebook() {
        return rulebook;
    }

    /** The rules of the present decision. */
    public StayRules rules() {
        return rulebook.inForce(StayRules.class, new StayRules());
    }

    public Offer offer(Hotel hotel, RoomType type, LocalDate date) {
        return new Offer(
                hotel,
                type,
                nights.between(type.number(), date, date.plusDays(1)).get(0));
    }

    /** The number of the next new hotel. */
    public int nextHotel() {
        return (int) hotels.count()
                + departed(Departed.BY_SPLITS).hotels()
                + departed(Departed.ARCHIVED).hotels()
                + 1;
    }

    /** The number of the next new room type. */
    public int nextRoomType() {
        return (int) roomTypes.count()
                + departed(Departed.BY_SPLITS).roomTypes()
                + departed(Departed.ARCHIVED).roomTypes()
                + 1;
    }

    Departed departed(int key) {
        return departed.find(key).orElse(new Departed(key, 0, 0));
    }

    /** Whether deleted hotels and room types leave memory, with their nights. */
    public boolean archivesCatalogue() {
        return departed.contains(Departed.ARCHIVED);
    }

    /** Keeps the numbers of archived rows taken. The first call starts {@link #archivesCatalogue}. */
    public void countArchived(int moreHotels, int moreTypes) {
        departed.put(departed(Departed.ARCHIVED).plus(moreHotels, moreTypes));
    }

    /** A hotel that is not deleted. */
    public Optional<Hotel> hotel(Hotel.Id id) {
        return hotels.find(id).filter(any -> !terms(id).isDeleted());
    }

    /** The hotel of a reservation, deleted or not. */
    public Hotel hotel(Reservation.Id id) {
        return hotels.get(id.hotelId());
    }

    /** A room type that is not deleted, of a hotel that is not. */
    public Optional<RoomType> roomType(RoomType.Id id) {
        return roomTypes
                .find(id)
                .filter(type -> !type.isDeleted() && !terms(id.hotel()).isDeleted());
    }

    /** The rejection of a request for a room type that {@link #roomType} does not find. */
    public HotelRejection missing(RoomType.Id id) {
        return hotel(id.hotel()).isEmpty() ? HotelRejection.HOTEL_NOT_FOUND : HotelRejection.ROOM_TYPE_NOT_FOUND;
    }

    public HotelTerms terms(Hotel.Id id) {
        return terms.find(id).orElseGet(() -> new HotelTerms(id, false, List.of()));
    }

    /** The price of a reservation with its taxes and fees, in minor units. */
    public long total(Reservation one) {
        return bill(one).total();
    }

    /** The stored bill of a reservation, or the one that its other rows stand for. */
    public Bill bill(Reservation one) {
        return older.withCredits(bills.find(one.id()).map(older::withTaxAmounts).orElseGet(() -> older.bill(one)));
    }

    /** The date at a reservation's hotel. For decisions and questions only. */
    public LocalDate today(Reservation.Id id, long nowNanos) {
        return hotel(id).today(nowNanos);
    }

    /** The currency of a reservation's hotel, which never changes. */
    public Denomination money(Reservation.Id id) {
        return hotel(id).money();
    }

    /** Takes the rooms of a stay that was sold at once, or frees them if {@code sign} is -1. */
    public void takeRooms(Reservation one, int sign) {
        Stay stay = one.stay();
        nights.change(one.roomType(), stay.checkIn(), stay.checkOut(), night -> night.plus(sign * stay.rooms()));
    }

    /** Queues a webhook. An event queues at most one. */
    public void announce(Reservation.Id id, String event, Moment moment) {
        webhooks.put(StayWebhook.of(reservations.get(id), bills.find(id), event, moment));
    }

    /** The address where the guest pays. */
    public String page(Reservation.Online online) {
        return settings.page(online.token(), online.isStripe());
    }

    /** Whether a reservation may leave memory. */
    public boolean isFinished(Reservation one, long nowNanos) {
        return bills.find(one.id())
                .map(bill -> hasEnded(bill.asPaid(one), nowNanos) && bill.isSettled())
                .orElseGet(() -> hasEnded(one, nowNanos) && older.isSettled(one));
    }

    private boolean isFinished(NightBlock block, long nowNanos) {
        return Stay.isPast(block.id().end().minusDays(1), nowNanos)
                || (archivesCatalogue()
                        && (block.isUsual()
                                || typeInMemory(block.id().roomType()).isEmpty()));
    }

    /** Always empty for decided rows, which so accept the blocks that the committed ones have chosen to archive. */
    Optional<RoomType> typeInMemory(int number) {
        return typesByNumber.between(number, 0, 0, 1).stream().findFirst();
    }

    /** Whether a stay is over or cancelled. */
    private static boolean hasEnded(Reservation one, long nowNanos) {
        return switch (one.status()) {
            case PAID, CHECKED_IN -> Stay.isPast(one.stay().checkOut(), nowNanos);
            case CHECKED_OUT, NO_SHOW, CANCELLED -> true;
            default -> false;
        };
    }

    private static long end(Reservation reservation) {
        return switch (reservation.status()) {
            case DRAFT -> reservation.heldUntilNanos();
            case EXPIRED -> reservation.heldUntilNanos() + KNOWN_NANOS;
            default -> NEVER;
        };
    }
}
