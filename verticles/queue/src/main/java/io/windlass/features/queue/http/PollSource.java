package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.NoteKeys;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Map;

/** The store from which a {@link Poll} reads messages. */
public interface PollSource {
    /**
     * The lanes of a member at a time.
     *
     * @param group as its coordinator has it
     * @param lanes by log; the coordinator is always among the logs
     */
    record Assignment(
            Group group,
            Map<Integer, List<Broker.NamedPartition>> lanes,
            Sharing sharing,
            long nowNanos,
            @Since(4) long holder) {}

    /** Reads the keys of new messages in one log, if fewer than {@code wanted} messages are free there. */
    Step<Topics, List<NoteKeys.Window>> readKeys(Assignment assignment, int log, int wanted);

    /** Offers the next messages of the member's lanes in one log. */
    Step<Topics, Answer> collect(Assignment assignment, int log, Handout handout);

    /** Waits until it is worth polling again; the result is whether the wait timed out. */
    Step<Topics, Boolean> await(Assignment assignment, long waitNanos);
}
