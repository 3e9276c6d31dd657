package io.windlass.edge.stream;

import io.windlass.kernel.partition.Service;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.PushedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Distributes events to the pushed streams in rounds. A round begins at the oldest cut of the streams that have room,
 * so a slow client falls behind alone. Used on the stream thread.
 */
final class Fanout<S> implements PushedEvent.Audience {
    /** Each write is a system call on an event loop, so small ones take turns at this distance. */
    private static final long SMALL_WRITE_NANOS = 250_000;

    private static final int SMALL_WRITES_AT_ONCE = 48;
    private static final int SLICES_PER_ROUND = 32;

    /** A round waits this long for busy streams, since it takes another one to serve a stream that drops out. */
    private static final long PATIENCE_NANOS = 20_000_000;

    private final List<Service.Tail> tails;
    private final EventSlice<S> slice;
    private final List<PushedStream<S>> streams = new ArrayList<>();

    /** Partitions read its keys. */
    private final Map<String, List<PushedStream<S>>> bySubject = new ConcurrentHashMap<>();

    private final Queue<PushedStream<S>> smallWrites = new ArrayDeque<>();
    private final List<PushedStream<S>> busy = new ArrayList<>();
    private final RenderedRows rendered = new RenderedRows();
    private long smallWriteNanos = System.nanoTime();
    private int businessStreams;
    private int loggedStreams;

    Fanout(List<Service.Tail> tails, EventSlice<S> slice) {
        this.tails = tails;
        this.slice = slice;
    }

    void add(PushedStream<S> stream) {
        streams.add(stream);
        bySubject
                .computeIfAbsent(stream.filter().subject(), any -> new ArrayList<>())
                .add(stream);
        businessStreams += stream.filter().hasBusinessEvents() ? 1 : 0;
        loggedStreams += stream.filter().hasLoggedEvents() ? 1 : 0;
    }

    private boolean removeIfOver(PushedStream<S> stream) {
        if (!stream.finish()) {
            return false;
        }
        List<PushedStream<S>> alike = bySubject.get(stream.filter().subject());
        alike.remove(stream);
        if (alike.isEmpty()) {
            bySubject.remove(stream.filter().subject());
        }
        businessStreams -= stream.filter().hasBusinessEvents() ? 1 : 0;
        loggedStreams -= stream.filter().hasLoggedEvents() ? 1 : 0;
        return true;
    }

    boolean isEmpty() {
        return streams.isEmpty();
    }

    boolean hasWaitingWrites() {
        return !smallWrites.isEmpty();
    }

    @Override
    public boolean follows(String subject) {
        return bySubject.containsKey(subject);
    }

    @Override
    public boolean wantsBusinessEvents() {
        return businessStreams > 0;
    }

    @Override
    public boolean wantsLoggedEvents() {
        return loggedStreams > 0;
    }

    @Override
    public boolean isPast() {
        return false;
    }

    /**
     * Distributes some slices and starts writes. Returns whether more events may wait.
     *
     * @param open the number of streams, with those that read pages
     */
    boolean round(IntSupplier open) {
        long[] starts = tails.stream().mapToLong(Service.Tail::start).toArray();
        long[] from = unbounded();
        long[] needed = unbounded();
        busy.clear();
        for (PushedStream<S> stream : streams) {
            stream.cut().lower(needed);
            if (stream.beginRound(starts)) {
                stream.cut().lower(from);
            }
            if (stream.isLarge()) {
                busy.add(stream);
            }
        }
        // A stream that reads pages will need the frames after its last one.
        if (!streams.isEmpty() && open.getAsInt() == streams.size()) {
            for (int tail = 0; tail < needed.length; tail++) {
                tails.get(tail).trim(needed[tail]);
            }
        }
        boolean hasMore = from[0] != Long.MAX_VALUE && distribute(from);
        write(from, !hasMore, System.nanoTime());
        streams.removeIf(this::removeIfOver);
        return hasMore;
    }

    private long[] unbounded() {
        long[] sequences = new long[tails.size()];
        Arrays.fill(sequences, Long.MAX_VALUE);
        return sequences;
    }

    private boolean distribute(long[] sequences) {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        for (int slices = 0; slices < SLICES_PER_ROUND; slices++) {
            boolean isFull = slice.read(sequences, EventSlice.EVENTS_MAX);
            if (!slice.complete(this)) {
                fallBack();
                return false;
            }
            for (int i = 0; i < slice.size(); i++) {
                distribute(slice.event(i), slice.tail(i));
            }
            if (!isFull) {
                return false;
            }
            busy.forEach(stream -> stream.makeRoom(deadline));
        }
        return true;
    }

    /** Sends all streams back to pages, which report a failure to those that it concerns. */
    void fallBack() {
        streams.forEach(PushedStream::fallBack);
    }

    private void distribute(PushedEvent<S> event, int tail) {
        rendered.clear();
        offer(EventFilter.EVERYTHING, event, tail);
        for (String subject : event.subjects()) {
            offer(subject, event, tail);
        }
    }

    private void offer(String subject, PushedEvent<S> event, int tail) {
        List<PushedStream<S>> alike = bySubject.getOrDefault(subject, List.of());
        for (int i = 0; i < alike.size(); i++) {
            alike.get(i).offer(event, tail, rendered);
        }
    }

    private void write(long[] reached, boolean isCurrent, long now) {
        for (PushedStream<S> stream : streams) {
            if (stream.endRound(reached, isCurrent, now)) {
                smallWrites.add(stream);
            }
        }
        smallWriteNanos = now - Math.min(now - smallWriteNanos, SMALL_WRITES_AT_ONCE * SMALL_WRITE_NANOS);
        while (!smallWrites.isEmpty() && now - smallWriteNanos > 0) {
            smallWriteNanos += SMALL_WRITE_NANOS;
            smallWrites.remove().takeTurn(now);
        }
    }
}
