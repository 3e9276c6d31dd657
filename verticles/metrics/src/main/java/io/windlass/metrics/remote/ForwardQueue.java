package io.windlass.metrics.remote;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/**
 * The queue of samples for a remote store. It never blocks: when full, it drops the oldest.
 * Thread-safe.
 */
final class ForwardQueue {
    /** A request closes at this size, or after a second. */
    private static final int REQUEST_BYTES = 1 << 20;

    private final MemoryPool memory;
    private final Map<Integer, Draft> drafts = new TreeMap<>();
    private final Queue<Request> ready = new ArrayDeque<>();

    private long draftBytes;
    private long left;

    /**
     * Samples of one tenant.
     *
     * @param body as remote_write sends it
     */
    record Request(int tenant, byte[] body, int samples) {}

    /** A request under construction; concatenated protobuf messages form one message. */
    private static final class Draft {
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();
        private int samples;
    }

    /** An empty queue whose requests count in {@code memory}. */
    ForwardQueue(MemoryPool memory) {
        this.memory = memory;
    }

    void add(int tenant, SampleBatch batch) {
        WriteRequest.writeNumbers(batch, part -> add(tenant, part));
    }

    private synchronized void add(int tenant, WriteRequest.Part part) {
        Draft draft = drafts.computeIfAbsent(tenant, first -> new Draft());
        draft.message.writeBytes(part.message());
        draft.samples += part.samples();
        draftBytes += part.message().length;
        memory.acquire(part.message().length);
        if (draftBytes >= Math.min(REQUEST_BYTES, memory.limit() / 8)) {
            finish();
        }
    }

    private void finish(int tenant, Draft draft) {
        byte[] body = Snappy.compress(draft.message.toByteArray());
        ready.add(new Request(tenant, body, draft.samples));
        memory.acquire(body.length);
    }

    /** Closes the open requests. Called every second. */
    synchronized void finish() {
        drafts.forEach(this::finish);
        drafts.clear();
        memory.release(draftBytes);
        draftBytes = 0;
        while (memory.used() > memory.limit() && !ready.isEmpty()) {
            next().ifPresent(this::refused);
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
