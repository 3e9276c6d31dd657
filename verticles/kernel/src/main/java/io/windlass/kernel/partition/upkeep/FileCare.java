package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.files.ReplicaKinds;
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
import io.windlass.kernel.scrub.Scrub;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs the files of a replica, then moves old segments to the archive, one at a time and at a limited rate.
 *
 * <p>A round begins and ends on the partition's loop, and runs on the reader's in between.
 */
final class FileCare {
    private static final Logger LOG = LoggerFactory.getLogger(FileCare.class);

    /** The rest after each byte, which holds the rate below 64 MB/s. */
    private static final long BYTE_NANOS = 16;

    private final PartitionPorts world;
    private final Limits.Care limits;
    private final LogSettings log;
    private final Consensus consensus;
    private final PartitionObserver observer;

    private Scrub scrub;

    private EventLookup lookup;
    private Optional<SegmentScan> open = Optional.empty();
    private long nextRoundNanos = Long.MIN_VALUE;

    FileCare(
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
    void begin(EventLookup recovered, ReplicaRepairs.Rewrite rewrite) {
        lookup = recovered;
        scrub = new Scrub(
                world.disk(),
                world.readerLoop(),
                ReplicaKinds.ALL,
                limits.scrubNanos(),
                new ReplicaRepairs(world, log, consensus, lookup, rewrite, observer));
    }

    /** Begins a round if it is time. */
    void sweep() {
        long now = world.clock().monotonicNanos();
        if (lookup == null || limits.equals(Limits.Care.NONE) || now < nextRoundNanos) {
            return;
        }
        nextRoundNanos = Long.MAX_VALUE;
        Round round = new Round(lookup.index());
        round.later(() -> scrub.round(now, () -> round.later(round::begin, 0)), 0);
    }

    /** Gives up the file in the making. */
    void close() {
        if (scrub != null) {
            scrub.close();
        }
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

        private final TreeMap<Long, History.Begin> begins = new TreeMap<>();
        private final ArrayDeque<SealedSegment> left = new ArrayDeque<>();
        private boolean archives = limits.archives();
        private long current;

        Round(History index) {
            this.index = index;
        }

        void begin() throws IOException {
            index.begins().forEach(begin -> begins.put(begin.segment(), begin));
            if (!begins.isEmpty() && archives) {
                left.addAll(SealedSegment.list(world.disk(), log, begins.lastKey() - 1));
            }
            next();
        }

        private void next() throws IOException {
            while (!left.isEmpty()) {
                SealedSegment segment = left.remove();
                current = segment.first();
                if (!segment.isArchived() && !scrub.damaged().contains(segment.path(log)) && isOld(segment)) {
                    archive(segment);
                    return;
                }
            }
            int damaged = scrub.damaged().size();
            long pause = scrub.pauseNanos();
            world.partitionLoop().execute(() -> {
                observer.filesChecked(damaged);
                nextRoundNanos = world.clock().monotonicNanos() + pause;
            });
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

        void later(DiskWork work, long nanos) {
            world.readerLoop().schedule(() -> attempt(work), nanos);
        }

        private void attempt(DiskWork work) {
            try {
                work.run();
            } catch (DamagedLogException found) {
                closeScan();
                scrub.report(log.path(current), found.damage());
                later(this::next, 0);
            } catch (IOException e) {
                closeScan();
                archives = false;
                LOG.warn("partition {} could not archive a segment: {}", log.partition(), e.toString());
                later(this::next, 0);
            }
        }
    }
}
