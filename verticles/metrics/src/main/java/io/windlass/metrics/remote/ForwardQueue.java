package io.windlass.metrics.remote;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The queue of samples for a remote store. Prometheus undoes a whole request for one sample that it
 * refuses, so those that it may refuse travel apart. The queue never blocks: when full, it drops
 * these first, then the oldest. Thread-safe.
 */
final class ForwardQueue {
    /** A request closes at this size, or after a second. */
    private static final int REQUEST_BYTES = 1 << 20;

    /** The distance from the present within which stores take a sample that is in order. */
    private static final long PUNCTUAL_MILLIS = 600_000;

    private final MemoryPool memory;
    private final LongSupplier clock;
    private final Map<Lane, Map<Integer, Draft>> drafts = new EnumMap<>(Lane.class);
    private final Deque<Request> ready = new ArrayDeque<>();
    private long draftBytes;
    private long left;

    /** The samples that share requests, in the order that keeps each series in order. */
    enum Lane {
        /** In order, but old. */
        BACKLOG,
        PUNCTUAL,
        /** Behind a newer sample of their series, or far ahead. */
        OUT_OF_ORDER;

        static Lane of(SampleBatch batch, int index, long nowMillis) {
            long age = nowMillis - batch.time(index);
            if (batch.isLate(index) || age < -PUNCTUAL_MILLIS) {
                return OUT_OF_ORDER;
            }
            return age > PUNCTUAL_MILLIS ? BACKLOG : PUNCTUAL;
        }
    }

    /**
     * Samples of one tenant.
     *
     * @param body as remote_write sends it
     */
    record Request(int tenant, Lane lane, byte[] body, int samples) {}

    /** A request under construction; concatenated protobuf messages form one message. */
    private static final class Draft {
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();
        private int samples;
    }

    /** An empty queue whose requests count in {@code memory}. */
    ForwardQueue(MemoryPool memory, LongSupplier clock) {
        this.memory = memory;
        this.clock = clock;
    }

    void add(int tenant, SampleBatch batch) {
        long now = clock.getAsLong();
        for (Lane lane : Lane.values()) {
            WriteRequest.writeNumbers(batch, i -> Lane.of(batch, i, now) == lane, part -> add(tenant, lane, part));
        }
    }

    private synchronized void add(int tenant, Lane lane, WriteRequest.Part part) {
        Draft draft =
                drafts.computeIfAbsent(lane, first -> new TreeMap<>()).computeIfAbsent(tenant, first -> new Draft());
        draft.message.writeBytes(part.message());
        draft.samples += part.samples();
        draftBytes += part.message().length;
        memory.acquire(part.message().length);
        if (draftBytes >= Math.min(REQUEST_BYTES, memory.limit() / 8)) {
            finish();
        }
    }

    private Request request(int tenant, Lane lane, byte[] message, int samples) {
        byte[] body = Snappy.compress(message);
        memory.acquire(body.length);
        return new Request(tenant, lane, body, samples);
    }

    /** Closes the open requests. Called every second. */
    synchronized void finish() {
        drafts.forEach((lane, all) -> all.forEach(
                (tenant, draft) -> ready.add(request(tenant, lane, draft.message.toByteArray(), draft.samples))));
        drafts.clear();
        memory.release(draftBytes);
        draftBytes = 0;
        makeRoom(request -> request.lane() != Lane.PUNCTUAL);
        makeRoom(request -> true);
    }

    private void makeRoom(Predicate<Request> mayGo) {
        for (Iterator<Request> all = ready.iterator(); memory.used() > memory.limit() && all.hasNext(); ) {
            Request request = all.next();
            if (mayGo.test(request)) {
                all.remove();
                memory.release(request.body().length);
                refused(request);
            }
        }
    }

    /**
     * Queues the halves of a request that was undone for some of its samples, to go next. Counts it
     * as refused if it has one series, or if the queue has no time for it.
     */
    synchronized void split(Request request) {
        List<WriteRequest.Part> halves = request.lane() == Lane.PUNCTUAL && memory.used() <= memory.limit() / 2
                ? WriteRequest.halves(Snappy.decompress(request.body(), Arrival.uncounted()))
                : List.of();
        if (halves.isEmpty()) {
            refused(request);
        }
        for (int i = halves.size() - 1; i >= 0; i--) {
            WriteRequest.Part half = halves.get(i);
            ready.addFirst(request(request.tenant(), request.lane(), half.message(), half.samples()));
        }
    }

    /** Takes the oldest request out. */
    synchronized Optional<Request> next() {
        Optional<Request> next = Optional.ofNullable(ready.poll());
        next.ifPresent(request -> memory.release(request.body().length));
        return next;
    }

    /** Counts the samples of a request that the remote store refused. */
    synchronized void refused(Request request) {
        left += request.samples();
    }

    /** The number of samples dropped since the start. */
    synchronized long left() {
        return left;
    }
}
