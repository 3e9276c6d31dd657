package io.windlass.kernel.packed;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Reads what packed commands need of another partition. It logs nothing, and is a command so that
 * it reaches that partition's leader on any node.
 *
 * @param <S> the state of the feature
 */
public interface ReadCommand<S> extends Command<S>, FreesSpace {
    /** The format that such commands came with. */
    int FORMAT = 3;

    /** The answer for these rows. */
    Answer read(S rows);

    /** The answer if no later event can change it. The leader gives that at once. */
    Optional<Answer> readLasting(S committed);

    @Override
    default Outcome<S> decide(S state, Moment moment) {
        return Outcome.answered(read(state));
    }
}
