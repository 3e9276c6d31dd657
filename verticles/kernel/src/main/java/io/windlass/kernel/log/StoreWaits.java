package io.windlass.kernel.log;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.StoredFileException;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The reads of one log that wait for the object store. Used on the partition's loop. */
public final class StoreWaits {
    /** Well below the lookups of a partition, so that new commands and reads still get theirs. */
    private static final int WAITING_MAX = 2_048;

    /** With the last fetch, this stays within the ten seconds that a request may take. */
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final Loop loop;
    private final Clock clock;
    private int waiting;

    public StoreWaits(Loop loop, Clock clock) {
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Wraps a read, which takes the receiver of its failure: it is repeated for each part that it
     * lacks, and refused if the store fails or takes too long.
     */
    public Consumer<Consumer<Exception>> around(Consumer<Consumer<Exception>> read, Consumer<Answer> onRefusal) {
        return onFailure -> new Attempts(read, onRefusal, onFailure).run();
    }

    /** Runs a read that was refused again, after a pause. */
    public void pause(Runnable again) {
        loop.schedule(again, PAUSE_NANOS);
    }

    private final class Attempts {
        private final Consumer<Consumer<Exception>> read;
        private final Consumer<Answer> onRefusal;
        private final Consumer<Exception> onFailure;
        private OptionalLong since = OptionalLong.empty();

        Attempts(Consumer<Consumer<Exception>> read, Consumer<Answer> onRefusal, Consumer<Exception> onFailure) {
            this.read = read;
            this.onRefusal = onRefusal;
            this.onFailure = onFailure;
        }

        void run() {
            read.accept(problem ->
                    StoredFileException.in(problem).ifPresentOrElse(this::await, () -> onFailure.accept(problem)));
        }

        private void await(StoredFileException lack) {
            long now = clock.monotonicNanos();
            since = OptionalLong.of(since.orElse(now));
            if (waiting < WAITING_MAX
                    && now - since.getAsLong() < PATIENCE_NANOS
                    && lack.await(() -> loop.execute(this::again))) {
                waiting++;
            } else {
                onRefusal.accept(new Unavailable(
                        Unavailable.Reason.REPLICA_BEHIND,
                        "this needs archived events, and " + lack.getMessage() + ": try again later"));
            }
        }

        private void again() {
            waiting--;
            run();
        }
    }
}
