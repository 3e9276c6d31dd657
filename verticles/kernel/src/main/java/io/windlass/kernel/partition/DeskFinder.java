package io.windlass.kernel.partition;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.signal.OpenDesk;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the desks of event loops. */
@FunctionalInterface
public interface DeskFinder {
    /** The finder for a node without signals. */
    DeskFinder NONE = (feature, onDesk) -> onDesk.accept(Optional.empty());

    /**
     * Finds the desk of a feature for the event loop that makes this call.
     *
     * @param onDesk called on this loop, with an empty result if the node or the group has not
     *     started
     */
    void find(Feature<?> feature, Consumer<Optional<OpenDesk>> onDesk);

    /** Tells the calling loop whether the group of a feature is yet to be created, which {@link #find} would do. */
    default void isUnfounded(Feature<?> feature, Consumer<Boolean> onKnown) {
        onKnown.accept(false);
    }
}
