package io.windlass.features.queue.legacy;

import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan.Step;
import java.util.List;

/** The store from which a {@link SpanRound} reads messages. */
public interface PollSource {

    /** Reads the keys of new messages in one log, if fewer than {@code wanted} messages are free there. */
    Step<Topics, List<NoteKeys.Window>> readKeys(PollRound assignment, int log, int wanted);

    /** Offers the next messages of the member's lanes in one log. */
    Step<Topics, Answer> collect(PollRound assignment, int log, Handout handout);
}
