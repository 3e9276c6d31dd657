package io.windlass.kernel.retention;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.KeptRewrite;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.PartitionPorts;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the frames of all {@link KeptFiles} regularly, and has damaged or missing files
 * repaired. A round begins and ends on the partition's loop, and runs on the reader's in between.
 */
public final class KeptScrub {
    private static final Logger LOG = LoggerFactory.getLogger(KeptScrub.class);
    private static final long PAUSE_NANOS = 60_000_000_000L;

    /** The rest after a step of 256 KiB, which holds the rate at about 64 MB/s at most. */
    private static final long STEP_NANOS = 4_200_000;

    /** Stands for the catalog among the names of the damaged files. */
    private static final long CATALOG = 0;

    private final PartitionPorts world;
    private final LogSettings log;
    private final long scrubNanos;
    private final Consensus consensus;
    private final IntConsumer onChecked;

    /** The files that wait for a repair; every round checks them again. */
    private final Set<Long> damaged = new HashSet<>();

    private Iterator<KeptFiles.Entry> left = Collections.emptyIterator();
    private long nextRoundNanos = Long.MIN_VALUE;
    private long nextScrubNanos = Long.MIN_VALUE;
    private volatile boolean isClosed;

    /**
     * @param scrubNanos the time between two checks of a sound file
     * @param onChecked told after each round how many files could not be repaired
     */
    public KeptScrub(
            PartitionPorts world, LogSettings log, long scrubNanos, Consensus consensus, IntConsumer onChecked) {
        this.world = world;
        this.log = log;
        this.scrubNanos = scrubNanos;
        this.consensus = consensus;
        this.onChecked = onChecked;
    }

    /** Begins a round if it is time. The partition must have recovered. */
    public void sweep() {
        long now = world.clock().monotonicNanos();
        if (now >= nextRoundNanos && !isClosed) {
            nextRoundNanos = Long.MAX_VALUE;
            boolean checksAll = now >= nextScrubNanos;
            nextScrubNanos = checksAll ? now + scrubNanos : nextScrubNanos;
            world.readerLoop().execute(() -> begin(checksAll));
        }
    }

    /** Ends the round. */
    public void close() {
        isClosed = true;
    }

    private void begin(boolean checksAll) {
        boolean all = checksAll || damaged.contains(CATALOG);
        if (all || !damaged.isEmpty()) {
            catalog().ifPresent(kept -> {
                damaged.removeIf(name -> kept.find(name).isEmpty());
                left = kept.files().stream()
                        .filter(file -> all || damaged.contains(file.name()))
                        .toList()
                        .iterator();
            });
        }
        next();
    }

    private Optional<KeptFiles> catalog() {
        try {
            return Optional.of(KeptFiles.load(world.disk(), log));
        } catch (IOException e) {
            report(CATALOG, e);
            return Optional.empty();
        }
    }

    private void next() {
        if (left.hasNext() && !isClosed) {
            KeptFiles.Entry file = left.next();
            later(file, KeptRewrite.copy(world.disk(), log, file, CopyTarget.NONE));
        } else {
            int count = damaged.size();
            world.partitionLoop().execute(() -> end(count));
        }
    }

    private void later(KeptFiles.Entry file, KeptRewrite reading) {
        world.readerLoop().schedule(() -> step(file, reading), STEP_NANOS);
    }

    private void step(KeptFiles.Entry file, KeptRewrite reading) {
        try {
            if (!isClosed && reading.step()) {
                later(file, reading);
                return;
            }
            reading.close();
            checked(file, true);
        } catch (IOException e) {
            close(reading);
            repair(file, e);
        }
    }

    private void close(KeptRewrite reading) {
        try {
            reading.close();
        } catch (IOException e) {
            LOG.warn("partition {} could not close a kept file: {}", log.partition(), e.toString());
        }
    }

    private void repair(KeptFiles.Entry file, IOException found) {
        // Retention may have removed the file while it was read.
        if (isClosed || catalog().flatMap(kept -> kept.find(file.name())).isEmpty()) {
            checked(file, true);
            return;
        }
        report(file.name(), found);
        world.partitionLoop()
                .execute(() -> consensus.repair(
                        file.name(), isDone -> world.readerLoop().execute(() -> checked(file, isDone))));
    }

    private void report(long name, IOException found) {
        if (damaged.add(name)) {
            String damage = found instanceof DamagedLogException one ? one.damage() : found.toString();
            LOG.error("partition {} has a damaged log: {}", log.partition(), damage);
        }
    }

    private void checked(KeptFiles.Entry file, boolean isSound) {
        if (isSound) {
            damaged.remove(file.name());
        }
        next();
    }

    private void end(int damagedCount) {
        if (!isClosed) {
            onChecked.accept(damagedCount);
            nextRoundNanos = world.clock().monotonicNanos() + Math.min(PAUSE_NANOS, scrubNanos);
        }
    }
}
