package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.index.BatchLocations;
import io.windlass.features.queue.state.index.IndexPage;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.index.StoredIndex;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicConfigs;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The queue's state: topics and the index of their messages in the log. */
public final class Topics {
    public static final List<RowType<?>> TABLES = Stream.<List<RowType<?>>>of(
                    List.of(
                            Topic.ROWS,
                            Counter.ROWS,
                            TopicPartition.ROWS,
                            IndexPage.ROWS,
                            SentId.ROWS,
                            Delayed.ROWS,
                            Producer.ROWS,
                            DeadLetter.ROWS),
                    ConsumerGroups.TABLES,
                    List.of(
                            StoredIndex.ROWS,
                            IdWindow.ROWS,
                            UsedId.ROWS,
                            TopicConfigs.ROWS,
                            Compaction.ROWS,
                            OpenKeys.ROWS,
                            Purge.ROWS),
                    Spreads.TABLES,
                    SendOutbox.TABLES,
                    Transactions.TABLES,
                    TimeBounds.TABLES,
                    List.of(LargeBatch.ROWS, OffsetGaps.ROWS, RosterEntry.ROWS, PolledLane.ROWS, Backlog.ROWS),
                    List.of(Epochs.ROWS, Delivery.ROWS))
            .flatMap(List::stream)
            .toList();

    private static final int TRIMMED_MAX = 4_096;

    public final Records<Topic.Id, Topic> topics;
    public final NameIndex<Topic> topicsByName;
    public final Records<SentId.Id, SentId> sentIds;
    public final Records<Delayed.Id, Delayed> delayed;
    public final Records<Producer.Id, Producer> producers;
    public final SortedRecords<Producer> producersByUse;
    final SortedRecords<Topic> byNumber;
    public final SortedRecords<SentId> sentIdsByEnd;
    public final DelaySchedule schedule = new DelaySchedule(this);

    public final SortedRecords<TopicPartition> lanesByDueTime;
    public final LongPolls<TopicPartition.Id, TopicPartition> arrivals = new LongPolls<>(TopicPartition::id);
    public final ConsumerGroups readers;
    public final Deliveries deliveries;
    public final Indexes indexes;
    public final MessageIds messageIds;
    public final Spreads spreads;
    public final SendOutbox outbox;
    public final Compactions compactions;
    public final Transactions transactions;
    public final TopicConfigs configs;
    public final Records<TopicPartition.Id, Purge> purges;
    public final Records<TopicPartition.Id, OffsetGaps> gaps;
    public final Records<TopicPartition.Id, Epochs> epochs;
    public final TimeBounds timestamps;
    public final Records<Long, LargeBatch> largeBatches;
    public final RowHolders holders = new RowHolders(this);
    public final OrphanSearch orphans = new OrphanSearch(this);

    private final Records<Integer, Counter> counters;
    private final Records<TopicPartition.Id, TopicPartition> lanes;
    private final Records<IndexPage.Id, IndexPage> pages;

    public Topics(TableSource source) {
        this.topics = Topic.ROWS.in(source);
        this.topicsByName =
                topics.namedBy(row -> row.id().tenant(), row -> row.id().topic());
        this.counters = Counter.ROWS.in(source);
        this.lanes = TopicPartition.ROWS.in(source);
        this.sentIds = SentId.ROWS.in(source);
        this.delayed = Delayed.ROWS.in(source);
        this.indexes = new Indexes(source, lanes, this);
        this.compactions = new Compactions(source, this);
        this.transactions = new Transactions(source, this);
        this.pages = indexes.pages;
        this.messageIds = new MessageIds(source, this);
        this.spreads = new Spreads(source, this);
        this.outbox = new SendOutbox(source);
        this.purges = Purge.ROWS.in(source);
        this.gaps = OffsetGaps.ROWS.in(source);
        this.epochs = Epochs.ROWS.in(source);
        this.largeBatches = LargeBatch.ROWS.in(source);
        this.configs = new TopicConfigs(source);
        this.timestamps = new TimeBounds(source, this);
        this.producers = Producer.ROWS.in(source);
        this.producersByUse = producers.sortedBy(Producer::usedAtNanos);
        this.byNumber = topics.sortedBy(Topic::number);
        this.sentIdsByEnd = sentIds.sortedBy(SentId::endsAtNanos);
        delayed.follow(schedule);

        this.lanesByDueTime = lanes.sortedBy(TopicPartition::dueAtNanos);
        lanes.follow(arrivals);
        this.readers = new ConsumerGroups(source, this);
        lanes.follow(readers.polls);
        this.deliveries = new Deliveries(source, this);
    }

    long count(int kind) {
        return counters.find(kind).map(Counter::value).orElse(0L);
    }

    /** Returns the next number of the {@link Counter} {@code kind}, without allocating it. */
    public int next(int kind) {
        return (int) count(kind) + 1;
    }

    /** Marks {@code number} as allocated. */
    public void used(int kind, long number) {
        if (number > count(kind)) {
            counters.put(new Counter(kind, number));
        }
    }

