package io.windlass.kernel.rule;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.table.Key;

/**
 * A command with an id whose outcome depends on another partition. An {@link EndingEvent} completes
 * it; until then the answer is {@link Answer.Success#PENDING}.
 *
 * @param <S> the state of the feature
 */
public interface LastingCommand<S> extends Command<S>, IdempotentCommand<S> {
    /** The key that matches this command with its {@link EndingEvent}. */
    Key outcomeKey();

    /** Whether the command is still in progress. */
    boolean isOpen(S committed);

    /** Whether the sender waits for the final outcome instead of a pending answer. */
    boolean isAwaited();

    /** The answer to a duplicate, given that to the first request. */
    default Answer repeated(Answer first) {
        return first;
    }
}
