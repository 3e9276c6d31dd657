package io.windlass.metrics.remote;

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

    private final long bytesMax;
    private final Map<Integer, Draft> drafts = new TreeMap<>();
    private final Queue<Request> ready = new ArrayDeque<>();
    private long bytes;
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

    /**
     * An empty queue.
     *
     * @param bytesMax the length of all bodies that wait
     */
    ForwardQueue(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(int tenant, SampleBatch batch) {
        for (WriteRequest.Part part : WriteRequest.writeNumbers(batch)) {
            add(tenant, part);
        }
    }

    private synchronized void add(int tenant, WriteRequest.Part part) {
        Draft draft = drafts.computeIfAbsent(tenant, first -> new Draft());
        draft.message.writeBytes(part.message());
        draft.samples += part.samples();
        if (draft.message.size() >= REQUEST_BYTES) {
            finish(tenant, drafts.remove(tenant));
        }
    }

    private void finish(int tenant, Draft draft) {
        byte[] body = Snappy.compress(draft.message.toByteArray());
        ready.add(new Request(tenant, body, draft.samples));
        bytes += body.length;
        while (bytes > bytesMax) {
            Request oldest = ready.remove();
            bytes -= oldest.body().length;
            left += oldest.samples();
        }
    }

    /** Closes the open requests. Called every second. */
    synchronized void finish() {
        drafts.forEach(this::finish);
        drafts.clear();
    }

    /** Takes the oldest request out. */
    synchronized Optional<Request> next() {
        Optional<Request> next = Optional.ofNullable(ready.poll());
        next.ifPresent(request -> bytes -= request.body().length);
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
