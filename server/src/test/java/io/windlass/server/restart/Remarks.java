package io.windlass.server.restart;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** A stateless test feature whose only event needs the newest log format. */
final class Remarks implements Feature<String> {
    private static final Answer DONE = Answer.done(out -> {});

    /** The command that logs that event. */
    record Remark() implements Command<String> {
        @Override
        public int type() {
            return 1;
        }

        @Override
        public void write(Sink sink) {}

        @Override
        public Outcome<String> decide(String state, Moment moment) {
            return Outcome.logged(new Remarked());
        }
    }

    private record Remarked() implements Event<String> {
        @Override
        public int type() {
            return 2;
        }

        @Override
        public void write(Sink sink) {}

        @Override
        public void evolve(String state, Moment moment) {}

        @Override
        public Answer answer(String state, Moment moment) {
            return DONE;
        }

        @Override
        public Command<String> cause(String state) {
            return new Remark();
        }
    }

    @Override
    public String name() {
        return "remarks";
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
        return List.of(new MessageType<>(1, 1, 1, "Remark", source -> new Remark()));
    }

    @Override
    public List<MessageType<Event<String>>> events() {
        return List.of(new MessageType<>(2, 1, FormatFeature.NEWEST, "Remarked", source -> new Remarked()));
    }

    @Override
    public List<Endpoint<String>> endpoints() {
        return List.of();
    }
}
