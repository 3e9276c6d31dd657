package io.windlass.server.restart;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.feature.FinalFileFeature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/** A test feature with events of any chosen size, which throws at any chosen step. */
final class Letters implements FinalFileFeature<String> {
    /** The overhead of an event in bytes: its header and its word count. */
    static final int HEAD_BYTES = 12;

    /** The step at which a letter causes an exception. */
    enum Bug {
        NONE,
        TOUCH,
        DECIDE,
        WRITE,
        EVOLVE,
        ANSWER,
        SETTLE,
        FILE;

        void here(Bug place) {
            if (this == place) {
                throw new IllegalStateException("a bug in " + place);
            }
        }
    }

    private final Bug bug;

    /** Creates a feature that throws at {@code bug}, whatever is sent. */
    Letters(Bug bug) {
        this.bug = bug;
    }

    @Override
    public Optional<FinalFile> finalFile(String committed, long after) {
        bug.here(Bug.FILE);
        return Optional.empty();
    }

    /** A command whose event has a payload of {@code bytes} bytes. */
    record Letter(int bytes, Bug bug) implements Command<String> {
        @Override
        public int type() {
            return 1;
        }

        @Override
        public long touch(String state) {
            bug.here(Bug.TOUCH);
            return 0;
        }

        @Override
        public void write(Sink sink) {
            sink.u32(bytes);
        }

        @Override
        public Outcome<String> decide(String state, Moment moment) {
            bug.here(Bug.DECIDE);
            return Outcome.logged(new Sent(bytes, bug));
        }
    }

    /** The event of a letter. */
    record Sent(int bytes, Bug bug) implements Event<String> {
        static Sent read(Source source) {
            int bytes = source.u32();
            source.position(source.position() + bytes);
            return new Sent(bytes, Bug.NONE);
        }

        @Override
        public int type() {
            return 2;
        }

        @Override
        public void write(Sink sink) {
            sink.u32(bytes).raw(new byte[bytes]);
            bug.here(Bug.WRITE);
        }

        @Override
        public void evolve(String state, Moment moment) {
            bug.here(Bug.EVOLVE);
        }

        @Override
        public Answer answer(String state, Moment moment) {
            bug.here(Bug.ANSWER);
            return Answer.done(out -> out.number("bytes", bytes));
        }

        @Override
        public Answer settled(String committed, Answer answer) {
            bug.here(Bug.SETTLE);
            return answer;
        }

        @Override
        public Command<String> cause(String state) {
            return new Letter(bytes, bug);
        }
    }

    @Override
    public String name() {
        return "letters";
    }

    @Override
    public String group() {
        return "";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of();
    }

    @Override
    public String state(TableSource source) {
        return "";
    }

    @Override
    public List<MessageType<Command<String>>> commands() {
        return List.of(new MessageType<>(1, 1, 1, "Letter", source -> new Letter(source.u32(), Bug.NONE)));
    }

    @Override
    public List<MessageType<Event<String>>> events() {
        return List.of(new MessageType<>(2, 1, 1, "Sent", Sent::read));
    }

    @Override
    public List<Endpoint<String>> endpoints() {
        return List.of();
    }
}
