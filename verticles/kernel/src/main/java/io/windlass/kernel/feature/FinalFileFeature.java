package io.windlass.kernel.feature;

import io.windlass.kernel.archive.RowSieve;
import io.windlass.kernel.table.Cut;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A feature that writes its final results to files, and erases data from them. */
public interface FinalFileFeature<S> extends Feature<S> {
    /**
     * The first final file whose sequence is greater than {@code after}; usually empty. Polled
     * after every frame.
     */
    Optional<FinalFile> finalFile(S committed, long after);

    /** Whether the result of the file with this subject still exists. */
    default boolean hasFinalFile(S committed, String subject) {
        return true;
    }

    /** A number that changes when data has been erased that files may have. It may begin anew at each start. */
    default long erasures(S committed) {
        return 0;
    }

    /** The sieves that take erased data out of sealed files, by the names of their tables. They run off the loop. */
    default Map<String, Function<Cut, RowSieve>> sieves() {
        return Map.of();
    }
}
