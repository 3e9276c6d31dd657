package io.windlass.edge.node.hosting;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.EventFeed;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.query.LoggedEvents;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The frames of a partition from its files, for one reader. The history loop reads them, one stretch ahead, so archives
 * and repairs work as they do for pages.
 */
final class LogFrames implements Service.Frames {
    private static final int STRETCH_BYTES = 256 << 10;
    private static final long WAIT_SECONDS = 5;

    private final FrameRing ring;
    private final int writer;
    private final Deque<Proposal> frames = new ArrayDeque<>();
    private Optional<CompletableFuture<List<Proposal>>> ahead = Optional.empty();
    private volatile Optional<EventFeed.Decoder> decoder = Optional.empty();
    private long last;

    LogFrames(FrameRing ring, int writer, long last) {
        this.ring = ring;
        this.writer = writer;
        this.last = last;
    }

    @Override
    public int partition() {
        return writer;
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
            Consumer<LoggedEvents.Logged<S>> reader) {
        int count = (int) Math.min(max - 1L, last - sequence) + 1;
        return holding(sequence)
                .map(frame -> decoder.orElseThrow().read(feature, frame, sequence, count, isWanted, reader))
                .orElse(0);
    }

    @Override
    public <S> void withState(Feature<S> feature, Consumer<S> reader, Consumer<Boolean> onEnd) {
        ring.withState(feature, reader, onEnd);
    }

    /** The sequences never go back, and skip none. */
    private Optional<Proposal> holding(long sequence) {
        while (!frames.isEmpty() && end(frames.element()) <= sequence) {
            frames.remove();
        }
        if (frames.isEmpty() && isCommitted(sequence)) {
            frames.addAll(ahead.orElseGet(() -> load(sequence)).join());
            last = frames.isEmpty() ? 0 : last;
            ahead = Optional.ofNullable(frames.peekLast())
                    .map(LogFrames::end)
                    .filter(this::isCommitted)
                    .map(this::load);
        }
        return sequence <= last ? Optional.ofNullable(frames.peek()) : Optional.empty();
    }

    private boolean isCommitted(long sequence) {
        return sequence <= Math.min(last, ring.newest()) && ring.start() != Long.MAX_VALUE;
    }

    private CompletableFuture<List<Proposal>> load(long sequence) {
        CompletableFuture<List<Proposal>> loaded = new CompletableFuture<>();
        ring.visit(
                here -> {
                    EventFeed events = here.events();
                    decoder = decoder.or(() -> Optional.of(events.decoder()));
                    long end = Math.min(
                            here.committed().sequence(), events.ancestry().endOf(writer));
                    boolean isOfWriter =
                            events.ancestry().partitionAt(sequence) == writer && sequence > events.expired();
                    events.frames(sequence, isOfWriter ? end : 0, STRETCH_BYTES, loaded::complete);
                },
                () -> loaded.complete(List.of()));
        return loaded.completeOnTimeout(List.of(), WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private static long end(Proposal frame) {
        return frame.firstSequence() + frame.count();
    }
}
