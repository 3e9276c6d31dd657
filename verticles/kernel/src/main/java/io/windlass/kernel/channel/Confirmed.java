package io.windlass.kernel.channel;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;

/**
 * A receiver has acknowledged all messages up to a number, so the sender deletes them.
 *
 * @param cause the command, whose layout it has
 */
record Confirmed<S extends ChannelState>(Confirm<S> cause) implements Event<S> {
    private static final int TYPE = 0xFF;

    static int type(int system) {
        return system << 8 | TYPE;
    }

    @Override
    public int type() {
        return type(cause.system());
    }

    @Override
    public void write(Sink sink) {
        cause.write(sink);
    }

    @Override
    public void evolve(S state, Moment moment) {
        for (long taken = state.channels().confirmed(cause.to()) + 1; taken <= cause.number(); taken++) {
            state.acknowledged(cause.to(), taken, moment);
        }
        state.channels().confirm(cause.to(), cause.number());
    }

    @Override
    public Confirm<S> cause(S state) {
        return cause;
    }
}
