package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/**
 * A Saga of a batch has reserved its amount and joined an open run. It has the layout of {@link SagaStepped},
 * so the {@code step} that is read from a log lacks the id of its payer.
 */
@Message(value = SagaQueued.TYPE, format = 5)
public record SagaQueued(SourceStepped step) implements WalletEvent, RunEvent<Wallets> {
    static final int TYPE = 0x01D3;

    @Override
    public int type() {
        return TYPE;
    }

    @Override
    public void write(Sink sink) {
        new SagaStepped(step).write(sink);
    }

    static SagaQueued read(Source source) {
        return new SagaQueued((SourceStepped) SagaStepped.read(source).step());
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.crossings().runs().record(this, receiver(), 0, moment);
        state.post(step.account().orElseThrow(), moment.sequence());
        RunTransfers.of(state).queue(state.nameOf(step.payer()), expanded(state), moment);
    }

    @Override
    public int receiver() {
        return step.receiver();
    }

    @Override
    public long previous() {
        return step.previous();
    }

    @Override
    public void writeStep(Sink sink) {
        step.writeStep(sink);
    }

    @Override
    public boolean isBeginning() {
        return true;
    }

    @Override
    public boolean hasSucceeded() {
        return true;
    }

    @Override
    public Event<Wallets> compact() {
        return new SagaQueued(step.withPayerId(SagaStepped.NO_ID));
    }

    @Override
    public SourceStepped expanded(Wallets state) {
        return step.voucher().hasFrom() ? step : step.withPayerId(state.idBytesOf(step.payer()));
    }

    @Override
    public boolean isSameFact(Event<?> again) {
        return step.isSameFact(again);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return step.answer(state, moment);
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        return expanded(state).cause(state);
    }

    @Override
    public Event<Wallets> asShown() {
        return step.asShown();
    }

    @Override
    public int shownType() {
        return step.shownType();
    }

    /** The last step counts the transfer. */
    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {}
}
