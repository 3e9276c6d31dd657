package io.windlass.features.hotel.state;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.PartialIndex;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Deadlines;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The committed reservations that the node or an operator has work on. Used on the loop. */
public final class Agenda {
    private final GroupIndex<Reservation> byRelease;
    private final GroupIndex<Folio> foliosByRelease;
    private final GroupIndex<Folio> foliosByRetry;
    private final PartialIndex<Folio> stuckFolios;
    private final PartialIndex<Reservation> refused;

    private final GroupIndex<Bill> billsByTime;
    private final PartialIndex<Bill> stuckBills;

    Agenda(
            Records<Reservation.Id, Reservation> reservations,
            Records<Reservation.Id, Folio> folios,
            Records<Reservation.Id, Bill> bills) {
        this.billsByTime = scheduled(bills, Bill::dueNanos);
        this.stuckBills = new PartialIndex<>(
                bills,
                one -> one.schedule().isStuck(),
                one -> one.id().tenant(),
                one -> one.id().reservationId());
        this.byRelease = scheduled(reservations, Reservation::releaseNanos);
        this.foliosByRelease = scheduled(folios, one -> one.schedule().releaseNanos());
        this.foliosByRetry = scheduled(folios, one -> one.schedule().retryNanos());
        this.stuckFolios = new PartialIndex<>(
                folios,
                one -> one.schedule().isStuck(),
                one -> one.id().tenant(),
                one -> one.id().reservationId());
        this.refused = new PartialIndex<>(
                reservations,
                one -> one.money().giving() == Reservation.Giving.REFUSED,
                one -> one.id().tenant(),
                one -> one.id().reservationId());
    }

    /** The bills with a release or a retry that is due. */
    public Stream<Reservation.Id> bills(Deadlines deadlines, int limit) {
        return billsByTime.due(0, deadlines, limit).stream().map(Bill::id);
    }

    /** The reservations whose card money is due for release. */
    public Stream<Reservation.Id> releases(Deadlines deadlines, int limit) {
        return Stream.concat(
                        byRelease.due(0, deadlines, limit).stream().map(Reservation::id),
                        foliosByRelease.due(0, deadlines, limit).stream().map(Folio::id))
                .distinct();
    }

    /** The reservations with a movement that is due for another attempt. */
    public Stream<Reservation.Id> retries(Deadlines deadlines, int limit) {
        return foliosByRetry.due(0, deadlines, limit).stream().map(Folio::id);
    }

    /** The first reservations of a tenant after {@code cursor} that have a refused refund, by id. */
    public Stream<Reservation.Id> stuck(int tenant, Optional<String> cursor, int count) {
        return Stream.of(refused, stuckFolios, stuckBills)
                .flatMap(index -> index.names(tenant, cursor, count))
                .distinct()
                .sorted()
                .limit(count)
                .map(id -> new Reservation.Id(tenant, id));
    }

    private static <R> GroupIndex<R> scheduled(Records<?, R> records, ToLongFunction<R> time) {
        return new GroupIndex<>(records, one -> time.applyAsLong(one) == Retry.NEVER ? GroupIndex.NONE : 0, time);
    }
}
