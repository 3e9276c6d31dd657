package io.windlass.features.queue.http;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;

/** The state of a consumer group as HTTP clients see it. */
public record GroupState(
        @Property("Its members.") List<Reader> members,
        @Property("Its assigned partitions.") List<Share> partitions,
        @Property("The latest rebalances.") List<Group.Change> rebalances)
        implements RecordDocument {

    /** A member. */
    record Reader(
            @Property(value = "Its id.", example = "m1") String member,

            @Property(value = "The member id that the consumer chose.", example = "m1")
            String client) {}

    /** A partition and how far it was read. */
    public record Share(
            @Property(value = "The topic.", example = "orders")
            String topic,

            @Property(value = "The partition.", example = "2")
            int partition,

            @Property(value = "The committed offset: the first one that is not acknowledged.", example = "17")
            long committed,

            @Property(value = "The end offset, which the next new message gets.", example = "18")
            long end,

            @Property(value = "The consumer lag: the number of undelivered and open messages.", example = "1")
            long lag,

            @Property(value = "The assigned member; null if there is none.", example = "m1")
            Optional<String> member) {
        public Broker.NamedPartition lane() {
            return new Broker.NamedPartition(topic, partition);
        }

        /** Returns a copy with the undelivered messages up to a later end. */
        public Share until(long laterEnd) {
            return new Share(topic, partition, committed, laterEnd, lag + Math.max(0, laterEnd - end), member);
        }
    }
}
