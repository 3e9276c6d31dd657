package io.windlass.features.hotel.state;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Deadlines;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The committed reservations that the node or an operator has work on. Used on the loop. */
public final class Agenda {
    private final GroupIndex<Reservation> byRelease;
    private final GroupIndex<Folio> foliosByRelease;
    private final GroupIndex<Folio> foliosByRetry;
    private final GroupIndex<Folio> stuckFolios;

    Agenda(Records<Reservation.Id, Reservation> reservations, Records<Reservation.Id, Folio> folios) {
        this.byRelease = scheduled(reservations, Reservation::releaseNanos);
        this.foliosByRelease = scheduled(folios, one -> one.schedule().releaseNanos());
        this.foliosByRetry = scheduled(folios, one -> one.schedule().retryNanos());
        this.stuckFolios = new GroupIndex<>(
                folios, one -> one.schedule().isStuck() ? one.id().tenant() : GroupIndex.NONE, one -> 0);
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

    /** The reservations of a tenant with a movement that is a refused refund. */
    public Stream<Reservation.Id> stuck(int tenant, int limit) {
        return stuckFolios.between(tenant, 0, 0, limit).stream().map(Folio::id);
    }

    private static <R> GroupIndex<R> scheduled(Records<?, R> records, ToLongFunction<R> time) {
        return new GroupIndex<>(records, one -> time.applyAsLong(one) == Retry.NEVER ? GroupIndex.NONE : 0, time);
    }
}
