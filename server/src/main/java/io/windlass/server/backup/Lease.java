package io.windlass.server.backup;

import io.windlass.edge.store.Daemons;
import io.windlass.kernel.ports.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the deletion of unused chunks apart from backups, which count on the chunks that they have
 * seen or written. Backups may run side by side.
 *
 * <p>A holder writes an object below {@code locks}, and then lists the others. Of two that begin
 * together at least one sees the other. The object is renewed; one that has not been for three
 * minutes, by the clock of the store, counts as left by a crash. A holder gives up after half of
 * that.
 */
final class Lease implements Closeable {
    /** The system's clock: unlike the node's, it has gone on when a suspended machine wakes. */
    static final LongSupplier SYSTEM_CLOCK = System::currentTimeMillis;

    private static final String FOLDER = "locks";
    private static final long RENEWAL_MILLIS = 15_000;
    private static final long VALID_MILLIS = 90_000;
    private static final long STALE_MILLIS = 180_000;

    private final ObjectStore store;
    private final String key;
    private final LongSupplier clock;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("backup-lease"));
    private volatile long renewedMillis;
    private boolean isClosed;

    /** The work that a holder does. */
    enum Work {
        BACKUP,
        PRUNE;

        private String prefix() {
            return FOLDER + "/" + name().toLowerCase(Locale.ROOT) + "-";
        }
    }

    private Lease(ObjectStore store, Work work, LongSupplier clock) {
        this.store = store;
        this.key = work.prefix() + UUID.randomUUID();
        this.clock = clock;
    }

    /**
     * Takes a lease, unless another holder does one of the works {@code yieldsTo}.
     *
     * @param clock milliseconds; it goes on while the process or its machine is suspended
     */
    static Optional<Lease> take(ObjectStore store, Work work, Set<Work> yieldsTo, LongSupplier clock)
            throws IOException {
        Lease lease = new Lease(store, work, clock);
        lease.renewedMillis = clock.getAsLong();
        store.put(lease.key, new byte[] {'\n'});
        boolean isFree = false;
        try {
            isFree = lease.others().stream()
                    .noneMatch(other -> yieldsTo.stream().anyMatch(one -> other.startsWith(one.prefix())));
        } finally {
            if (!isFree) {
                lease.close();
            }
        }
        if (!isFree) {
            return Optional.empty();
        }
        var _ = lease.thread.scheduleAtFixedRate(lease::renew, RENEWAL_MILLIS, RENEWAL_MILLIS, TimeUnit.MILLISECONDS);
        return Optional.of(lease);
    }

    /** Fails if others may have taken the lease for stale. Called before each change. */
    void check() throws IOException {
        if (!isValid()) {
            throw new IOException(
                    "the lock in " + store.place() + " was not renewed in time: the store or this machine stood still");
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        thread.shutdown();
        try {
            store.delete(key);
        } catch (IOException e) {
            // It becomes stale, and the next holder deletes it.
        }
    }

    /** The keys of the live leases of others; deletes the stale ones. */
    private List<String> others() throws IOException {
        List<ObjectStore.Listed> all = store.list(FOLDER);
        long now = all.stream()
                .filter(one -> one.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        store.place() + " does not list what was just" + " written, which backups need"))
                .modifiedMillis();
        List<String> live = new ArrayList<>();
        for (ObjectStore.Listed other : all) {
            if (now - other.modifiedMillis() <= STALE_MILLIS) {
                live.add(other.key());
            } else if (Stream.of(Work.values()).anyMatch(one -> other.key().startsWith(one.prefix()))) {
                store.delete(other.key());
            }
        }
        live.remove(key);
        return live;
    }

    private synchronized void renew() {
        long now = clock.getAsLong();
        try {
            if (!isClosed && isValid()) {
                store.put(key, new byte[] {'\n'});
                renewedMillis = isValid() ? now : renewedMillis;
            }
        } catch (IOException e) {
            // The next renewal may succeed; otherwise check() tells the holder.
        }
    }

    private boolean isValid() {
        return clock.getAsLong() - renewedMillis < VALID_MILLIS;
    }
}
