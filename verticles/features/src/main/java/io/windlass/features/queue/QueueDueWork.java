package io.windlass.features.queue;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** The part of the queue's feature that its leader runs by itself. */
interface QueueDueWork extends Feature<Topics> {

    @Override
    default List<Command<Topics>> due(Topics committed, Deadlines deadlines) {
        return QueueTimers.of(committed, deadlines);
    }

    @Override
    default List<LoggedEvents.Maker<Topics>> dueFromLog(Topics committed, Deadlines deadlines) {
        return QueueTimers.fromLog(committed, deadlines);
    }

    @Override
    default List<Errand<Topics>> errands(Topics committed) {
        return QueueTimers.errands(committed);
    }
}
