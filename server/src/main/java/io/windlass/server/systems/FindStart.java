package io.windlass.server.systems;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/** Finds the event after which a {@link WebhookSink} begins. */
record FindStart<S>(long sinceNanos, long noted) implements Lookup<S, Long> {
    @Override
    public Finding<S> ask(S committed, Moment now, Consumer<Long> found) {
        long start = noted > 0 ? sinceNanos : Math.max(sinceNanos, now.timeNanos() - WebhookSink.FIRST_LOOK_BACK_NANOS);
        return new Finding.Traced<>(log -> {
            long sequence = Math.max(Math.max(noted, log.ancestry().publishedAfter()), log.until(start - 1));
            return state -> Lookup.done(found, sequence);
        });
    }
}
