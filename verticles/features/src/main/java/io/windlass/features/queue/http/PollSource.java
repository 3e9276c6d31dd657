package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The store from which a {@link Poll} reads messages. */
public interface PollSource {
    /**
     * The lanes of a member at a time.
     *
     * @param group as its coordinator has it
     * @param lanes by log; the coordinator is always among the logs
     */
    record Assignment(
            Group group, Map<Integer, List<Broker.NamedPartition>> lanes, long nowNanos) {}

    /** Offers the next messages of the member's lanes in one log. */
    Plan.Step<Topics> collect(
            Assignment assignment,
            int log,
            Handout handout,
            Function<Answer, Plan.Step<Topics>> then);

    /** Waits until it is worth polling again; {@code then} receives whether the wait timed out. */
    Plan.Step<Topics> await(
            Assignment assignment, long waitNanos, Function<Boolean, Plan.Step<Topics>> then);
}
