package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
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
 * Makes one draft however often it is sent.
 *
 * @param id the client's Idempotency-Key
 */
@Message(value = 0x0606, format = 2)
public record MakeDraftOnce(CommandId id, MakeDraft draft) implements HotelCommand, OnceCommand<Hotels>, AddsRows {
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
        return draft.decide(state, moment, Optional.of(id));
    }

    @Override
    public Rejection idTaken() {
        return HotelRejection.IDEMPOTENCY_MISMATCH;
    }
}
