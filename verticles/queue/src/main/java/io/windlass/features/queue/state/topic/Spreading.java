package io.windlass.features.queue.state.topic;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import java.util.List;

/**
 * Finds the logs of names and partitions. Names are hashed among the logs of the first start for ever. The logs that
 * were added since have only partitions, by the {@link Range ranges} of their topics.
 *
 * @param isWanted whether a new topic is spread even before any log is added
 * @param founded the number of logs at the first start
 */
public record Spreading(boolean isWanted, int founded, SpreadTopics topics) {
    /** No topic is spread, and no log is added. */
    public static final Spreading NONE = of(false, Integer.MAX_VALUE);

    public static Spreading of(boolean isWanted, int founded) {
        return new Spreading(isWanted, founded, SpreadTopics.NONE);
    }

    /** A copy with the topics that a node knows now. */
    public Spreading in(SharedTable.Source tables) {
        return new Spreading(isWanted, founded, SpreadTopics.of(tables));
    }

    /** The number of founded logs among {@code logs}. */
    public int founded(int logs) {
        return Math.min(logs, founded);
    }

    /** The index of a route's log among {@code logs}. */
    public int index(Route route, int logs) {
        return route.partition(founded(logs)).orElseThrow();
    }

    /** The route by a shift: founded logs count from the topic's home in a circle, and added ones by their index. */
    public Route at(Topic.Id topic, int shift) {
        return shift < founded ? topic.route().shifted(shift) : Route.at(shift);
    }

    public boolean has(Topic.Id topic) {
        return topics.has(topic);
    }

    /** The route to the log of a partition. */
    public Route route(Topic.Id topic, int partition) {
        return has(topic) ? route(topic, topics.ranges(topic), partition) : topic.route();
    }

    /** The same for a spread topic with {@code ranges}. */
    public Route route(Topic.Id topic, List<Range> ranges, int partition) {
        return ranges.isEmpty() ? topic.route().shifted(partition) : at(topic, Range.shift(ranges, partition));
    }

    /** Whether the log with this index may have partitions of a topic. */
    public boolean mayBeIn(Topic.Id topic, int index, int logs) {
        return has(topic)
                ? index < Math.max(founded, Range.logs(topics.ranges(topic)))
                : index(topic.route(), logs) == index;
    }
}
