package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.MakeDraft;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.UnpaidRooms;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Makes a draft that belongs to an end user.
 *
 * @param id the Idempotency-Key, joined with the user
 */
@Message(value = 0x0636, format = 4)
public record DraftForUser(CommandId id, String user, MakeDraft draft) implements OnceCommand<Hotels>, AddsRows {
    @Override
    public Optional<Holder> holder(Hotels state) {
        return draft.holder(state);
    }

    @Override
    public int tenant() {
        return draft.tenant();
    }

    @Override
    public DecidedIds decidedIds(Hotels state) {
        return state.keys;
    }

    @Override
    public Outcome<Hotels> decideFirst(Hotels state, Moment moment) {
        int held = UnpaidRooms.of(
                state, new UnpaidRooms.Id(new Hotel.Id(tenant(), draft.stay().hotelId()), user));
        return held + draft.stay().rooms() > UnpaidRooms.MAX
                ? Outcome.refused(HotelRejection.TOO_MANY_UNPAID_ROOMS)
                : draft.decide(state, moment, Optional.of(id), taxed -> new BillEvent.DraftedForUser(user, taxed));
    }

    @Override
    public Rejection idTaken() {
        return HotelRejection.IDEMPOTENCY_MISMATCH;
    }
}
