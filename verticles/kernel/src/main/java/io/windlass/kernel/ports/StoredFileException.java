package io.windlass.kernel.ports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A part of a file that has moved to the object store is not at hand. Nothing is wrong with the
 * disk, and the same read may succeed later.
 */
public final class StoredFileException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<Consumer<Runnable>> fetch;

    /** The store has failed, for the reason in {@code message}. */
    public StoredFileException(String message) {
        super(message);
        this.fetch = Optional.empty();
    }

    /**
     * The part is on its way.
     *
     * @param fetch runs a task once, on any thread, when the part has come or a few seconds are
     *     over
     */
    public StoredFileException(String message, Consumer<Runnable> fetch) {
        super(message);
        this.fetch = Optional.of(fetch);
    }

    /** The exception of this kind that {@code problem} is or wraps. */
    public static Optional<StoredFileException> in(Throwable problem) {
        Throwable cause = problem instanceof UncheckedIOException ? problem.getCause() : problem;
        return cause instanceof StoredFileException stored ? Optional.of(stored) : Optional.empty();
    }

    /** Has {@code again} run when it is time to repeat the read; false if nothing is on its way. */
    public boolean await(Runnable again) {
        fetch.ifPresent(pending -> pending.accept(again));
        return fetch.isPresent();
    }
}
