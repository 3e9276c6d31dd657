package io.windlass.kernel.feature;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import java.util.Optional;

/** Passes uploads on to the nodes that have their partitions. */
@FunctionalInterface
public interface Uploads {
    /** Empty if this node has the partition of {@code route}. */
    Optional<Page.Relayed> relay(Feature<?> feature, Route route, PageRequest request);
}
