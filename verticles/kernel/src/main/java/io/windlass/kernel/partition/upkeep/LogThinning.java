package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.retention.RowThinning;
import io.windlass.kernel.retention.Thinning;
import io.windlass.kernel.snapshot.Snapshots;
import io.windlass.kernel.table.Cut;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Gives back the space of the events that a feature does not need, see {@link
 * io.windlass.kernel.retention}. A look takes a cut on the partition's loop, makes one change on
 * the reader's, and is followed by the next at once if it has changed anything.
 *
 * <p>A log can end only before its second newest snapshot and Raft position. So each segment gets
 * both with its first frame, and one more of each then frees all segments before it.
 */
final class LogThinning<S> {
    /** The pause between looks while nothing commits. */
    private static final long IDLE_NANOS = 10_000_000_000L;

    /** Surveys take at most this fraction of the reader's time. */
    private static final int REST_FACTOR = 20;

    private final PartitionPorts world;
    private final Parts parts;
    private final Hosted<S> keeper;
    private final Thinning thinning;
    private final RowThinning rows;
    private final PartitionObserver observer;
    private EventLookup lookup;
    private long committedSequence;
    private Optional<Thinning.Rewrite> open = Optional.empty();

    private volatile boolean isClosed;
    private boolean isLooking;
    private boolean isSettled;
    private long seenSequence;
    private long restsUntil;

    /**
     * The parts of the partition that it works with.
     *
     * @param log the log reader, on the reader's loop
     * @param checkpoint makes a snapshot and a Raft position, if the given gain in bytes is worth
     *     it
     */
    record Parts(
            FeatureStates hosts,
            Consensus consensus,
            Snapshots snapshots,
            Archive archive,
            LogReader log,
            LongConsumer checkpoint) {}

    LogThinning(PartitionPorts world, Parts parts, Hosted<S> keeper, PartitionObserver observer) {
        this.world = world;
        this.parts = parts;
        this.keeper = keeper;
        this.thinning = new Thinning(world, parts.log.settings());
        this.rows = new RowThinning(parts.archive);
        this.observer = observer;
    }

    /** Notes the newest event of a partition that has recovered. */
    void committed(long sequence, EventLookup recovered) {
        if (lookup == null) {
            observer.logEnded(recovered.oldest(), 0);
            restsUntil = world.clock().monotonicNanos();
        }
        lookup = recovered;
        committedSequence = sequence;
    }

    /** Looks if it is time. */
    void sweep() {
        if (lookup == null || isLooking) {
            return;
        }
        boolean isIdle = isSettled && committedSequence == seenSequence;
        if (world.clock().monotonicNanos() - restsUntil >= (isIdle ? IDLE_NANOS : 0)) {
            world.readerLoop().execute(thinning::tick);
            look();
        }
    }

    /** Stops the looks, and gives up the file in the making. */
    void close() {
        isClosed = true;
        world.readerLoop().execute(this::closeRewrite);
    }

    private void look() {
        List<History.Begin> segments = lookup.segments();
        if (isClosed || segments.isEmpty() || (segments.size() == 1 && lookup.oldest() == 1)) {
            return;
        }
        isLooking = true;
        seenSequence = committedSequence;
        Look look = new Look(parts.hosts.tables().cut(), segments, parts.consensus.lackedIndex());
        world.readerLoop().execute(() -> look.attempt(look::plan));
    }

    private void closeRewrite() {
        try {
            if (open.isPresent()) {
                open.get().close();
            }
        } catch (IOException e) {
            world.partitionLoop().execute(() -> observer.logNotEnded(e));
        }
        open = Optional.empty();
    }

    /** One look, on the reader's loop. */
    private final class Look {
        private final Cut cut;
        private final List<History.Begin> segments;
        private final long lacked;
        private long surveyNanos;
        private long blockedBytes;
        private long freedBytes;
        private boolean isAtRest;
        private RowThinning.Pass pass;

        Look(Cut cut, List<History.Begin> segments, long lacked) {
            this.cut = cut;
            this.segments = segments;
            this.lacked = lacked;
        }

        void plan() throws IOException {
            long most = LogKeeping.startMax(world, parts.snapshots, parts.log);
            long began = world.clock().monotonicNanos();
            NeededEvents<S> needed =
                    ((LogReadingFeature<S>) keeper.feature()).neededEvents().in(cut);
            Optional<Thinning.Step> step = thinning.plan(segments, needed, new Thinning.Bounds(most, lacked));
            pass = rows.pass(cut, needed);
            surveyNanos = world.clock().monotonicNanos() - began;
            blockedBytes = step.map(Thinning.Step::blockedBytes).orElse(Long.MAX_VALUE);
            isAtRest = thinning.isAtRest() && blockedBytes == 0;
            if (step.isEmpty()) {
                end(false);
            } else if (step.get().rewrite().isEmpty()
                    || !thinning.strays(step.get().kept()).isEmpty()) {
                change(step.get().kept());
            } else {
                rewrite(thinning.rewrite(step.get(), new EventSieve<>(parts.hosts.newCodec(), keeper, needed)));
            }
        }

        private void rewrite(Thinning.Rewrite rewrite) {
            open = Optional.of(rewrite);
            DiskWork install = () -> {
                closeRewrite();
                change(rewrite.result());
            };
            new SteppedWork(world, () -> !isClosed && rewrite.step(), () -> 1, () -> attempt(install), this::failed)
                    .begin();
        }

        /** Makes the change in the order that {@link KeptFiles} gives. */
        private void change(KeptFiles kept) throws IOException {
            thinning.save(kept);
            List<String> strays = thinning.strays(kept);
            if (strays.isEmpty()) {
                new SteppedWork(world, () -> !isClosed && pass.step(), () -> 1, () -> end(false), this::failed).begin();
                return;
            }
            History.Begin first = kept.logStart();
            parts.snapshots.beginWith(first.segment());
            parts.log.forgetBefore(first.segment());
            world.partitionLoop().execute(() -> {
                lookup.forgetBefore(first.segment(), () -> tidy(strays.iterator(), kept));
                observer.logEnded(lookup.oldest(), 0);
            });
        }

        private void tidy(Iterator<String> strays, KeptFiles kept) {
            SteppedWork.Step next = () -> {
                freedBytes += isClosed ? 0 : thinning.tidy(strays.next(), kept);
                return !isClosed && strays.hasNext();
            };
            new SteppedWork(world, next, () -> 0, () -> end(true), this::failed).begin();
        }

        void attempt(DiskWork work) {
            try {
                if (!isClosed) {
                    work.run();
                }
            } catch (IOException | RuntimeException e) {
                failed(e);
            }
        }

        private void failed(Exception why) {
            closeRewrite();
            isAtRest = false;
            world.partitionLoop().execute(() -> observer.logNotEnded(why));
            end(false);
        }

        private void end(boolean hasChanged) {
            world.partitionLoop().execute(() -> {
                cut.release();
                isLooking = false;
                isSettled = isAtRest;
                restsUntil = world.clock().monotonicNanos() + surveyNanos * REST_FACTOR;
                if (blockedBytes > 0 && !isClosed) {
                    parts.checkpoint.accept(blockedBytes);
                }
                if (hasChanged) {
                    observer.logEnded(lookup.oldest(), freedBytes);
                    look();
                }
            });
        }
    }
}
