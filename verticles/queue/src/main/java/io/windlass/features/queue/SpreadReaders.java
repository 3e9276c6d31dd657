package io.windlass.features.queue;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.SpreadTopics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Consumer;

/** Asks a log which groups poll spread topics by HTTP. They also lag in the logs where they have no offset yet. */
public record SpreadReaders() implements RowLookup<Topics, List<SpreadReaders.Reading>> {
    /** A group with an offset in a topic. */
    public record Reading(Topic.Id topic, String group) {}

    /** Whether any topic is spread. */
    public static boolean mayExist(SharedTable.Source tables) {
        return !SpreadTopics.of(tables).names().isEmpty();
    }

    /** Asks all logs. */
    public static Plan<Topics> find(Consumer<List<Reading>> found) {
        return logs -> Plan.readAll(logs, new SpreadReaders())
                .then(parts ->
                        Logs.tell(found, parts.stream().flatMap(List::stream).toList()));
    }

    @Override
    public List<Reading> read(Topics rows, Moment now) {
        return QueueFigure.largest(rows, List.of(), rows.spreads::has).stream()
                .filter(QueueFigure.Sums::isPolled)
                .map(sums -> new Reading(sums.topic().id(), sums.group()))
                .toList();
    }
}