    /** Allocates the next number of a {@link Counter}. */
    int allocate(int kind) {
        int number = next(kind);
        used(kind, number);
        return number;
    }

    /** The number in producer ids and receipts that keeps them apart from those before a restore. */
    public int incarnation() {
        return (int) count(Counter.INCARNATION);
    }

    /** The time of the last restore; 0 if there was none. */
    public long restoredAtNanos() {
        return count(Counter.RESTORED_AT);
    }

    /** Begins an incarnation. */
    public void restored(int incarnation, long nowNanos) {
        counters.put(new Counter(Counter.INCARNATION, incarnation));
        counters.put(new Counter(Counter.RESTORED_AT, nowNanos));
    }

    /** The id of the producer with a number. */
    public long producerId(int number) {
        return ((long) incarnation() << Integer.SIZE) | number;
    }

    /** Whether a producer has got its id since the last restore. */
    public boolean isCurrent(long producerId) {
        return producerId >>> Integer.SIZE == incarnation();
    }

    /** A version that increases when a topic is created, deleted or given more partitions. */
    public long changes() {
        return count(Counter.CHANGES);
    }

    /** Stores a topic with its config. */
    public void put(Topic topic, TopicConfig config) {
        configs.put(topic, config);
        put(topic);
    }

    /** Stores a topic, which keeps its config. */
    public void put(Topic topic) {
        Optional<Topic> before = topics.find(topic.id());
        if (before.isEmpty()
                || before.get().terms().partitions() < topic.terms().partitions()) {
            used(Counter.TOPICS, topic.number());
            allocate(Counter.CHANGES);
        }
        TopicPartition.Keeping keeping = keeping(topic);
        lanes(topic).forEach(lane -> lanes.put(lane.with(keeping, indexes.oldest(lane))));
        topics.put(topic);
        messageIds.changed(topic);
        spreads.changed(topic, Optional.of(topic.terms()));
    }

    private TopicPartition.Keeping keeping(Topic topic) {
        return configs.of(topic).keeping(topic.terms().retention());
    }

    /** Removes a topic; its messages are trimmed incrementally. */
    public void remove(Topic topic) {
        topics.remove(topic.id());
        messageIds.removed(topic);
        configs.remove(topic);
        counters.removeIfPresent(Counter.TOPIC_DELIVERED_UNTIL - topic.number());
        spreads.changed(topic, Optional.empty());
        allocate(Counter.CHANGES);
        for (TopicPartition lane : lanes(topic).toList()) {
            timestamps.remove(lane.id());
            purges.removeIfPresent(lane.id());
            gaps.removeIfPresent(lane.id());
            epochs.removeIfPresent(lane.id());
            compactions.remove(lane.id());
            if (lane.isEmpty()) {
                pages.removeIfPresent(IndexPage.Id.of(lane.id(), lane.lastPage()));
                lanes.remove(lane.id());
            } else {
                lanes.put(lane.with(lane.keeping().deleted(), indexes.oldest(lane)));
            }
        }
    }

    /** The committed topics of a tenant whose home this log is. */
    public List<Topic> topics(int tenant) {
        return topicsHere(tenant).stream().filter(spreads::isHome).toList();
    }

    private Stream<TopicPartition> lanes(Topic topic) {
        return IntStream.range(0, topic.terms().partitions())
                .mapToObj(partition -> lanes.find(new TopicPartition.Id(topic.number(), partition)))
                .flatMap(Optional::stream);
    }

    public TopicPartition lane(Topic topic, int partition) {
        return lanes.find(new TopicPartition.Id(topic.number(), partition))
                .orElseGet(() -> TopicPartition.empty(topic, partition, keeping(topic)));
    }

    /** A partition of this log by the name of its topic. */
    public Optional<TopicPartition> lane(int tenant, Broker.NamedPartition named) {
        return topics.find(new Topic.Id(tenant, named.topic()))
                .filter(topic -> named.partition() >= 0
                        && named.partition() < topic.terms().partitions())
                .filter(topic -> spreads.isHere(topic, named.partition()))
                .map(topic -> lane(topic, named.partition()));
    }

    /** The partitions of a topic that this log has. */
    public List<TopicPartition> lanesHere(Topic topic) {
        return IntStream.range(0, topic.terms().partitions())
                .filter(partition -> spreads.isHere(topic, partition))
                .mapToObj(partition -> lane(topic, partition))
                .toList();
    }

    public Optional<TopicPartition> lane(TopicPartition.Id id) {
        return lanes.find(id);
    }

    /** The topic with a number; committed rows only. */
    public Optional<Topic> numbered(int number) {
        return byNumber.between(number, number, 1).stream().findFirst();
    }

    /** The name of a lane whose topic exists; committed rows only. */
    public Optional<Broker.NamedPartition> name(TopicPartition.Id lane) {
        return numbered(lane.topic())
                .map(topic -> new Broker.NamedPartition(topic.id().topic(), lane.partition()));
    }

