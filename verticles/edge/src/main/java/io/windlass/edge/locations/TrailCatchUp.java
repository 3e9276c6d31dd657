package io.windlass.edge.locations;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.PendingCalls;
import io.windlass.kernel.spi.locations.Trails;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches from a peer the steps that this node missed while it was down, one batch at a time. Any
 * thread.
 *
 * <pre>
 *   request   since u64 | {@link TrailPlace}
 *   answer    steps as {@link TrailPeers} encodes them | {@link TrailPlace} of the next request
 * </pre>
 *
 * <p>Neither message's length is a multiple of the step size, which distinguishes them from normal
 * step replication.
 */
final class TrailCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(TrailCatchUp.class);

    /** The response timeout, after which the next peer is tried. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Limits retries after partial transfers, because duplicate steps use disk space. */
    private static final int ATTEMPTS_MAX = 3;

    private static final int REQUEST_BYTES = Long.BYTES + TrailPlace.BYTES;

    private final TrailPeers peers;
    private final Parts parts;

    /** The request to {@link #source}; its answer is the place of the next. */
    private final PendingCalls<String, TrailPlace> calls;

    private volatile State state = State.IDLE;
    private long sinceNanos;
    private long untilNanos = Long.MAX_VALUE;
    private volatile boolean hasCaughtUp;
    private String source = "";
    private int attempts;
    private long count;

    /** The peers that have sent all their steps. */
    private final Set<String> finished = new HashSet<>();

    private enum State {
        IDLE,
        FETCHING,
        DONE
    }

    /** Reads this node's files for a peer. */
    @FunctionalInterface
    interface Parts {
        /** Encodes a batch of steps, starting at {@code from}, as an answer. */
        void read(TrailPlace from, long sinceNanos, Consumer<Sink> onRead);
    }

    /**
     * Stays idle until {@link #begin}.
     *
     * @param clock nanoseconds since 1970
     */
    TrailCatchUp(TrailPeers peers, LongSupplier clock, Parts parts) {
        this.peers = peers;
        this.calls = new PendingCalls<>(clock);
        this.parts = parts;
    }

    /** Starts catching up on the steps since {@code fromNanos}. */
    synchronized void begin(long fromNanos) {
        state = State.FETCHING;
        sinceNanos = fromNanos;
    }

    /** Fetches the steps of a range of time once more. */
    synchronized void refetch(long fromNanos, long toNanos) {
        begin(fromNanos);
        untilNanos = toNanos;
        attempts = 0;
        count = 0;
        finished.clear();
    }

    /** Whether no fetch is under way or still to begin. */
    boolean isResting() {
        return state == State.DONE;
    }

    /** Whether a peer had steps for the last fetch, and has sent them all. */
    synchronized boolean hasFetchedAll() {
        return count > 0 && finished.contains(source);
    }

    /** Called periodically; asks the next peer if no request is pending or it has timed out. */
    synchronized void turn() {
        calls.expire();
        if (state != State.FETCHING || calls.contains(source)) {
            return;
        }
        List<String> open = unfinished();
        if (count > 0 && attempts >= ATTEMPTS_MAX) {
            end();
        } else if (!open.isEmpty()) {
            source = open.get(attempts++ % open.size());
            ask(TrailPlace.START);
        }
    }

    private List<String> unfinished() {
        return peers.sources().get().stream()
                .filter(name -> !finished.contains(name) && peers.link().isReachable(name))
                .toList();
    }

    /** Whether the first fetch has ended. */
    boolean isDone() {
        return hasCaughtUp;
    }

    private void end() {
        state = State.DONE;
        hasCaughtUp = true;
        if (count > 0) {
            LOG.info("{} has sent {} locations that arrived while this node was down", source, count);
        }
    }

    /**
     * The answer to {@code message} of a node that has no steps to give; empty if it is no request.
     */
    static Optional<byte[]> refusal(byte[] message) {
        Sink answer = new Sink(TrailPlace.BYTES);
        TrailPlace.END.write(answer);
        return message.length == REQUEST_BYTES ? Optional.of(answer.toBytes()) : Optional.empty();
    }

    /** Handles a peer's request or answer. */
    void received(String node, Source message, BiConsumer<Id128, Trails.Location> receiver) {
        if (message.remaining() == REQUEST_BYTES) {
            long since = message.u64();
            parts.read(TrailPlace.read(message), since, answer -> peers.link().send(node, List.of(answer.toBytes())));
        } else if (message.remaining() % TrailPeers.STEP_BYTES == TrailPlace.BYTES) {
            answered(node, message, receiver);
        }
    }

    private synchronized void answered(String node, Source message, BiConsumer<Id128, Trails.Location> receiver) {
        if (calls.contains(node)) {
            count += message.remaining() / TrailPeers.STEP_BYTES;
            TrailPeers.read(message, (thing, step) -> {
                if (step.timeNanos() < untilNanos) {
                    receiver.accept(thing, step);
                }
            });
            calls.end(node, Optional.of(TrailPlace.read(message)));
        }
    }

    private void advance(TrailPlace next) {
        if (!next.equals(TrailPlace.END)) {
            ask(next);
            return;
        }
        // A peer that is new or was also down has no steps, so another is tried.
        finished.add(source);
        if (count > 0
                || (unfinished().isEmpty()
                        && finished.containsAll(peers.replicas().get()))) {
            end();
        } else {
            turn();
        }
    }

    private void ask(TrailPlace from) {
        calls.add(source, TIMEOUT, next -> next.ifPresent(this::advance));
        Sink request = new Sink(REQUEST_BYTES).u64(sinceNanos);
        from.write(request);
        peers.link().send(source, List.of(request.toBytes()));
    }
}
