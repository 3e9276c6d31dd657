package io.windlass.edge.files;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.store.Daemons;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.ReplicaLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Sends requests for files to the other nodes, and answers theirs on a thread of its own.
 *
 * <pre>
 *   message   0 (request) or 1 (answer) u8 | number u64 | its bytes
 * </pre>
 */
public final class PeerFiles implements FileCalls {
    private static final int REQUEST = 0;
    private static final int ANSWER = 1;
    private static final long IDLE_MINUTES = 30;

    private final ReplicaLink link;
    private final Supplier<List<String>> others;
    private final FileAnswers answers;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("peer-files"));
    private final Map<Long, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong(System.nanoTime());
    private boolean isIdle = true;

    /**
     * @param others supplies the names of the other nodes
     * @param disk the files of {@code local}, with those in the object store
     */
    public PeerFiles(ReplicaLink link, Supplier<List<String>> others, FileView local, ReadableDisk disk) {
        this.link = link;
        this.others = others;
        this.answers = new FileAnswers(local, disk);
    }

    /** Begins to answer. */
    public void start() {
        link.open(this::received);
        var unused = thread.scheduleWithFixedDelay(this::sweep, IDLE_MINUTES, IDLE_MINUTES, TimeUnit.MINUTES);
    }

    public void stop() {
        link.close();
        thread.shutdownNow();
    }

    @Override
    public List<String> nodes() {
        return others.get();
    }

    @Override
    public byte[] call(String node, byte[] request, Duration patience) throws IOException {
        try {
            return send(node, request, patience).get();
        } catch (ExecutionException e) {
            throw new IOException("node " + node + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    /** Completes with the answer, or fails if none comes in time. Any thread. */
    CompletableFuture<byte[]> send(String node, byte[] request, Duration patience) {
        if (!link.isReachable(node)) {
            return CompletableFuture.failedFuture(new IOException("no connection"));
        }
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        waiting.put(number, answer);
        link.send(node, List.of(head(REQUEST, number), request));
        return answer.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((any, failure) -> waiting.remove(number));
    }

    private void received(String node, byte[] message) {
        Source source = new Source(message);
        int kind = source.u8();
        long number = source.u64();
        if (kind == ANSWER) {
            Optional.ofNullable(waiting.get(number))
                    .ifPresent(answer -> answer.complete(source.raw(source.remaining())));
        } else {
            thread.execute(() -> {
                isIdle = false;
                link.send(node, List.of(head(ANSWER, number), answers.answer(source)));
            });
        }
    }

    private void sweep() {
        if (isIdle) {
            answers.closeAll();
        }
        isIdle = true;
    }

    private static byte[] head(int kind, long number) {
        return new Sink(16).u8(kind).u64(number).toBytes();
    }
}
