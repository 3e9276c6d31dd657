package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.billing.BillEvent;
import io.windlass.features.hotel.billing.ChangeStay;
import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.OwnPrice;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/** A change in format 4, which has no price of the hotel. */
@Message(value = 0x0621, format = 4)
public record AmendStay(ChangeReservation change, boolean isWaived) implements OlderCommand, LastingCommand<Hotels> {
    /** The command that format 4 has for a change. One with a price has none, and stays as it is. */
    public static Command<Hotels> of(ChangeStay today) {
        AmendStay older = new AmendStay(today.change(), today.byHotel().isPresent());
        return older.today().equals(today) ? older : today;
    }

    ChangeStay today() {
        return new ChangeStay(change, Optional.of(OwnPrice.NONE).filter(any -> isWaived));
    }

    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Outcome<Hotels> outcome = today().decide(state, moment);
        if (!(outcome instanceof Outcome.Logged<Hotels> logged)) {
            return outcome;
        }
        Event<Hotels> event = logged.events().get(0);
        if (event instanceof BillEvent.StayChanged changed) {
            return Outcome.logged(
                    new AmendmentEvent.StayAmended(this, changed.next(), changed.total(), changed.difference()));
        }
        return event instanceof BillEvent.ChangeBilled billed
                ? Outcome.logged(new AmendmentEvent.AmendmentPaying(this, billed.next(), billed.payment()))
                : outcome;
    }

    @Override
    public boolean isOpening() {
        return true;
    }

    @Override
    public Growth growth(Hotels state) {
        return today().growth(state);
    }

    @Override
    public Optional<Holder> holder(Hotels state) {
        return today().holder(state);
    }

    @Override
    public long touch(Hotels state) {
        return today().touch(state);
    }

    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return today().mismatch(state, first, moment);
    }

    @Override
    public Key outcomeKey() {
        return today().outcomeKey();
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return today().isOpen(committed);
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}
