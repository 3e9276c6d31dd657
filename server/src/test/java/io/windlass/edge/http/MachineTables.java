package io.windlass.edge.http;

import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.partition.Published;
import io.windlass.server.restart.Machine;

/** The tables that one partition has published. */
record MachineTables(Machine machine) implements Published {
    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return type.cast(machine.shared());
    }

    @Override
    public long timeNanos() {
        return new SystemClock().epochNanos();
    }
}
