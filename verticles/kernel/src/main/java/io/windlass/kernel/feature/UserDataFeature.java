package io.windlass.kernel.feature;

import java.util.List;

/** A feature that holds data of end users. */
public interface UserDataFeature<S> extends Feature<S> {
    /**
     * Its part of an end user's data, as {@code UserRoutes} writes routes: each GET is a part of the export, and the
     * others erase.
     */
    List<String> userRoutes();
}
