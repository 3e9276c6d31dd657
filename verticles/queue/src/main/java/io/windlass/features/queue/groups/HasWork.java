package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Lag;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;

/** Whether a group has unfinished messages or dead letters in a log, among the topics that it polls by HTTP. */
record HasWork(Group.Id group) implements RowLookup<Topics, Boolean> {
    @Override
    public Boolean read(Topics rows, Moment now) {
        return rows.readers.progressOf(rows.readers.group(group)).stream()
                .filter(one ->
                        rows.deliveries.open.isPolled(one.id()) || !one.spans().isEmpty() || hasLetters(rows, one.id()))
                .map(one -> one.id().topic())
                .distinct()
                .flatMap(number -> rows.numbered(number).stream())
                .flatMap(topic -> rows.lanesHere(topic).stream())
                .anyMatch(lane ->
                        Lag.of(rows, group, lane).messages() > 0 || hasLetters(rows, Progress.Id.of(group, lane.id())));
    }

    private static boolean hasLetters(Topics rows, Progress.Id id) {
        return rows.deliveries.letters.count(id) > 0;
    }
}
