package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.StepEvent;
import io.windlass.features.wallet.ledger.StepEvent.StepAccount;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The receiver's partition has done what the payer's demanded, or has refused it.
 *
 * <pre>
 *   demand u8 | rejection u8, 0 for none | link | account unless it was refused
 *   sequence of the demand u64 | payer u64 | transfer
 * </pre>
 *
 * @param code the log code of the refusal; 0 if there is none
 * @param account the destination account after the event; empty if it was refused
 * @param answered the sequence of the demand in the payer's partition
 * @param payer the handle of the source account
 */
@Message(value = DestinationStepped.TYPE, format = Crossings.RUNS_FORMAT)
public record DestinationStepped(
        Demand demand, int code, Link link, Optional<Posting> account, long answered, long payer, Voucher voucher)
        implements StepEvent {
    public static final int TYPE = 0x01D1;

    @Override
    public int type() {
        return TYPE;
    }

    @Override
    public void write(Sink sink) {
        sink.u8(demand.code).u8(code);
        link.write(sink);
        if (account.isPresent()) {
            account.get().write(sink);
        }
        sink.u64(answered).u64(payer);
        voucher.write(sink);
    }

    @Override
    public long handle() {
        return account.isPresent() ? account.get().handle() : Wallets.NOBODY;
    }

    @Override
    public void stage(Wallets state, StepAccount payee, Moment moment) {
        if (isOfSaga()) {
            SagaStep.of(this, /* isQueued= */ false).stage(state, payee, moment);
            return;
        }
        state.crossings().runs().stage(this, link.other(), answered, moment);
        account.ifPresent(after -> payee.post(after.posted(), after.held(), after.incoming(), moment.sequence()));
        if (demand == Demand.CONFIRM) {
            Transfer transfer = voucher.transfer();
            Share.taken(0, transfer, link.other()).book(state, link.other(), voucher.tenant(), moment);
            state.checkpoints().keepDate(transfer.note(), moment);
            state.reversals().take(transfer, moment);
        }
    }

    /** Whether it is the credit of a {@link SagaStep}. A refusal changes nothing but the run. */
    private boolean isOfSaga() {
        return demand == Demand.CREDIT && code == 0;
    }

    @Override
    public int receiver() {
        return link.other();
    }

    @Override
    public long previous() {
        return link.previous();
    }

    @Override
    public void writeStep(Sink sink) {
        long balance = account.isPresent() ? account.get().posted() : 0;
        demand.writeVerdict(sink, payer, voucher.id(), code, answered, balance);
    }

    @Override
    public boolean hasSucceeded() {
        return code == 0;
    }

    @Override
    public Event<Wallets> compact() {
        return isOfSaga() ? new SagaStepped(with(voucher.without(/* isPayer= */ false))) : this;
    }

    DestinationStepped with(Voucher other) {
        return new DestinationStepped(demand, code, link, account, answered, payer, other);
    }

    @Override
    public Event<Wallets> asShown() {
        return ReleasedEvents.of(this);
    }

    @Override
    public int shownType() {
        return demand.shownType;
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        return TakeRun.next(
                state,
                link.other(),
                new Mark(answered, 0, 0),
                sink -> demand.write(sink, payer, voucher.transfer().to().name(), voucher));
    }

    static DestinationStepped read(Source source) {
        Demand demand = Demand.of(source.u8());
        int code = source.u8();
        return new DestinationStepped(
                demand,
                code,
                Link.read(source),
                code == 0 ? Optional.of(Posting.read(source)) : Optional.empty(),
                source.u64(),
                source.u64(),
                Voucher.read(source));
    }
}
