package io.windlass.edge.files;

import io.vertx.core.Future;
import io.windlass.base.wire.Sink;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.edge.store.Daemons;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Sends each {@link FileRequest} to another node, and answers those of other nodes on a thread of its own. */
public final class PeerFiles implements FileCalls {
    private static final long IDLE_MINUTES = 30;
    private static final int OPEN_MAX = 2_048;

    /** A caller that times out asks again, while its first request still waits. */
    static final int WAITING_MAX = 65_536;

    private final TaskLimit requests = new TaskLimit(WAITING_MAX);
    private final PeerCalls calls;
    private final List<String> others;
    private final FileView local;
    private final ReadableDisk disk;
    private final ScheduledExecutorService thread =
            new ScheduledThreadPoolExecutor(1, Daemons.named("peer-files"), new ThreadPoolExecutor.DiscardPolicy());

    /** The open files by handle, the oldest first. One that was closed early is opened again. */
    private final Map<Long, DiskReader> open = new LinkedHashMap<>();

    private boolean isIdle = true;

    /**
     * @param others the names of the other nodes, a live view
     * @param disk the files of {@code local}, with those in the object store
     */
    public PeerFiles(PeerCalls calls, List<String> others, FileView local, ReadableDisk disk) {
        this.calls = calls;
        this.others = others;
        this.local = local;
        this.disk = disk;
    }

    /** Begins to answer. */
    public void start() {
        calls.serve((node, request, onAnswer) -> queue(request).onSuccess(onAnswer::accept));
        var _ = thread.scheduleWithFixedDelay(this::sweep, IDLE_MINUTES, IDLE_MINUTES, TimeUnit.MINUTES);
    }

    public void stop() {
        thread.shutdownNow();
    }

    @Override
    public List<String> nodes() {
        return others.stream().sorted().toList();
    }

    @Override
    public byte[] call(String node, byte[] request, Duration patience) throws IOException {
        return calls.await(node, request, patience)
                .orElseThrow(() -> new IOException(
                        thread.isShutdown() ? "the node is stopping" : "node " + node + " does not answer"));
    }

    private Future<byte[]> queue(byte[] request) {
        return requests.tryStart(() -> Future.<byte[]>fromCompletionStage(
                        CompletableFuture.supplyAsync(() -> answer(request), thread)))
                .orElseGet(() -> Future.succeededFuture(failure("too many requests wait for its disk")));
    }

    private static byte[] failure(String reason) {
        return new Sink(256).u8(FileRequest.FAILED).text(reason).toBytes();
    }

    private byte[] answer(byte[] request) {
        isIdle = false;
        try {
            Sink answer = new Sink(256).u8(FileRequest.DONE);
            fill(FileRequest.decode(request), answer);
            return answer.toBytes();
        } catch (NoSuchFileException missing) {
            return new byte[] {FileRequest.MISSING};
        } catch (IOException | RuntimeException e) {
            return failure(e.toString());
        }
    }

    private void fill(FileRequest request, Sink answer) throws IOException {
        switch (request.kind()) {
            case FileRequest.FILES -> disk.list(request.path()).forEach(answer::text);
            case FileRequest.DIRECTORIES -> local.directories(request.path()).forEach(answer::text);
            case FileRequest.OPEN -> answer.u64(file(request).bytes());
            case FileRequest.READ -> {
                byte[] piece = new byte[Math.min(request.length(), FileRequest.READ_BYTES_MAX)];
                answer.raw(piece, 0, file(request).read(request.offset(), ByteBuffer.wrap(piece)));
            }
            case FileRequest.CLOSE -> close(request.handle());
            default -> throw new IOException("this version knows no request " + request.kind());
        }
    }

    private DiskReader file(FileRequest request) throws IOException {
        if (!open.containsKey(request.handle())) {
            if (open.size() >= OPEN_MAX) {
                close(open.keySet().iterator().next());
            }
            open.put(request.handle(), disk.reader(request.path()));
        }
        return open.get(request.handle());
    }

    /** Closes the files that a reader has left open. */
    private void sweep() {
        if (isIdle) {
            List.copyOf(open.keySet()).forEach(this::close);
        }
        isIdle = true;
    }

    private void close(long handle) {
        try {
            if (open.containsKey(handle)) {
                open.remove(handle).close();
            }
        } catch (IOException e) {
            // It was only read.
        }
    }
}
