package io.windlass.kernel.packed;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;

/**
 * A command that may be decided in a packed run with others of its tenant. A run is forwarded
 * to leaders of any release, so the command is of format 1, and neither {@linkplain Command#isOpening opening} nor
 * {@linkplain Command#isFreeing() freeing}.
 *
 * @param <S> the state of the feature
 */
public interface PackableCommand<S> extends Command<S> {
    /** Whether it is small enough: a run decides many commands before it looks at the size of the frame. */
    boolean isPackable();

    /** The final answer if the command has logged only {@code event}. */
    Answer answer(Event<S> event);
}
