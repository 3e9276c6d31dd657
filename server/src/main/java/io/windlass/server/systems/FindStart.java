package io.windlass.server.systems;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/** Finds the event after which the cursor of a webhook of format 3 begins. */
record FindStart<S>(long sinceNanos, long noted) implements Lookup<S, Long> {
    /**
     * Without a noted position, the cursor begins this long before the partition's newest event. That covers a crash
     * right after the first subscription, and keeps history from a webhook for {@code *} that is older than these
     * events.
     */
    private static final long FIRST_LOOK_BACK_NANOS = 60_000_000_000L;

    @Override
    public Finding<S> ask(S committed, Moment now, Consumer<Long> found) {
        long start = noted > 0 ? sinceNanos : Math.max(sinceNanos, now.timeNanos() - FIRST_LOOK_BACK_NANOS);
        return new Finding.Traced<>(log -> {
            long sequence = Math.max(Math.max(noted, log.ancestry().publishedAfter()), log.until(start - 1));
            return state -> Lookup.done(found, sequence);
        });
    }
}
