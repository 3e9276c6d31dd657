package io.windlass.edge.listener;

import io.windlass.edge.overload.Shed;
import io.windlass.kernel.ports.MemoryPool;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The connections that the servers of a node have open, by client address. Any thread. */
public final class OpenConnections {
    /** The heap of an idle connection, rounded up. */
    public static final int BYTES_EACH = 4_096;

    private final AtomicInteger count = new AtomicInteger();
    private final Map<String, Integer> byAddress = new ConcurrentHashMap<>();
    private final Optional<OpenConnections> whole;
    private final Optional<MemoryPool> pool;

    /** Creates the counter for all ports, outside a memory budget. */
    public OpenConnections() {
        this(Optional.empty(), Optional.empty());
    }

    /** Creates the counter for all ports, which charges each connection to {@code pool}. */
    public OpenConnections(MemoryPool pool) {
        this(Optional.empty(), Optional.of(pool));
    }

    private OpenConnections(Optional<OpenConnections> whole, Optional<MemoryPool> pool) {
        this.whole = whole;
        this.pool = pool;
    }

    /** Returns a counter for one port that also updates this counter. */
    public OpenConnections part() {
        return new OpenConnections(Optional.of(this), Optional.empty());
    }

    /**
     * Counts a new connection; returns whether the node-wide totals are still within {@code
     * bounds}.
     */
    public boolean opened(String address, ConnectionBounds bounds) {
        pool.ifPresent(memory -> memory.acquire(BYTES_EACH));
        int all = count.incrementAndGet();
        int ofAddress = byAddress.merge(address, 1, Integer::sum);
        if (whole.isPresent()) {
            return whole.get().opened(address, bounds);
        }
        boolean isAllowed = all <= bounds.all() && ofAddress <= bounds.ofAddress();
        if (!isAllowed) {
            Shed.CONNECTIONS.add();
        }
        return isAllowed;
    }

    /** Whether the node-wide totals are within {@code bounds}. */
    public boolean isWithin(String address, ConnectionBounds bounds) {
        return whole.map(more -> more.isWithin(address, bounds))
                .orElseGet(
                        () -> count.get() <= bounds.all() && byAddress.getOrDefault(address, 0) <= bounds.ofAddress());
    }

    /** Removes a closed connection from the counts. */
    public void closed(String address) {
        pool.ifPresent(memory -> memory.release(BYTES_EACH));
        count.decrementAndGet();
        byAddress.computeIfPresent(address, (same, open) -> open == 1 ? null : open - 1);
        whole.ifPresent(more -> more.closed(address));
    }

    /** The number of open connections. */
    public int count() {
        return count.get();
    }

    /** The number of addresses with an open connection. */
    public int addresses() {
        return byAddress.size();
    }
}
