package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.topic.SpreadTopics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The topics whose partitions are spread over all logs. Partition {@code p} lies {@code p} logs
 * after the topic's home, in a circle. The home decides the settings, and every other log has a
 * copy.
 *
 * <p>The home numbers its changes and keeps each until all logs have copied it. A log copies them
 * in that order, so a repeated or late copy changes nothing.
 */
public final class Spreads {
    private static final RecordTable<Integer, Share> SHARES =
            RecordTable.of("topic-shares", Integer.class, Share.class);
    private static final RecordTable<Integer, Change> CHANGES =
            RecordTable.of("topic-changes", Integer.class, Change.class);
    static final List<RowType<?>> TABLES = List.of(SHARES, CHANGES);

    private static final int CHANGES_MAX = 2_000;

    private final Topics topics;
    private final Records<Integer, Share> shares;
    private final Records<Integer, Change> changes;

    /** This log has every {@code logs}-th partition of a topic, beginning with {@code first}. */
    record Share(int topic, int first, int logs) {}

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
        return isHere(topic, 0);
    }

    /** Whether this log has a partition of a topic. */
    public boolean isHere(Topic topic, int partition) {
        return shares.count() == 0
                || shares.find(topic.number())
                        .map(share -> partition % share.logs == share.first)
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

    /** Spreads a new topic of which this log is the home. */
    public void begin(Topic topic, int logs) {
        topics.used(Counter.LOGS, logs);
        topics.used(Counter.LOG_INDEX, topic.id().route().partition(logs).orElseThrow());
        share(topic, 0, logs);
    }

    private void share(Topic topic, int first, int logs) {
        shares.put(new Share(topic.number(), first, logs));
        topics.allocate(Counter.SPREAD_NAMES);
    }

    /** Notes a change for the other logs if this one is the home of a spread topic. */
    void changed(Topic topic, Optional<Topic.Terms> terms) {
        if (!has(topic)) {
            return;
        }
        if (isHome(topic)) {
            int number = topics.allocate(Counter.SPREAD_CHANGES);
            changes.put(new Change(number, topic.id(), terms, topics.configs.of(topic)));
        }
        if (terms.isEmpty()) {
            shares.remove(topic.number());
            topics.allocate(Counter.SPREAD_NAMES);
        }
    }

    /**
     * Applies the next change of the log {@code home} in this one, which has the index {@code log}.
     */
    public void copy(Change change, int home, int log, int logs) {
        topics.used(Counter.COPIED_FROM + home, change.number);
        Optional<Topic> before = topics.topics.find(change.id);
        if (change.terms.isEmpty()) {
            before.ifPresent(topics::remove);
            return;
        }
        Topic topic = new Topic(
                change.id, before.map(Topic::number).orElseGet(() -> topics.next(Counter.TOPICS)), change.terms.get());
        if (before.isEmpty()) {
            share(topic, Math.floorMod(log - home, logs), logs);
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

    /** The number of logs; 0 if this one has never been the home of a spread topic. */
    public int logs() {
        return last(Counter.LOGS);
    }

    /** The index of this log, if {@link #logs} is known. */
    public int index() {
        return last(Counter.LOG_INDEX);
    }

    /** The indexes of the other logs. */
    public IntStream others() {
        return IntStream.range(0, logs()).filter(log -> log != index());
    }

    /** The changes after {@code number} that some log still lacks, in order. */
    public Stream<Change> after(int number) {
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
        Set<Id128> names = new HashSet<>();
        topics.byNumber.between(0, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                .filter(this::has)
                .forEach(topic -> names.add(SpreadTopics.name(topic.id())));
        return new SpreadTopics(version(), Set.copyOf(names));
    }

    private int last(int kind) {
        return (int) topics.count(kind);
    }
}
