package walls.broken.edge;

import java.util.function.LongSupplier;

/** Has another clock than the node's. */
public final class ReadsTheSystemsClock {
    public final LongSupplier clock = System::currentTimeMillis;
}
