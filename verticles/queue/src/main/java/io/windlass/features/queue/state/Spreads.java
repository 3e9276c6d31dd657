package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.SpreadTopics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The topics whose partitions are spread over all logs. Partition {@code p} lies {@code p} logs
 * after the topic's home, in a circle. The home decides the settings, and every other log has a
 * copy. Once the queue has gained logs, new topics and partitions lie as their {@link Range} says.
 *
 * <p>The home numbers its changes and keeps each until all logs have copied it. A log copies them
 * in that order, so a repeated or late copy changes nothing.
 */
public final class Spreads {
    private static final RecordTable<Integer, Share> SHARES =
            RecordTable.of("topic-shares", Integer.class, Share.class);
    private static final RecordTable<Integer, Pending> CHANGES =
            RecordTable.of("topic-changes", Integer.class, Pending.class);
    static final List<RowType<?>> TABLES = List.of(SHARES, CHANGES);

    private static final int CHANGES_MAX = 2_000;

    private final Topics topics;
    private final Records<Integer, Share> shares;
    private final Records<Integer, Pending> changes;

    /**
     * This log has the partitions of a topic with the {@linkplain Spreading#at shift} {@code first}; without ranges,
     * every {@code logs}-th.
     *
     * @param logs the number of founded logs
     */
    record Share(int topic, int first, int logs, @Since(4) List<Range> ranges) implements TopicRow {
        boolean has(int partition) {
            return first == (ranges.isEmpty() ? partition % logs : Range.shift(ranges, partition));
        }

        @Override
        public int topicNumber() {
            return topic;
        }
    }

    /** A change that some log lacks. */
    public record Pending(
            int number,
            Topic.Id id,
            Optional<Topic.Terms> terms,
            TopicConfig config,
            @Since(4) List<Range> ranges) {
        public Change change() {
            return new Change(number, id, terms, config);
        }
    }

    /** The new settings of a topic; empty if it was deleted. */
    public record Change(int number, Topic.Id id, Optional<Topic.Terms> terms, TopicConfig config) {}

    Spreads(TableSource source, Topics topics) {
        this.topics = topics;
        this.shares = SHARES.in(source);
        this.changes = CHANGES.in(source);
    }

    public boolean has(Topic topic) {
        return shares.contains(topic.number());
    }

    /** Whether this log decides the settings of a topic. */
    public boolean isHome(Topic topic) {
        return shares.count() == 0
                || shares.find(topic.number()).map(share -> share.first == 0).orElse(true);
    }

    /** None unless the topic uses added logs. */
    public List<Range> ranges(Topic topic) {
        return shares.count() == 0
                ? List.of()
                : shares.find(topic.number()).map(Share::ranges).orElse(List.of());
    }

    /** Whether this log has a partition of a topic. */
    public boolean isHere(Topic topic, int partition) {
        return shares.count() == 0
                || shares.find(topic.number())
                        .map(share -> share.has(partition))
                        .orElse(true);
    }

    /** Whether a partition exists in another log; an edge that asks for it here is behind. */
    public boolean isElsewhere(int tenant, Broker.NamedPartition lane) {
        return shares.count() > 0
                && topics.topics
                        .find(new Topic.Id(tenant, lane.topic()))
                        .filter(topic -> lane.partition() >= 0
                                && lane.partition() < topic.terms().partitions())
                        .filter(topic -> !isHere(topic, lane.partition()))
                        .isPresent();
    }

    /** Notes that the queue has gained logs; this one is the founded log {@code index}. */
    public void gain(int founded, int index, int all) {
        topics.used(Counter.LOGS, founded);
        topics.used(Counter.LOG_INDEX, index);
        topics.used(Counter.ALL_LOGS, all);
    }

    /**
     * Places the new partitions of a topic of which this log is the home, before it is stored.
     *
     * @param logs over which a new topic is spread if the queue has gained none
     */
    public void place(Topic topic, int logs) {
        int from = topics.topics
                .find(topic.id())
                .map(old -> old.terms().partitions())
                .orElse(0);
        int all = allLogs();
        if (from == 0 && all > 0) {
            share(new Share(topic.number(), 0, logs(), List.of(new Range(0, topic.number() % all, all))));
        } else if (from == 0 && logs > 1) {
            gain(logs, topic.id().route().partition(logs).orElseThrow(), 0);
            share(new Share(topic.number(), 0, logs, List.of()));
        } else if (from < topic.terms().partitions() && Range.logs(ranges(topic)) < all) {
            List<Range> ranges = new ArrayList<>(ranges(topic));
            int unused = Math.max(logs(), Range.logs(ranges));
            if (ranges.isEmpty()) {
                ranges.add(new Range(0, 0, has(topic) ? logs() : 1));
            }
            ranges.add(new Range(from, Math.floorMod(unused - from, all), all));
            share(new Share(topic.number(), 0, logs(), List.copyOf(ranges)));
        }
    }

