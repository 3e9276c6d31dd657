package io.windlass.kernel.endpoint;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An edit with a {@link Preconditions#condition}: tags text | type u16 | edit. It logs the events
 * of the edit alone.
 */
record ConditionalCommand<S>(int type, String tags, Edit<S> edit) implements Command<S> {
    static <S> ConditionalCommand<S> read(int type, List<MessageType<Command<S>>> commands, Source source) {
        String tags = source.text();
        int number = source.u16();
        MessageType<Command<S>> newest = commands.stream()
                .filter(one -> one.number() == number)
                .max(Comparator.comparingInt(MessageType::version))
                .orElseThrow();
        return new ConditionalCommand<>(type, tags, (Edit<S>) newest.read(source));
    }

    @Override
    public void write(Sink sink) {
        edit.write(sink.text(tags).u16(edit.type()));
    }

    /** Other refusals take precedence (RFC 9110, 13.2.1). */
    @Override
    public Outcome<S> decide(S state, Moment moment) {
        Outcome<S> outcome = edit.decide(state, moment);
        boolean isRefused =
                outcome instanceof Outcome.Answered<S> answered && !(answered.answer() instanceof Answer.Accepted);
        return isRefused || Preconditions.hold(tags, edit.edited(state).map(Preconditions::tag))
                ? outcome
                : Outcome.refused(Preconditions.Refusal.PRECONDITION_FAILED);
    }

    @Override
    public boolean isOpening() {
        return edit.isOpening();
    }

    @Override
    public boolean isFreeing() {
        return edit.isFreeing();
    }

    @Override
    public boolean isFreeing(S decided, boolean hasReserve) {
        return edit.isFreeing(decided, hasReserve);
    }

    @Override
    public OptionalInt chargedTenant() {
        return edit.chargedTenant();
    }

    @Override
    public int bytes() {
        return edit.bytes() + tags.length();
    }

    @Override
    public long touch(S state) {
        return edit.touch(state);
    }

    @Override
    public long touchBehind(S state) {
        return edit.touchBehind(state);
    }

    @Override
    public Growth growth(S decided) {
        return edit.growth(decided);
    }

    @Override
    public Optional<Holder> holder(S decided) {
        return edit.holder(decided);
    }
}
