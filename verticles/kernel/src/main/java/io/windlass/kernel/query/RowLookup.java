package io.windlass.kernel.query;

import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/** A {@link Lookup} that needs only rows in memory, and refuses nothing. */
public interface RowLookup<S, R> extends Lookup<S, R> {
    /** Reads the result, on the partition's loop. */
    R read(S committed, Moment now);

    @Override
    default Finding<S> ask(S committed, Moment now, Consumer<R> found) {
        return Lookup.done(found, read(committed, now));
    }
}
