package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.StoredFileException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the sealed segments of a log, one at a time and at a limited rate: moves old ones to
 * the archive, scrubs all of them regularly, and has damaged ones repaired.
 *
 * <p>A round begins and ends on the partition's loop, and runs on the reader's in between.
 */
final class SegmentCare {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCare.class);
    private static final long PAUSE_NANOS = 60_000_000_000L;

    /** The rest after each byte, which holds the rate below 64 MB/s. */
    private static final long BYTE_NANOS = 16;

    private final PartitionPorts world;
    private final Limits.Care limits;
    private final LogSettings log;
    private final Consensus consensus;
    private final PartitionObserver observer;

    /** The segments that wait for a repair; every round checks them again. */
    private final Set<Long> damaged = new TreeSet<>();

    private EventLookup lookup;
    private Optional<SegmentScan> open = Optional.empty();
    private long nextRoundNanos = Long.MIN_VALUE;
    private long nextScrubNanos = Long.MIN_VALUE;

    SegmentCare(
            PartitionPorts world,
            Limits.Care limits,
            LogSettings log,
            Consensus consensus,
            PartitionObserver observer) {
        this.world = world;
        this.limits = limits;
        this.log = log;
        this.consensus = consensus;
        this.observer = observer;
    }

    /** Lets rounds begin: the partition has recovered. */
    void begin(EventLookup recovered) {
        lookup = recovered;
    }

    /** Begins a round if it is time. */
    void sweep() {
        long now = world.clock().monotonicNanos();
        if (lookup == null || limits.equals(Limits.Care.NONE) || now < nextRoundNanos) {
            return;
        }
        nextRoundNanos = Long.MAX_VALUE;
        boolean scrubs = limits.scrubs() && now >= nextScrubNanos;
        if (scrubs) {
            nextScrubNanos = now + limits.scrubNanos();
        }
        Round round = new Round(lookup.index(), scrubs);
        round.later(round::begin, 0);
    }

    /** Gives up the file in the making. */
    void close() {
        world.readerLoop().execute(this::closeScan);
    }

    private void closeScan() {
        try {
            if (open.isPresent()) {
                open.get().close();
            }
        } catch (IOException e) {
            LOG.warn("partition {} could not close a segment: {}", log.partition(), e.toString());
        }
        open = Optional.empty();
    }

    /** One pass over the sealed segments. */
    private final class Round {
        private final History index;
        private final boolean scrubs;
        private final TreeMap<Long, History.Begin> begins = new TreeMap<>();
        private final ArrayDeque<SealedSegment> left = new ArrayDeque<>();
        private boolean archives = limits.archives();
        private long current;

        Round(History index, boolean scrubs) {
            this.index = index;
            this.scrubs = scrubs;
        }

        void begin() throws IOException {
            index.begins().forEach(begin -> begins.put(begin.segment(), begin));
            if (!begins.isEmpty() && (scrubs || archives || !damaged.isEmpty())) {
                damaged.removeIf(segment -> segment < begins.firstKey());
                left.addAll(SealedSegment.list(world.disk(), log, begins.lastKey() - 1));
            }
            next();
        }

        private void next() throws IOException {
            while (!left.isEmpty()) {
                SealedSegment segment = left.remove();
                current = segment.first();
                if (world.disk().isStored(segment.path(log))) {
                    damaged.remove(current);
                    continue;
                }
                if (!segment.isArchived() && !damaged.contains(current) && isOld(segment)) {
                    archive(segment);
                    return;
                }
                if (scrubs || damaged.contains(current)) {
                    scan(new SegmentScan(world.disk(), log, segment), this::sound);
                    return;
                }
            }
            int count = damaged.size();
            world.partitionLoop().execute(() -> end(count));
        }

        private void end(int damagedCount) {
            observer.segmentsChecked(damagedCount);
            nextRoundNanos = world.clock().monotonicNanos() + Math.min(PAUSE_NANOS, limits.scrubNanos());
        }

        /** Judges by the first event after the segment. After a young segment all are young. */
        private boolean isOld(SealedSegment segment) throws IOException {
            if (!archives) {
                return false;
            }
            History.Begin after = begins.higherEntry(segment.first()).getValue();
            try (LogReader reader = new LogReader(world.disk(), log)) {
                long time = reader.read(index, History.start(after), after.firstSequence())
                        .header()
                        .timeNanos();
                archives = world.clock().epochNanos() - time >= limits.archiveNanos();
                return archives;
            } catch (DamagedLogException inTheNextSegment) {
                return false;
            } catch (StoredFileException nextIsArchived) {
                return true;
            }
        }

        /** The plain file goes only after the compressed one has been read back. */
        private void archive(SealedSegment segment) throws IOException {
            SealedSegment archived = segment.archived();
            SegmentScan copy = SegmentScan.copying(world.disk(), log, segment, archived);
            Optional.ofNullable(begins.get(current)).ifPresent(begin -> copy.indexFrom(begin.firstSequence()));
            scan(copy, () -> scan(new SegmentScan(world.disk(), log, archived), () -> remove(segment)));
        }

        private void remove(SealedSegment plain) throws IOException {
            world.disk().unlink(plain.path(log));
            lookup.reopen(current);
            LOG.info("partition {} wrote {}", log.partition(), log.archivePath(current));
            next();
        }

        private void sound() throws IOException {
            if (damaged.remove(current)) {
                lookup.reopen(current);
            }
            next();
        }

        private void scan(SegmentScan scan, DiskWork then) throws IOException {
            open = Optional.of(scan);
            long before = scan.offset();
            if (scan.step()) {
                later(() -> scan(scan, then), (scan.offset() - before) * BYTE_NANOS);
            } else {
                closeScan();
                then.run();
            }
        }

        private void repair(DamagedLogException found) throws IOException {
            // Retention may have removed the file while it was read.
            if (current < log.firstSegment(world.disk())) {
                next();
                return;
            }
            if (damaged.add(current)) {
                LOG.error("partition {} has a damaged log: {}", log.partition(), found.damage());
            }
            world.partitionLoop()
                    .execute(() -> consensus.repair(current, isDone -> later(isDone ? this::sound : this::next, 0)));
        }

        void later(DiskWork work, long nanos) {
            world.readerLoop().schedule(() -> attempt(work), nanos);
        }

        private void attempt(DiskWork work) {
            try {
                work.run();
            } catch (DamagedLogException found) {
                closeScan();
                later(() -> repair(found), 0);
            } catch (IOException e) {
                closeScan();
                archives = false;
                LOG.warn("partition {} could not check or archive a segment: {}", log.partition(), e.toString());
                later(this::next, 0);
            }
        }
    }
}
