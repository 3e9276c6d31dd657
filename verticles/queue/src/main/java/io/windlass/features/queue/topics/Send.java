package io.windlass.features.queue.topics;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.LargeBatch;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.UsedId;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds messages to partitions of a topic. */
@Message(value = 0x0803, format = 2)
public record Send(Topic.Id topic, List<Part> parts) implements QueueCommand {
    /** The indexes of so many partitions fit into the overdraft of a small pool. */
    private static final int FEW_PARTITIONS = 100;

    private static final int HEAD_BYTES = 256;

    /** A log that has passed a time by more than this, while the node's clock has not, is ahead. */
    private static final long AHEAD_NANOS = 1_000_000_000L;

    /**
     * Messages for one partition.
     *
     * @param id the deduplication id of a single message, if any
     * @param deliverAtNanos the delivery time of a single delayed message; 0 for now
     * @param indexes the messages' indexes in the request; empty for one result per batch
     */
    public record Part(int partition, Optional<Id128> id, long deliverAtNanos, List<Integer> indexes, Batch batch) {
        int content(Topics state) {
            return id.isPresent() && state.deliveries.isRevised() ? UsedId.contentOf(batch) : 0;
        }

        /** Whether its time is to come. Its timestamp is that time, or the node's clock if that was later. */
        private boolean isEarly(long logNanos) {
            return deliverAtNanos > logNanos
                    || (deliverAtNanos > 0
                            && deliverAtNanos < logNanos - AHEAD_NANOS
                            && batch.maxTimestampMillis() == deliverAtNanos / BatchLocation.NANOS_PER_MILLI);
        }

        /** The offset at which an idempotent producer has stored this batch before. */
        private Optional<Long> original(Topics state, Topic topic) {
            return state.producer(topic, partition, batch)
                    .flatMap(known -> known.find(batch))
                    .or(() -> state.messageIds.evicted.find(topic.id(), partition, batch));
        }

        private Sent.Put again(long offset) {
            return new Sent.Put(partition, offset, false);
        }
    }

    @Override
    public int bytes() {
        return HEAD_BYTES
                + parts.stream()
                        .mapToInt(part -> part.batch.size() + HEAD_BYTES)
                        .sum();
    }

    @Override
    public long touch(Topics state) {
        List<Id128> ids = parts.stream().flatMap(part -> part.id.stream()).toList();
        if (!ids.isEmpty()) {
            state.topics
                    .find(topic)
                    .ifPresent(found -> state.messageIds.need(found, ClaimMessageIds.withClaims(state, found, ids)));
        }
        parts.forEach(part -> state.messageIds.evicted.need(topic, part.partition, part.batch));
        return 0;
    }

    /** Only delayed messages stay in memory, but the indexes of many partitions can fill it too. */
    @Override
    public Growth growth(Topics state) {
        if (delayed().isPresent()) {
            return Growth.NEW_ITEM;
        }
        int partitions = state.topics
                .find(topic)
                .map(found -> found.terms().partitions())
                .orElse(0);
        return partitions > FEW_PARTITIONS ? Growth.CHANGE : Growth.BOUNDED;
    }

    @Override
    public Optional<Holder> holder(Topics state) {
        return Optional.of(topic.holder());
    }

    /** The first part with a time of delivery. */
    public Optional<Part> delayed() {
        return parts.stream().filter(part -> part.deliverAtNanos > 0).findFirst();
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(topic);
        if (found.isEmpty()) {
            return Outcome.refused(QueueRejection.TOPIC_NOT_FOUND);
        }
        int partitions = found.get().terms().partitions();
        if (parts.stream().anyMatch(part -> part.partition >= partitions)) {
            return Outcome.answered(noPartition(partitions));
        }
        if (parts.stream().anyMatch(part -> !state.spreads.isHere(found.get(), part.partition))
                || ClaimMessageIds.areMissing(state, found.get(), parts, moment)) {
            return Outcome.answered(SharedTable.STALE);
        }
        TopicConfig config = state.configs.of(found.get());
        Optional<QueueRejection> refusal = refusal(config)
                .or(() -> transactionRefusal(state, found.get()))
                .or(() -> producerRefusal(state, found.get()));
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        Part first = parts.get(0);
        return LargeBatch.isIncomplete(state, new TopicPartition.Id(found.get().number(), first.partition), first.batch)
                ? Outcome.answered(AppendFragment.INTERRUPTED)
                : store(state, found.get(), moment);
    }

    /** The outcome after all checks have passed. */
    public Outcome<Topics> store(Topics state, Topic found, Moment moment) {
        List<Sent.Put> puts = new Putting(state, found, moment).all(parts);
        Sent sent = new Sent(state.configs.of(found).isLogAppendTime() ? stamped(moment) : this, puts);
        return puts.stream().anyMatch(Sent.Put::isNew)
                ? logged(sent, state, found, moment)
                : Outcome.answered(sent.answer(state, moment));
    }

    /**
     * The reason why a topic refuses these batches. At its default the size has no effect, because
     * HTTP takes larger batches than Kafka's clients.
     */
    public Optional<QueueRejection> refusal(TopicConfig config) {
        int bytesMax = config.maxMessageBytes();
        if (bytesMax != Batch.BYTES_MAX && parts.stream().anyMatch(part -> part.batch.wholeSize() > bytesMax)) {
            return Optional.of(QueueRejection.BATCH_TOO_LARGE);
        }
        return config.isCompacted() && parts.stream().anyMatch(part -> part.batch.lacksKey())
                ? Optional.of(QueueRejection.KEY_MISSING)
                : Optional.empty();
    }

