package io.windlass.server.simulation.harness;

import java.util.function.Supplier;

/**
 * An invariant was violated. It is an {@link Error}, so that handlers of exceptions do not catch
 * it.
 */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** Creates a violation with a description. */
    public Violation(String what) {
        super(what);
    }

    Violation(String what, Throwable cause) {
        super(what, cause);
    }

    /** Throws unless {@code condition} holds. */
    public static void unless(boolean condition, String what) {
        unless(condition, () -> what);
    }

    /** Throws unless {@code condition} holds; builds the description only then. */
    public static void unless(boolean condition, Supplier<String> what) {
        if (!condition) {
            throw new Violation(what.get());
        }
    }
}
