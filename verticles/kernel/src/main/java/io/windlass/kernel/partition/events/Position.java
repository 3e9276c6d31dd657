package io.windlass.kernel.partition.events;

import io.windlass.kernel.rule.Moment;

/**
 * A position in the log of one partition. It is formatted as text only for clients.
 *
 * @param partition the partition's number
 * @param sequence of an event, 0 before the first
 */
public record Position(int partition, long sequence) {
    /** The position of a moment. */
    public static Position of(Moment moment) {
        return new Position(moment.partition(), moment.sequence());
    }

    /** As clients see it: {@code <partition>:<sequence>}. */
    @Override
    public String toString() {
        return partition + ":" + sequence;
    }
}
