package io.windlass.edge.node.hosting;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.EventFeed;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.LoggedEvents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** The newest frames of a partition, kept while a stream is open. It outlives the runs of the partition. */
public final class FrameRing implements Service.Tail {
    /** The memory of a frame beside its payload. */
    private static final int OVERHEAD_BYTES = 128;

    private final PartitionVerticle verticle;
    private final TreeMap<Long, Proposal> frames = new TreeMap<>();
    private Optional<Reader> reader = Optional.empty();

    /** Present between the recovery of a run and its end. */
    private volatile Optional<EventFeed.Decoder> decoder = Optional.empty();

    private volatile long newest;

    private record Reader(MemoryPool memory, Runnable onChange) {}

    FrameRing(PartitionVerticle verticle) {
        this.verticle = verticle;
    }

    /** Begins at the position of a new run, which may have skipped frames by a state transfer. */
    synchronized void recovered(Partition partition) {
        ended();
        newest = partition.committed().sequence();
        decoder = Optional.of(partition.events().decoder());
    }

    synchronized void ended() {
        decoder = Optional.empty();
        trim(Long.MAX_VALUE);
        reader.ifPresent(open -> open.onChange.run());
    }

    synchronized void committed(Proposal frame) {
        newest = last(frame);
        if (reader.isEmpty()) {
            return;
        }
        if (frame.count() == 0) {
            // Streams cross a gap in the log.
            trim(Long.MAX_VALUE);
            reader.get().onChange.run();
            return;
        }
        MemoryPool memory = reader.get().memory;
        frames.put(frame.firstSequence(), frame);
        memory.acquire(size(frame));
        while (memory.free() < 0 && !frames.isEmpty()) {
            dropOldest();
        }
        reader.get().onChange.run();
    }

    @Override
    public int partition() {
        return verticle.settings().number();
    }

    @Override
    public synchronized void open(MemoryPool memory, Runnable onChange) {
        close();
        reader = Optional.of(new Reader(memory, onChange));
    }

    @Override
    public synchronized void close() {
        trim(Long.MAX_VALUE);
        reader = Optional.empty();
    }

    @Override
    public synchronized long start() {
        if (decoder.isEmpty() || !verticle.isLocal() || verticle.staleness().isStale()) {
            return Long.MAX_VALUE;
        }
        return frames.isEmpty() ? newest : frames.firstKey() - 1;
    }

    @Override
    public long timeNanos(long sequence) {
        return holding(sequence).map(Proposal::timeNanos).orElse(Long.MAX_VALUE);
    }

    @Override
    public <S> int read(
            Feature<S> feature,
            long sequence,
            int max,
            IntPredicate isWanted,
            Consumer<LoggedEvents.Logged<S>> receiver) {
        return holding(sequence)
                .flatMap(frame -> decoder.map(own -> own.read(feature, frame, sequence, max, isWanted, receiver)))
                .orElse(0);
    }

    @Override
    public synchronized void trim(long sequence) {
        while (!frames.isEmpty() && last(frames.firstEntry().getValue()) <= sequence) {
            dropOldest();
        }
    }

    @Override
    public long newest() {
        return newest;
    }

    @Override
    public Service.Frames fromFiles(int writer, long last) {
        return new LogFrames(this, writer, last);
    }

    @Override
    public <S> void withState(Feature<S> feature, Consumer<S> receiver, Consumer<Boolean> onEnd) {
        visit(
                here -> here.events()
                        .withRows(
                                () -> {
                                    receiver.accept(here.committed(feature));
                                    onEnd.accept(true);
                                },
                                () -> onEnd.accept(false)),
                () -> onEnd.accept(false));
    }

    /**
     * Runs {@code visitor} on the partition's loop once its rows are current, or else {@code otherwise}.
     */
    void visit(Consumer<Partition> visitor, Runnable otherwise) {
        Freshness seen = Freshness.ANY.after(List.of(new Position(partition(), newest)));
        verticle.read(seen, here -> here.ifPresentOrElse(visitor, otherwise), otherwise);
    }

    private synchronized Optional<Proposal> holding(long sequence) {
        return sequence > newest
                ? Optional.empty()
                : Optional.ofNullable(frames.floorEntry(sequence)).map(Map.Entry::getValue);
    }

    private void dropOldest() {
        reader.orElseThrow().memory.release(size(frames.pollFirstEntry().getValue()));
    }

    private static long last(Proposal frame) {
        return frame.firstSequence() + frame.count() - 1;
    }

    private static int size(Proposal frame) {
        return frame.bytes().length + OVERHEAD_BYTES;
    }
}
