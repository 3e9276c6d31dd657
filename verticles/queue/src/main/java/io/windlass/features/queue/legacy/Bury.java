package io.windlass.features.queue.legacy;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Dead-letters messages whose last delivery timed out. Sent by the node. */
@Message(value = 0x0812, format = 2)
public record Bury(Progress.Id id) implements FreeingCommand {
    /** It adds dead letters. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Span> dead = state.readers.progress.find(id).stream()
                .flatMap(found -> found.spans().stream())
                .filter(span -> span.isDead(moment.timeNanos()))
                .toList();
        return dead.isEmpty() ? UNCHANGED : Outcome.logged(new Buried(this, dead));
    }
}
