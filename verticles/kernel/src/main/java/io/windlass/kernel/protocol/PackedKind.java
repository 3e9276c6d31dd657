package io.windlass.kernel.protocol;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.packed.Packed;
import java.util.Optional;

/**
 * Declares a kind of command that the binary port accepts in packed form.
 *
 * @param number the frame type, unique across all features; never reused
 * @param access the scope that an API key needs
 * @param commandBytes the size of each command
 * @param resultBytes the size of each result
 * @param opener wraps the bytes of a frame as commands
 * @param resolver resolves names to the handles that these commands use
 * @param <S> the state of the feature
 */
public record PackedKind<S>(
        int number, Endpoint.Scope access, int commandBytes, int resultBytes, Opener<S> opener, Resolver<S> resolver) {

    /** Wraps the bytes of a frame as commands. */
    @FunctionalInterface
    public interface Opener<S> {
        /**
         * Returns the commands in {@code bytes}; empty if a reserved field is not 0 or a field has
         * an undefined value.
         *
         * @param caller the sender of the commands
         * @param bytes a multiple of {@link PackedKind#commandBytes}; the result takes ownership
         */
        Optional<Packed<S>> open(Packed.Caller caller, byte[] bytes);
    }

    /** Resolves a name to its handle. */
    @FunctionalInterface
    public interface Resolver<S> {
        /**
         * Builds the lookup. Its answer has the numbers {@code handle} and {@code detail}, eight
         * bytes that clients need to use the handle. An unknown name is refused.
         */
        Verb.Inquiry<S> handleOf(SharedTable.Source edge, int tenant, String name);
    }
}
