package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.wallet.orders.ReversalNotice;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Receives the wallet's notice that a client has reversed a part of a stay's payment, or has undone that. */
@Message(value = Hotels.SYSTEM << Byte.SIZE | ReversalNotice.COMMAND, format = Bill.FORMAT)
public record HearReversal(Arrival arrival, ReversalNotice notice)
        implements RecordCommand<Hotels>, ChannelCommand<Hotels> {
    @Override
    public Outcome<Hotels> decideNext(Hotels state, Moment moment) {
        return Outcome.logged(new ReversalHeard(this));
    }

    /** A stay has a credit for the reversal, or has lost one. */
    @Message(value = 0x06D0, format = Bill.FORMAT)
    public record ReversalHeard(HearReversal cause) implements RecordEvent<Hotels>, ComputedEvent<Hotels> {
        @Override
        public void compute(Hotels state, Moment moment) {
            state.channels().receive(cause.arrival);
            ReversalNotice notice = cause.notice;
            Reservation.Id id = new Reservation.Id(notice.tenant(), notice.key());
            state.bills
                    .find(id)
                    .flatMap(bill -> bill.find(
                            one -> one.payment().progress().reference().equals(notice.payment())))
                    .ifPresent(tender -> BillEditor.edit(state, id, moment, editor -> editor.settle(tender, notice)));
        }
    }
}
