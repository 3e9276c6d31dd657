package io.windlass.kernel.channel;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Records that a receiver has acknowledged all messages up to a number: to u32 | number u64.
 *
 * @param system the sending feature
 * @param to the address of the receiver
 * @param number the newest acknowledged message
 */
record Confirm<S extends ChannelState>(int system, int to, long number) implements Command<S>, FreesSpace {
    private static final int TYPE = 0x7F;

    static int type(int system) {
        return system << 8 | TYPE;
    }

    @Override
    public int type() {
        return type(system);
    }

    @Override
    public void write(Sink sink) {
        sink.u32(to).u64(number);
    }

    @Override
    public Outcome<S> decide(S state, Moment moment) {
        return number > state.channels().confirmed(to)
                ? Outcome.logged(new Confirmed<>(this))
                : Outcome.answered(Answer.done());
    }

    static <S extends ChannelState> Confirm<S> read(int system, Source source) {
        return new Confirm<>(system, source.u32(), source.u64());
    }

    @Override
    public boolean isContinuation() {
        return true;
    }
}
