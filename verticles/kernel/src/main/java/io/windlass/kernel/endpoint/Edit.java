package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Command;
import java.util.Optional;

/**
 * A command that changes or deletes one document, and so can have {@link Preconditions}. It has no
 * id and is decided at once.
 *
 * @param <S> the state of the feature
 */
public interface Edit<S> extends Command<S> {
    /** The document as a GET would answer with it; empty if it does not exist. */
    Optional<Document> edited(S state);
}
