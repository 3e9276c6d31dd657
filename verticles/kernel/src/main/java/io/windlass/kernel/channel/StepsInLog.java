package io.windlass.kernel.channel;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.LinkedStep;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads steps for one partition back from the log, along the links of their events.
 *
 * @param last the sequence of the newest step to read
 * @param taken the walk ends before this step, or when it has enough for a message
 * @param onRead gets the steps, on the partition's loop
 */
record StepsInLog<S>(long last, long taken, Consumer<Run> onRead) implements Question<S> {
    private static final int STEPS_MAX = 1_024;
    private static final int BYTES_MAX = 1 << 19;

    @Override
    public Finding<S> ask(S committed, Moment now) {
        return new Finding.Traced<>(log -> {
            Function<S, Run> run = read(log);
            return state -> {
                onRead.accept(run.apply(state));
                return new Finding.Found<>(Answer.done());
            };
        });
    }

    /** Reads the events; the result makes their steps with the committed rows. */
    Function<S, Run> read(LoggedEvents<S> log) {
        List<LoggedEvents.Logged<S>> events = new ArrayList<>();
        Sink bodies = new Sink(STEPS_MAX);
        long sequence = last;
        while (sequence > taken && events.size() < STEPS_MAX && bodies.length() < BYTES_MAX) {
            LoggedEvents.Logged<S> logged = log.at(sequence).orElseThrow();
            events.add(logged);
            logged.stored().write(bodies);
            sequence = ((LinkedStep) logged.stored()).previous();
        }
        Collections.reverse(events);
        return state ->
                Run.join(events.stream().map(logged -> step(logged, state)).toList());
    }

    private Run step(LoggedEvents.Logged<S> logged, S state) {
        RunEvent<S> event = (RunEvent<S>) logged.stored().expanded(state);
        Moment moment = logged.moment();
        return new Run.Writer(moment.partition(), event.previous())
                .add(moment.sequence(), moment.timeNanos(), event)
                .finish();
    }
}
