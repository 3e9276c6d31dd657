package io.windlass.features.queue;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.Lag;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A series of the queue's meters.
 *
 * @param group empty for a figure of the topic itself
 */
public record QueueFigure(Kind kind, int tenant, String topic, String group) {
    /** The pairs of a group and a topic that a log reports, and likewise its topics. */
    private static final int SERIES_MAX = 1_000;

    /** The meters. */
    public enum Kind {
        LAG,
        /** The time at which the oldest due message was appended, in nanoseconds since 1970. */
        OLDEST,
        OPEN,
        DEAD,
        EXPIRED,
        DELAYED,
        /** The messages of a topic that no group has read from. */
        UNCONSUMED
    }

    /** The sums of a group in a topic; {@code oldest} is the partition that lags most in time. */
    record Sums(
            Topic topic,
            String group,
            long lag,
            long open,
            long dead,
            long expired,
            Optional<Lag> oldest,
            boolean isPolled) {
        QueueFigure figure(Kind kind) {
            return new QueueFigure(
                    kind, Math.max(0, topic.id().tenant()), topic.id().topic(), group);
        }
    }

    /** Asks a log for the figures of its own readers and of {@code others}, and puts them into {@code values}. */
    public static Question<Topics> measure(List<SpreadReaders.Reading> others, Map<QueueFigure, Long> values) {
        return (rows, now) -> {
            putLargest(rows, Kind.DELAYED, rows.schedule.counts(), values);
            putLargest(
                    rows,
                    Kind.UNCONSUMED,
                    unconsumed(rows, readers(rows, others).keySet()),
                    values);
            List<Consumer<QueueLog>> reads = new ArrayList<>();
            for (Sums sums : largest(rows, others, any -> true)) {
                values.put(sums.figure(Kind.OPEN), sums.open);
                values.put(sums.figure(Kind.DEAD), sums.dead);
                // Kafka's consumers skip deleted messages on their own.
                if (sums.isPolled) {
                    values.put(sums.figure(Kind.EXPIRED), sums.expired);
                }
                // The mirror of a topic in Kafka does not know its end.
                if (sums.topic.id().tenant() >= 0) {
                    values.put(sums.figure(Kind.LAG), sums.lag);
                    values.put(sums.figure(Kind.OLDEST), Long.MAX_VALUE);
                }
                sums.oldest.ifPresent(lag -> {
                    LaneIndex index = rows.indexes.from(lag.lane(), lag.oldest(), SERIES_MAX);
                    reads.add(log -> index.walkAll(log, lag.oldest(), place -> {
                        boolean hasMessages = place.isVisible() && place.bytes() > Batch.HEAD;
                        if (hasMessages) {
                            values.put(sums.figure(Kind.OLDEST), place.timeNanos());
                        }
                        return !hasMessages;
                    }));
                });
            }
            return QueueLog.trace(log -> {
                reads.forEach(read -> read.accept(log));
                return later -> Lookup.done();
            });
        };
    }

    private static void putLargest(Topics rows, Kind kind, Map<Integer, Long> byTopic, Map<QueueFigure, Long> values) {
        byTopic.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SERIES_MAX)
                .forEach(count -> rows.numbered(count.getKey())
                        .map(Topic::id)
                        .ifPresent(id ->
                                values.put(new QueueFigure(kind, id.tenant(), id.topic(), ""), count.getValue())));
    }

    private static Map<Integer, Long> unconsumed(Topics rows, Set<Integer> consumed) {
        return rows.topicsHere().stream()
                .filter(topic -> topic.id().tenant() >= 0 && !consumed.contains(topic.number()))
                .collect(Collectors.toMap(
                        Topic::number,
                        topic -> rows.lanesHere(topic).stream()
                                .mapToLong(lane -> Lag.countFrom(rows, lane, lane.start()))
                                .sum()));
    }

    /** The names of the groups, by the number of their topic. */
    private static Map<Integer, Set<String>> readers(Topics rows, List<SpreadReaders.Reading> others) {
        Map<Integer, Set<String>> readers = new TreeMap<>();
        rows.readers
                .allProgress()
                .forEach(one -> readers.computeIfAbsent(one.id().topic(), none -> new TreeSet<>())
                        .add(one.group()));
        others.forEach(one -> rows.topics
                .find(one.topic())
                .ifPresent(topic -> readers.computeIfAbsent(topic.number(), none -> new TreeSet<>())
                        .add(one.group())));
        return readers;
    }

    static List<Sums> largest(Topics rows, List<SpreadReaders.Reading> others, Predicate<Topic> filter) {
        Set<SpreadReaders.Reading> polledElsewhere = new HashSet<>(others);
        List<Sums> all = new ArrayList<>();
        readers(rows, others)
                .forEach((number, groups) -> rows.numbered(number)
                        .filter(filter)
                        .ifPresent(topic -> {
                            List<TopicPartition> lanes = rows.lanesHere(topic).stream()
                                    .filter(lane -> rows.lane(lane.id()).isPresent())
                                    .toList();
                            groups.forEach(group -> all.add(sum(
                                    rows,
                                    topic,
                                    lanes,
                                    group,
                                    polledElsewhere.contains(new SpreadReaders.Reading(topic.id(), group)))));
                        }));
        return all.stream()
                .sorted(Comparator.comparingLong(one -> -one.lag - one.dead - one.expired))
                .limit(SERIES_MAX)
                .toList();
    }

    /** Members by HTTP will read each partition from its start, so those without an offset count for them alone. */
    private static Sums sum(
            Topics rows, Topic topic, List<TopicPartition> lanes, String name, boolean isPolledElsewhere) {
        Group.Id group = new Group.Id(topic.id().tenant(), name);
        boolean isPolled = isPolledElsewhere || isPolled(rows, group, lanes);
        List<Lag> lags = lanes.stream()
                .filter(lane -> isPolled || rows.readers.progress.contains(Progress.Id.of(group, lane.id())))
                .map(lane -> Lag.of(rows, group, lane))
                .toList();
        return new Sums(
                topic,
                name,
                lags.stream().mapToLong(Lag::messages).sum(),
                lags.stream().mapToLong(Lag::open).sum(),
                lanes.stream()
                        .mapToLong(lane -> rows.deliveries.letters.count(Progress.Id.of(group, lane.id())))
                        .sum(),
                lanes.stream()
                        .mapToLong(lane -> rows.deliveries.open.expired(Progress.Id.of(group, lane.id())))
                        .sum(),
                lags.stream()
                        .filter(lag ->
                                lag.messages() > 0 && lag.oldest() < lag.lane().end())
                        .min(Comparator.comparingLong(lag -> rows.indexes.sequenceNear(lag.lane(), lag.oldest()))),
                isPolled);
    }

    private static boolean isPolled(Topics rows, Group.Id group, List<TopicPartition> lanes) {
        return lanes.stream().anyMatch(lane -> rows.deliveries.open.isPolled(Progress.Id.of(group, lane.id())))
                || rows.readers.roster(rows.readers.group(group)).counts().http() > 0;
    }
}
