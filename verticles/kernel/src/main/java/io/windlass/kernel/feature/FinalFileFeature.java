package io.windlass.kernel.feature;

import java.util.Optional;

/** A feature that writes its final results to files. */
public interface FinalFileFeature<S> extends Feature<S> {
    /**
     * The first final file whose sequence is greater than {@code after}; usually empty. Polled
     * after every frame.
     */
    Optional<FinalFile> finalFile(S committed, long after);
}
