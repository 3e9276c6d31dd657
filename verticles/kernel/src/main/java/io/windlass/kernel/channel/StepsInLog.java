package io.windlass.kernel.channel;

import io.windlass.kernel.answer.Answer;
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
            Run run = read(log);
            return state -> {
                onRead.accept(run);
                return new Finding.Found<>(Answer.done(out -> {}));
            };
        });
    }

    Run read(LoggedEvents<S> log) {
        List<Run> steps = new ArrayList<>();
        int bytes = 0;
        long sequence = last;
        while (sequence > taken && steps.size() < STEPS_MAX && bytes < BYTES_MAX) {
            LoggedEvents.Logged<S> logged = log.at(sequence).orElseThrow();
            RunEvent<S> event = (RunEvent<S>) logged.stored();
            Moment moment = logged.moment();
            Run step = new Run.Writer(moment.partition(), event.previous())
                    .add(sequence, moment.timeNanos(), event)
                    .finish();
            steps.add(step);
            bytes += step.bytes().length;
            sequence = event.previous();
        }
        Collections.reverse(steps);
        return Run.join(steps);
    }
}
