package io.windlass.edge.store;

import io.windlass.kernel.ports.ObjectStore;
import java.io.IOException;

/** Finds object stores by their address. Any thread that may wait. */
@FunctionalInterface
public interface ObjectStores {
    /** The store at {@code place}: {@code s3://bucket/prefix}, or a directory. */
    ObjectStore at(String place) throws IOException;
}
