package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.LinkedStep;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;

/**
 * A Saga of a batch has reserved its amount and joined an open run. It has the layout of {@link SagaStepped},
 * so the {@code step} that is read from a log lacks the id of its payer.
 */
@Message(value = SagaQueued.TYPE, format = 5)
public record SagaQueued(SourceStepped step) implements WalletEvent, LinkedStep {
    static final int TYPE = 0x01D3;

    @Override
    public int type() {
        return TYPE;
    }

    @Override
    public void write(Sink sink) {
        SagaStep.of(step, /* isQueued= */ true).write(sink);
    }

    static SagaQueued read(Source source) {
        return new SagaQueued((SourceStepped) SagaStepped.read(source).step());
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        SagaStep.of(step, /* isQueued= */ true).evolve(state, moment);
    }

    @Override
    public long previous() {
        return step.previous();
    }

    @Override
    public Event<Wallets> compact() {
        return new SagaQueued(step.with(step.voucher().without(/* isPayer= */ true)));
    }

    @Override
    public Event<Wallets> expanded(Wallets state) {
        return new SagaStepped(step).expanded(state);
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
}