    private void share(Share share) {
        if (!shares.find(share.topic).equals(Optional.of(share))) {
            shares.put(share);
            count(share);
        }
    }

    /** An added log lacks older topics, so its {@link #names} must never be the newest. */
    private void count(Share changed) {
        if (changed.first < changed.logs) {
            topics.allocate(Counter.SPREAD_NAMES);
        }
    }

    /** Notes a change for the other logs if this one is the home of a spread topic. */
    void changed(Topic topic, Optional<Topic.Terms> terms) {
        if (!has(topic)) {
            return;
        }
        if (isHome(topic)) {
            int number = topics.allocate(Counter.SPREAD_CHANGES);
            changes.put(new Pending(number, topic.id(), terms, topics.configs.of(topic), ranges(topic)));
        }
        if (terms.isEmpty()) {
            count(shares.find(topic.number()).orElseThrow());
            shares.remove(topic.number());
        }
    }

    /**
     * Applies the next change of the log {@code home} in this one, which has the index {@code log}.
     */
    public void copy(Change change, List<Range> ranges, int home, int log, int logs) {
        topics.used(Counter.COPIED_FROM + home, change.number);
        Optional<Topic> before = topics.topics.find(change.id);
        if (change.terms.isEmpty()) {
            before.ifPresent(topics::remove);
            return;
        }
        if (log >= Math.max(logs, Range.logs(ranges))) {
            return;
        }
        Topic topic = new Topic(
                change.id, before.map(Topic::number).orElseGet(() -> topics.next(Counter.TOPICS)), change.terms.get());
        if (before.isEmpty() || !ranges.isEmpty()) {
            share(new Share(topic.number(), log < logs ? Math.floorMod(log - home, logs) : log, logs, ranges));
        }
        topics.put(topic, change.config);
    }

    /** The last change that this log has made. */
    public int lastChange() {
        return last(Counter.SPREAD_CHANGES);
    }

    /** The last change that this log has copied from the log {@code home}. */
    public int copiedFrom(int home) {
        return last(Counter.COPIED_FROM + home);
    }

    /** The last change that the log {@code log} has copied from this one. */
    public int copiedTo(int log) {
        return last(Counter.COPIED_TO + log);
    }

    /** Records the progress of another log, and forgets the changes that all have. */
    public void confirm(int log, int number) {
        topics.used(Counter.COPIED_TO + log, number);
        int all = others().map(this::copiedTo).min().orElseThrow();
        IntStream.rangeClosed(last(Counter.SPREAD_CHANGES_COPIED) + 1, all).forEach(changes::remove);
        topics.used(Counter.SPREAD_CHANGES_COPIED, all);
    }

    /** The number of founded logs; 0 until this one is the home of a spread topic, or knows of added logs. */
    public int logs() {
        return last(Counter.LOGS);
    }

    /** The number of logs with the added ones; 0 while this one knows of none. */
    public int allLogs() {
        return last(Counter.ALL_LOGS);
    }

    /** The index of this log, if {@link #logs} is known. */
    public int index() {
        return last(Counter.LOG_INDEX);
    }

    /** The indexes of the other logs. */
    public IntStream others() {
        return IntStream.range(0, Math.max(logs(), allLogs())).filter(log -> log != index());
    }

    /** The changes after {@code number} that some log still lacks, in order. */
    public Stream<Pending> after(int number) {
        return IntStream.rangeClosed(
                        Math.max(number, last(Counter.SPREAD_CHANGES_COPIED)) + 1, last(Counter.SPREAD_CHANGES))
                .mapToObj(one -> changes.find(one).orElseThrow());
    }

    /** Whether some log still lacks a change of a topic. */
    public boolean isChanging(Topic.Id topic) {
        return after(0).anyMatch(change -> change.id.equals(topic));
    }

    /** Whether only deletions are taken, because another log has not copied for long. */
    public boolean isFull() {
        return changes.count() >= CHANGES_MAX;
    }

    /** The version of {@link #names}. */
    public long version() {
        return topics.next(Counter.SPREAD_NAMES);
    }

    /** Committed rows only. */
    public SpreadTopics names() {
        Map<Id128, List<Range>> ranged = new HashMap<>();
        topics.byNumber.between(0, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                .filter(this::has)
                .forEach(topic -> ranged.put(SpreadTopics.name(topic.id()), ranges(topic)));
        Set<Id128> names = Set.copyOf(ranged.keySet());
        ranged.values().removeIf(List::isEmpty);
        return new SpreadTopics(
                version(), names, Optional.of(Map.copyOf(ranged)).filter(all -> !all.isEmpty()));
    }

    private int last(int kind) {
        return (int) topics.count(kind);
    }
}
