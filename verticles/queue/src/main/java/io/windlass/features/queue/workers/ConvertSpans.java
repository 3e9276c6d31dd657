package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Carries the open messages of an earlier format over, see {@link Spans#convert}. */
@Message(value = 0x0864, format = 5)
public record ConvertSpans(List<Progress.Id> lanes) implements FreeingCommand {
    /** Each has up to 2,000 open messages. */
    private static final int LANES_MAX = 20;

    /** The command for the first of {@code lanes} that need it. */
    static Optional<QueueCommand> due(Topics rows, Stream<Progress.Id> lanes) {
        List<Progress.Id> old =
                lanes.filter(rows.readers.spans::existIn).limit(LANES_MAX).toList();
        return old.isEmpty() ? Optional.empty() : Optional.of(new ConvertSpans(old));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Progress.Id> old =
                lanes.stream().distinct().filter(state.readers.spans::existIn).toList();
        return old.isEmpty() ? UNCHANGED : Outcome.logged(new SpansConverted(new ConvertSpans(old)));
    }

    /** Each open message of some lanes is in its row alone. */
    @Message(value = 0x08E4, format = 5)
    public record SpansConverted(ConvertSpans cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            cause.lanes.forEach(id -> state.readers.spans.convert(id, moment.timeNanos()));
        }
    }
}
