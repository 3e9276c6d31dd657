package io.windlass.kernel.packed;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.table.Rows;
import java.util.Optional;

/** The first note of an {@code Idempotency-Key}, which is logged in the frame of its command. */
public interface KeyClaim {
    /** The answer to a command that was not executed, because its key has to be claimed alone. No client gets it. */
    Answer ALONE = new Malformed("claim-alone", "", "the key has a note, or lies in another partition");

    /** Declares the row of the key. The result has no meaning. */
    long touch(Rows<long[]> notes);

    /** The event that takes the key; empty if the key has a note. */
    Optional<Event<Rows<long[]>>> ifFirst(Rows<long[]> notes);
}
