package io.windlass.server.simulation.harness;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/**
 * A command that logs what it logs during an upgrade, so that both ways of a transfer meet in one
 * run.
 */
record Upgrading<S>(LastingCommand<S> command) implements LastingCommand<S> {
    /** Takes the old way for a third of the ids; a retry in a packed batch may take the new one. */
    static <S> Command<S> sometimes(Command<S> command) {
        return command instanceof LastingCommand<S> lasting
                        && lasting.outcomeKey().hashCode() % 3 == 0
                ? new Upgrading<>(lasting)
                : command;
    }

    @Override
    public Outcome<S> decide(S state, Moment moment) {
        Outcome<S> outcome = command.decide(state, moment);
        return outcome instanceof Outcome.Logged<S> logged && !logged.fallback().isEmpty()
                ? new Outcome.Logged<>(logged.fallback())
                : outcome;
    }

    @Override
    public int type() {
        return command.type();
    }

    @Override
    public void write(Sink sink) {
        command.write(sink);
    }

    @Override
    public int bytes() {
        return command.bytes();
    }

    @Override
    public long touch(S state) {
        return command.touch(state);
    }

    @Override
    public long touchBehind(S state) {
        return command.touchBehind(state);
    }

    @Override
    public Optional<Answer> mismatch(S state, Event<S> first, Moment moment) {
        return command.mismatch(state, first, moment);
    }

    @Override
    public Key outcomeKey() {
        return command.outcomeKey();
    }

    @Override
    public boolean isOpen(S committed) {
        return command.isOpen(committed);
    }

    @Override
    public boolean isAwaited() {
        return command.isAwaited();
    }
}
