package io.windlass.features.hotel.state;

import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the stays that earlier formats have stored, until they are converted. Open ones and debts are converted
 * when the format rises; a settled one may lie in the archive for ever, and is converted when it changes.
 */
public interface OlderStays {
    /** The bill that the rows of a reservation without one stand for. */
    Bill bill(Reservation one);

    /** Removes the rows that a bill replaces, and their state from the reservation. Called by events only. */
    Reservation withoutOlderMoney(Reservation one);

    /** A stored bill with the tax amounts of its release, if it has none. */
    Bill withTaxAmounts(Bill stored);

    /** A bill as format 6 has it, unless the present decision writes an older one. */
    Bill withCredits(Bill stored);

    /**
     * A fee after a transfer of {@code amount} that format 5 orders; empty while the last one is open or was refused.
     */
    Optional<StayFee> ordering(StayFee fee, long amount);

    /** A fee after the wallet's answer to such a transfer. */
    StayFee answered(StayFee fee, boolean isMade);

    /** The document of a reservation without a bill. */
    Booking booking(Reservation one);

    /** The document for a webhook of format 3, which has no copy of its reservation. */
    Booking announced(Reservation.Id id);

    /** The event of today that has the request and the payment of an older change; any other event as it is. */
    Event<Hotels> asToday(Event<Hotels> event);

    /** Whether nothing is under way, stuck or scheduled for a reservation without a bill. */
    boolean isSettled(Reservation one);

    /** Whether a webhook tells of a cancellation whose refund by card may still turn out lower. */
    boolean awaitsRefund(StayWebhook webhook);

    /** The ids of at least the first {@code count} reservations without a bill that have a refused refund. */
    Stream<String> stuck(int tenant, Optional<String> cursor, int count);

    /** The number of those reservations, over all tenants. */
    long stuckCount();

    /** The conversions, and the work that goes on until the format rises. */
    List<Command<Hotels>> due(Deadlines deadlines, int limit);

    /** The outcome of a request that has to wait for the conversion of its stay, or needs what its rows lack. */
    Optional<Outcome<Hotels>> refusal(Command<Hotels> request, Reservation one, Bill bill, Moment moment);

    /** The holder of a row that only older stays have; empty for any other. */
    Optional<Holder> holder(Object row);
}