    /** Up to {@code limit} committed lanes, from a place that {@code seed} chooses. */
    public List<TopicPartition> someLanes(long seed, int limit) {
        return lanes.sample(seed, limit);
    }

    /** The offset below which no transaction is open. */
    public long stableEnd(TopicPartition lane) {
        return Math.max(lane.start(), transactions.firstOpen(lane.id()).orElse(lane.end()));
    }

    /** Appends a batch of {@code count} messages. {@code place} must start at the end of the lane. */
    public void append(TopicPartition lane, BatchLocation place, long count) {
        Optional<IndexPage> last = pages.find(IndexPage.Id.of(lane.id(), lane.lastPage()));
        boolean fits = last.isPresent() && last.get().places().takes(place);
        long number = last.isEmpty() || fits ? lane.lastPage() : lane.lastPage() + 1;
        BatchLocations places = fits ? last.get().places().with(place) : BatchLocations.of(place);
        pages.put(new IndexPage(IndexPage.Id.of(lane.id(), number), places));
        lanes.put(lane.appended(number, count, place));
    }

    /** The state of the batch's producer, if it is idempotent and known. */
    public Optional<Producer> producer(Topic topic, int partition, Batch batch) {
        return batch.producer() == Batch.NO_PRODUCER
                ? Optional.empty()
                : producers.find(new Producer.Id(topic.number(), partition, batch.producer()));
    }

    /** Records a batch for deduplication if its producer is idempotent. */
    public void count(TopicPartition lane, Batch batch, BatchLocation place) {
        if (batch.producer() != Batch.NO_PRODUCER) {
            Producer.Id id = new Producer.Id(lane.id().topic(), lane.id().partition(), batch.producer());
            long offset = place.offset();
            producers.put(Producer.after(producers.find(id), id, batch, offset, place.timeNanos()));
        }
    }

    /** Stores a delayed message and its lane, which may not have a row yet. */
    public void delay(Delayed message, TopicPartition lane) {
        delayed.put(message);
        if (deliveries.isRevised()) {
            used(Counter.DELAYED_UNTIL, message.deliverAtNanos());
        }
        lanes.put(lane);
    }

    /** Gives a lane a row if it has none. */
    public void keep(TopicPartition lane) {
        if (!lanes.contains(lane.id())) {
            lanes.put(lane);
        }
    }

    /**
     * Returns the lane's start offset after dropping up to {@link #TRIMMED_MAX} expired batches. A
     * stored index is trimmed by {@link Indexes#trim} instead.
     */
    public long expiredBefore(TopicPartition lane, long nowNanos) {
        if (indexes.isStored(lane)) {
            return lane.start();
        }
        TopicPartition left = lane;
        for (int i = 0; i < TRIMMED_MAX && left.hasExpired(indexes.oldest(left), nowNanos); i++) {
            left = withoutOldest(left);
        }
        return left.start();
    }

    /**
     * Removes the batches before {@code start}, and the lane itself once a deleted topic's lane is
     * empty.
     */
    public void trim(TopicPartition lane, long start) {
        TopicPartition left = lane;
        while (left.start() < start) {
            indexes.forgetDelayed(indexes.oldest(left));
            left = withoutOldest(left);
        }
        boolean isOver = left.isEmpty() && left.keeping().isDeleted();
        indexes.removePages(lane, isOver ? left.lastPage() + 1 : left.firstPage());
        if (isOver) {
            lanes.remove(lane.id());
        } else {
            lanes.put(left.with(left.keeping(), indexes.oldest(left)));
        }
    }

    /**
     * Removes the messages before {@code offset}. The batch that holds it stays whole, and the lane
     * then starts within it.
     *
     * @param stored what goes of the stored part of the index, if the lane has one
     */
    public void deleteBefore(TopicPartition lane, long offset, Optional<LaneIndex.Expiry> stored) {
        stored.ifPresent(expiry -> indexes.trim(lane, expiry));
        TopicPartition left = lane(lane.id()).orElseThrow();
        if (!indexes.isStored(left)) {
            trim(left, offset == left.end() ? offset : indexes.batchStart(left, offset));
            left = lane(lane.id()).orElseThrow();
        }
        lanes.put(left.trimmed(left.firstPage(), offset, 0));
    }

    /** All committed topics of a tenant of which this log has a copy. */
    public List<Topic> topicsHere(int tenant) {
        return topicsHere().stream()
                .filter(topic -> topic.id().tenant() == tenant)
                .toList();
    }

    /** The same of all tenants. */
    public List<Topic> topicsHere() {
        return byNumber.between(0, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private TopicPartition withoutOldest(TopicPartition lane) {
        long page = lane.firstPage();
        BatchLocations places = indexes.places(lane, page);
        int index = places.holding(lane.start());
        int bytes = places.at(index).bytes();
        if (index + 1 < places.count()) {
            return lane.trimmed(page, places.offset(index + 1), bytes);
        }
        return page == lane.lastPage()
                ? lane.trimmed(page, lane.end(), bytes)
                : lane.trimmed(page + 1, indexes.places(lane, page + 1).offset(0), bytes);
    }
}
