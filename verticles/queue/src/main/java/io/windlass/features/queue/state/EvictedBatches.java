package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The latest batches of the {@link Producer}s that were evicted from memory. They become {@link UsedId}s, which move to
 * files, so a retry is still detected. Their generation is the day of the eviction, which lies below all generations of
 * topics. The last day with an eviction and the day before it are kept.
 */
public final class EvictedBatches {
    private final Topics topics;
    private final Rows<UsedId> used;

    EvictedBatches(Rows<UsedId> used, Topics topics) {
        this.topics = topics;
        this.used = used;
    }

    /** Returns the original offset if {@code batch} is a duplicate. */
    public Optional<Long> find(Topic.Id topic, int partition, Batch batch) {
        return keys(topic, partition, batch).stream()
                .flatMap(key -> used.lookUp(key).stream())
                .map(UsedId::offset)
                .findFirst();
    }

    /** The keys under which a batch may be kept. The next batch of a known producer has none. */
    private List<Key> keys(Topic.Id name, int partition, Batch batch) {
        long lastDay = batch.producer() == Batch.NO_PRODUCER ? 0 : topics.count(Counter.EVICTION_DAY);
        if (lastDay == 0) {
            return List.of();
        }
        return topics.topics
                .find(name)
                .map(topic -> new Producer.Id(topic.number(), partition, batch.producer()))
                .filter(producer -> !isNext(producer, batch))
                .map(producer -> id(producer, batch.producerEpoch(), batch.firstNumber(), batch.lastNumber()))
                .map(id -> generations(lastDay).stream()
                        .map(day -> UsedId.key(day, id))
                        .toList())
                .orElse(List.of());
    }

    private boolean isNext(Producer.Id producer, Batch batch) {
        return topics.producers
                .find(producer)
                .filter(known -> known.refusal(batch).isEmpty())
                .isPresent();
    }

    /** Declares the keys for {@link #find}. */
    public void need(Topic.Id topic, int partition, Batch batch) {
        keys(topic, partition, batch).forEach(used::need);
    }

    /** Declares the keys for {@link #repeated}, so that those in files are fetched together. */
    public void need(List<Producer> producers) {
        rows(producers, topics.count(Counter.EVICTION_DAY), 0).forEach(row -> used.need(key(row)));
    }

    /** The positions, among the batches of {@code producers}, of those that reuse the numbers of a kept one. */
    public List<Integer> repeated(List<Producer> producers, Moment moment) {
        long day = day(moment);
        boolean hasRows = day == topics.count(Counter.EVICTION_DAY);
        List<UsedId> rows = rows(producers, day, moment.sequence());
        Set<Key> seen = new HashSet<>();
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Key key = key(rows.get(i));
            if (!seen.add(key) || (hasRows && used.lookUp(key).isPresent())) {
                positions.add(i);
            }
        }
        return positions;
    }

    /** Adds the batches of {@code producers}, except the {@link #repeated} ones. */
    public void add(List<Producer> producers, Set<Integer> repeated, Moment moment) {
        long day = day(moment);
        topics.used(Counter.EVICTION_DAY, day);
        List<UsedId> rows = rows(producers, day, moment.sequence());
        IntStream.range(0, rows.size()).filter(i -> !repeated.contains(i)).forEach(i -> used.add(rows.get(i)));
    }

    /** The generations in a cut that are still looked up. */
    static List<Long> live(Cut cut) {
        List<Long> days = new ArrayList<>();
        Counter.ROWS.forEach(cut, counter -> {
            if (counter.kind() == Counter.EVICTION_DAY) {
                days.addAll(generations(counter.value()));
            }
        });
        return days;
    }

    private static List<Long> generations(long lastDay) {
        return lastDay == 0 ? List.of() : List.of(lastDay, lastDay - 1);
    }

    private long day(Moment moment) {
        return Math.max(
                topics.count(Counter.EVICTION_DAY),
                Duration.ofNanos(moment.timeNanos()).toDays());
    }

    private static List<UsedId> rows(List<Producer> producers, long day, long sequence) {
        List<UsedId> rows = new ArrayList<>();
        for (Producer producer : producers) {
            for (Producer.Counted batch : producer.batches()) {
                Id128 id = id(producer.id(), producer.epoch(), batch.first(), batch.last());
                rows.add(new UsedId(
                        day, id, sequence, producer.usedAtNanos(), producer.id().partition(), batch.offset(), 0));
            }
        }
        return rows;
    }

    private static Key key(UsedId row) {
        return UsedId.key(row.generation(), row.message());
    }

    /** The topic and the partition are not hashed, so that no client can forge the id of a batch in another topic. */
    private static Id128 id(Producer.Id producer, int epoch, int first, int last) {
        long session = Hashes.mix(Hashes.mix(producer.producer()) + epoch);
        return new Id128(Hashes.mix(session + pair(first, last)), pair(producer.topic(), producer.partition()));
    }

    private static long pair(int high, int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }
}
