package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Lag;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;

/**
 * Whether a group has unfinished messages or dead letters in a log, among the topics that it polls by HTTP. A topic
 * whose retention has overtaken the group does not count: a new group would start at the same message, and an abandoned
 * one would otherwise stay as long as messages arrive.
 */
record HasWork(Group.Id group) implements RowLookup<Topics, Boolean> {
    @Override
    public Boolean read(Topics rows, Moment now) {
        return rows.readers.progressOf(rows.readers.group(group)).stream()
                .filter(one ->
                        rows.deliveries.open.isPolled(one.id()) || !one.spans().isEmpty() || hasLetters(rows, one.id()))
                .filter(one -> !isOvertaken(rows, one))
                .map(one -> one.id().topic())
                .distinct()
                .flatMap(number -> rows.numbered(number).stream())
                .flatMap(topic -> rows.lanesHere(topic).stream())
                .anyMatch(lane ->
                        Lag.of(rows, group, lane).messages() > 0 || hasLetters(rows, Progress.Id.of(group, lane.id())));
    }

    private static boolean isOvertaken(Topics rows, Progress progress) {
        return rows.numbered(progress.id().topic())
                .map(topic -> rows.lane(topic, progress.id().partition()).start())
                .filter(start -> start > 0 && start >= progress.next())
                .isPresent();
    }

    private static boolean hasLetters(Topics rows, Progress.Id id) {
        return rows.deliveries.letters.count(id) > 0;
    }
}
