package io.windlass.metrics.scrape;

import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.metrics.tsdb.WireException;
import java.util.Optional;

/**
 * The memory of the settings or the targets of a job. It is not the holder of the job's series, so a job with too many
 * series still follows its targets. Not thread-safe.
 */
final class JobMemory {
    private static final Holder.Kind HOLDER = new Holder.Kind("target list", "discover fewer targets");

    private final SystemMemory memory;
    private final Holder holder;
    private long bytes;

    JobMemory(Scraper.Surroundings around, int tenant, String job) {
        this.memory = around.stores().room().memory();
        this.holder = HOLDER.of(tenant, job);
    }

    /** Counts bytes until {@link #close}, and throws a {@link WireException} if they do not fit. */
    void take(long more) {
        bytes += more;
        memory.charge(holder, more);
        Optional<String> refusal = memory.refusal(Optional.of(holder), Growth.CHANGE, FreeMemory.UNLIMITED);
        if (refusal.isPresent()) {
            throw new WireException(refusal.get());
        }
    }

    void close() {
        memory.charge(holder, -bytes);
        bytes = 0;
    }
}
