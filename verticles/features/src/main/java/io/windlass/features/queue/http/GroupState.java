package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Group;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;

/** The state of a consumer group as HTTP clients see it. */
public record GroupState(
        @Property("Its members.") List<Reader> members,
        @Property("The partitions that it reads.") List<Share> partitions,
        @Property("The newest changes of who reads what.") List<Group.Change> rebalances)
        implements RecordDocument {

    /** A member. */
    record Reader(
            @Property(value = "Its id.", example = "m1") String member,
            @Property(value = "The name that it gives itself.", example = "m1") String client) {}

    /** A partition and how far it was read. */
    public record Share(
            @Property(value = "The topic.", example = "orders") String topic,
            @Property(value = "The partition.", example = "2") int partition,
            @Property(value = "The first offset that is not done.", example = "17") long committed,
            @Property(value = "The offset that the next new message gets.", example = "18")
                    long end,
            @Property(value = "How many messages are not done.", example = "1") long lag,
            @Property(value = "Who reads it; null if nobody does.", example = "m1")
                    Optional<String> member) {
        public Broker.NamedPartition lane() {
            return new Broker.NamedPartition(topic, partition);
        }

        public static Share of(
                Broker.NamedPartition lane, long committed, long end, Optional<String> member) {
            return new Share(
                    lane.topic(),
                    lane.partition(),
                    committed,
                    end,
                    Math.max(0, end - committed),
                    member);
        }
    }
}