    private Optional<QueueRejection> transactionRefusal(Topics state, Topic found) {
        Part first = parts.get(0);
        return first.batch.isTransactional()
                ? state.transactions.refusal(
                        topic.tenant(), new TopicPartition.Id(found.number(), first.partition), first.batch)
                : Optional.empty();
    }

    /** Returns a copy whose messages have the time at which they come to their partitions. */
    private Send stamped(Moment moment) {
        List<Part> all = new ArrayList<>();
        for (Part part : parts) {
            long millis = Math.max(moment.timeNanos(), part.deliverAtNanos) / BatchLocation.NANOS_PER_MILLI;
            all.add(new Part(
                    part.partition, part.id, part.deliverAtNanos, part.indexes, part.batch.withAppendTime(millis)));
        }
        return new Send(topic, all);
    }

    /** The refusal of a message for a partition that a topic with {@code partitions} lacks. */
    public static Answer noPartition(int partitions) {
        return Answer.rejected(QueueRejection.PARTITION_NOT_FOUND, out -> out.number("partitions", partitions));
    }

    /** Begins a generation of ids first, if need be. A log of format 2 has none. */
    private Outcome<Topics> logged(Sent sent, Topics state, Topic found, Moment moment) {
        if (parts.stream().allMatch(part -> part.id.isEmpty())
                || !state.messageIds.needsTurn(found, moment.timeNanos())) {
            return Outcome.logged(sent);
        }
        boolean hasWindow = state.messageIds.window(found).isPresent();
        return new Outcome.Logged<>(
                List.of(new IdsTurned(new TurnIds(topic)), sent), hasWindow ? List.of() : List.of(sent));
    }

    /** Checks only the first part, since an idempotent producer sends one batch per command. */
    private Optional<QueueRejection> producerRefusal(Topics state, Topic found) {
        Part first = parts.get(0);
        return state.producer(found, first.partition, first.batch)
                .flatMap(known -> known.refusal(first.batch))
                .filter(refusal -> first.original(state, found).isEmpty());
    }

    /** The message that a log has stored under an id. */
    static Optional<SentId> firstUse(Topics state, Topic topic, Id128 id, long nowNanos) {
        SentId.Id key = new SentId.Id(topic.number(), id);
        return state.sentIds
                .find(key)
                .or(() -> state.messageIds
                        .window(topic)
                        .flatMap(window -> state.messageIds.find(topic, window, id, nowNanos))
                        .map(used -> new SentId(key, used.partition(), used.offset(), 0, used.content())));
    }

    /** Finds the partitions in which a log has messages with these ids. */
    public record FindIds(Topic.Id topic, List<Id128> ids, long nowNanos)
            implements RowLookup<Topics, Map<Id128, Integer>> {
        @Override
        public void need(Topics state) {
            state.topics.find(topic).ifPresent(found -> state.messageIds.need(found, ids));
        }

        @Override
        public Map<Id128, Integer> read(Topics state, Moment now) {
            Map<Id128, Integer> partitions = new HashMap<>();
            Optional<Topic> found = state.topics.find(topic);
            for (Id128 id : ids) {
                found.flatMap(one -> firstUse(state, one, id, nowNanos))
                        .ifPresent(put -> partitions.put(id, put.partition()));
            }
            return partitions;
        }
    }

    /** Assigns offsets, taking earlier parts of the same command into account. */
    private static final class Putting {
        private final Topics state;
        private final Topic topic;
        private final Moment moment;
        private final Map<Integer, Long> ends = new HashMap<>();
        private final Map<Id128, SentId> ids = new HashMap<>();

        Putting(Topics state, Topic topic, Moment moment) {
            this.state = state;
            this.topic = topic;
            this.moment = moment;
        }

        List<Sent.Put> all(List<Part> parts) {
            List<Sent.Put> puts = new ArrayList<>();
            parts.forEach(part -> puts.add(put(part)));
            return puts;
        }

        private Sent.Put put(Part part) {
            Optional<Sent.Put> first = part.id
                    .flatMap(this::first)
                    .map(used -> Sent.Put.repeating(used, part.content(state)))
                    .or(() -> part.original(state, topic).map(part::again));
            if (first.isPresent()) {
                return first.get();
            }
            Sent.Put put = new Sent.Put(part.partition, offset(part), true);
            part.id.ifPresent(id -> ids.put(
                    id,
                    new SentId(
                            new SentId.Id(topic.number(), id), put.partition(), put.offset(), 0, part.content(state))));
            return put;
        }

        private Optional<SentId> first(Id128 id) {
            return Optional.ofNullable(ids.get(id)).or(() -> firstUse(state, topic, id, moment.timeNanos()));
        }

        private long offset(Part part) {
            if (part.isEarly(moment.timeNanos()) || state.schedule.isBehind(topic, part.deliverAtNanos)) {
                return SentId.DELAYED;
            }
            long offset = ends.computeIfAbsent(
                    part.partition, partition -> state.lane(topic, partition).end());
            ends.put(part.partition, offset + part.batch.count());
            return offset;
        }
    }
}
