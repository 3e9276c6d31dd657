package io.windlass.features.queue.http;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The lanes of a member at a time.
 *
 * @param group as its coordinator has it
 * @param lanes by log; the coordinator is always among the logs
 */
public record PollRound(
        Group group,
        Map<Integer, List<Broker.NamedPartition>> lanes,
        Sharing sharing,
        long nowNanos,
        @Since(4) long holder) {
    /** Gets the messages of a round. */
    @FunctionalInterface
    public interface Runner {
        /** Waits up to {@code waitNanos} if there are none. */
        Step<Topics, Ending> run(Poll poll, PollRound round, long waitNanos);
    }

    /**
     * The result of a round.
     *
     * @param idleNanos the time that it has waited in vain; empty if the next round may find messages at once
     */
    public record Ending(List<Polled.Given> messages, OptionalLong idleNanos) {
        public static Ending of(List<Polled.Given> messages) {
            return new Ending(messages, OptionalLong.empty());
        }

        public static Ending idle(long nanos) {
            return new Ending(List.of(), OptionalLong.of(nanos));
        }
    }

    /** Polls begin with different logs, so that a busy one does not starve the others. */
    public List<Integer> logs() {
        List<Integer> order = new ArrayList<>(lanes.keySet());
        Collections.rotate(order, (int) Hashes.mix(nowNanos));
        return order;
    }
}
