package io.windlass.features.queue.state.topic;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/**
 * A topic: a row, and the body of answers.
 *
 * @param number identifies the topic in other rows; a recreated topic gets a new number
 */
public record Topic(Id id, int number, Terms terms) implements RecordDocument {
    public static final RecordTable<Id, Topic> ROWS = RecordTable.of("topics", Id.class, Topic.class);

    /** The maximum number of partitions. */
    public static final int PARTITIONS_MAX = 1_000;

    /** The upper bound of a topic's delivery limit. */
    public static final int DELIVERIES_MAX = 99;

    /** The longest retention: ten years. */
    static final int HOURS_MAX = 87_600;

    /** The characters of names, as Kafka allows them. */
    public static final String NAME = "^[a-zA-Z0-9._-]{1,249}$";

    private static final Holder.Kind HOLDER = new Holder.Kind("topic", "purge its messages or delete it");

    /** Identifies a topic. */
    public record Id(
            @Tenant int tenant,

            @PartitionKey @Property(value = "The topic.", example = "orders", pattern = NAME, max = 249)
            String topic) {
        public Holder holder() {
            return HOLDER.of(Math.max(0, tenant), topic);
        }

        public Route route() {
            return Route.of(tenant, topic);
        }
    }

    /** The settings of a topic. */
    public record Terms(
            @Property(
                    value = "The number of partitions. Increasing it changes the" + " partition of keys.",
                    example = "4",
                    min = 1,
                    max = PARTITIONS_MAX)
            int partitions,

            Retention retention,

            @Property(
                    value = "The maximum number of deliveries before a message is" + " dead-lettered.",
                    example = "5",
                    min = 1,
                    max = DELIVERIES_MAX)
            int maxDeliveries) {
        /** The default delivery limit. */
        public static final int USUAL_DELIVERIES = 5;
    }

    /** The retention time and size. Messages are removed when either limit is reached. */
    public record Retention(
            @Property(
                    value = "The retention time in hours.",
                    example = "336",
                    min = 1,
                    max = HOURS_MAX,
                    defaultValue = "336")
            int retentionHours,

            @Property(value = "The retention size of each partition in bytes.", example = "1073741824", min = 1)
            Optional<Long> retentionBytes) {
        private static final long MILLIS_PER_HOUR = 3_600_000;

        /** The default retention. */
        public static final Retention USUAL = new Retention(336, Optional.empty());

        /** Kafka's retention, rounded up to whole hours. */
        public static Retention of(long millis, Optional<Long> bytes) {
            int hours = (int) Math.min(HOURS_MAX, (millis - 1) / MILLIS_PER_HOUR + 1);
            return new Retention(hours, bytes.filter(limit -> limit > 0));
        }

        public long millis() {
            return retentionHours * MILLIS_PER_HOUR;
        }

        public long nanos() {
            return millis() * BatchLocation.NANOS_PER_MILLI;
        }

        public long bytes() {
            return retentionBytes.orElse(Long.MAX_VALUE);
        }
    }
}
