package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.spi.queue.Broker;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes the oldest messages of a partition.
 *
 * @param offset the first one that stays, or {@link #ALL}
 * @param isPurge whether delayed messages that still wait go too
 * @param located needed if {@code offset} is in the stored part of the index
 */
@Message(value = 0x0831, format = 3)
public record DeleteMessages(Topic.Id topic, int partition, long offset, boolean isPurge, Optional<Located> located)
        implements FreeingCommand {
    /** The offset that stands for the end of the partition. */
    public static final long ALL = -1;

    private static final Unavailable MOVED = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "the partition has changed meanwhile: send the same request again");

    /**
     * The batch with the offset, as a worker has found it while the lane began at {@code start}.
     */
    public record Located(TopicPartition.Id lane, long start, LaneIndex.Expiry expiry) {}

    /** Reads the index if need be, and deletes. */
    public Step<Topics, Answer> run(Spreading spread) {
        Route route = spread.route(topic, partition);
        return Plan.find(route, new Locate(this))
                .then(found -> Plan.submit(route, new DeleteMessages(topic, partition, offset, isPurge, found)))
                .recover(why -> why.equals(MOVED) ? Plan.retry(() -> run(spread), why) : Plan.refuse(why));
    }

    private record Locate(DeleteMessages wanted) implements Lookup<Topics, Located> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Located> found) {
            Optional<TopicPartition> stored = wanted.lane(rows)
                    .filter(lane -> wanted.offset > lane.start() && rows.indexes.isStored(lane, wanted.offset));
            if (stored.isEmpty()) {
                return Lookup.done();
            }
            TopicPartition lane = stored.get();
            LaneIndex index = rows.indexes.from(lane, wanted.offset, 1);
            return QueueLog.trace(log -> {
                Located located = new Located(lane.id(), lane.start(), index.before(log, wanted.offset));
                return later -> Lookup.done(found, located);
            });
        }
    }

    Optional<TopicPartition> lane(Topics state) {
        return state.lane(topic.tenant(), new Broker.NamedPartition(topic.topic(), partition));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        if (state.spreads.isElsewhere(topic.tenant(), new Broker.NamedPartition(topic.topic(), partition))) {
            return Outcome.answered(SharedTable.STALE);
        }
        Optional<TopicPartition> found = lane(state);
        if (found.isEmpty()) {
            return Outcome.refused(
                    state.topics.contains(topic) ? QueueRejection.PARTITION_NOT_FOUND : QueueRejection.TOPIC_NOT_FOUND);
        }
        TopicPartition lane = found.get();
        if (!state.configs.of(lane.id().topic()).isDeleting()) {
            return Outcome.refused(QueueRejection.TOPIC_ONLY_COMPACTED);
        }
        if (offset > lane.end() || offset < ALL) {
            return Outcome.refused(QueueRejection.OFFSET_AHEAD);
        }
        return decide(state, lane, Math.max(lane.start(), offset == ALL ? lane.end() : offset));
    }

    private Outcome<Topics> decide(Topics state, TopicPartition lane, long start) {
        if (start == lane.start()) {
            MessagesDeleted none = new MessagesDeleted(this, start, Optional.empty());
            return isPurge && state.lane(lane.id()).isPresent()
                    ? Outcome.logged(none)
                    : Outcome.answered(none.answer());
        }
        if (!state.indexes.isStored(lane, start)) {
            PartitionEmptied all = new PartitionEmptied(this, start, state.indexes.allStored(lane));
            return start == lane.end() ? Outcome.preferring(all, all.deletion()) : Outcome.logged(all.deletion());
        }
        return located.filter(one -> one.lane.equals(lane.id()) && one.start == lane.start())
                .filter(one ->
                        one.expiry.version() == state.compactions.of(lane).version())
                .map(one -> Outcome.logged(new MessagesDeleted(this, start, Optional.of(one.expiry))))
                .orElseGet(() -> Outcome.answered(MOVED));
    }
}
