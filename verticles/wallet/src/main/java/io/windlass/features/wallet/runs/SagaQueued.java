package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A Saga of a batch has reserved its amount and joined an open run. It has the head of a {@link SagaStepped}, and then
 * the bytes that the run keeps: length u16 | transfer | payee 16. Readers get its {@code step}.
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
        SagaStepped.writeHead(sink.u8(SagaStepped.RESERVED), step.account().orElseThrow(), step.link());
        step.voucher().write(sink);
        sink.u128(step.payee());
    }

    static SagaQueued read(Source source) {
        SourceStepped.Kind kind = SourceStepped.Kind.of(source.u8());
        Posting payer = SagaStepped.readAccount(source);
        Link link = SagaStepped.readLink(source);
        Voucher voucher = Voucher.read(source);
        return new SagaQueued(new SourceStepped(
                kind, 0, link, payer.handle(), Optional.of(payer), source.u128(), voucher, List.of()));
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.crossings().runs().record(this, receiver(), 0, moment);
        state.post(step.account().orElseThrow(), moment.sequence());
        RunTransfers.of(state).queue(state.nameOf(step.payer()), step, moment);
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
    public Event<Wallets> expanded(Wallets state) {
        return step;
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
        return step.cause(state);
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
