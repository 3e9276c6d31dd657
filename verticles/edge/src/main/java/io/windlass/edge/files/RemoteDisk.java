package io.windlass.edge.files;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.store.ChunkedFile;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** The data directory of another node. */
public record RemoteDisk(FileCalls calls, String node) implements ReadableDisk {
    private static final Duration GREETING = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Lets a connection that has broken come back. */
    private static final Duration RECONNECT = Duration.ofSeconds(5);

    /** A call fails when its connection is full or breaks. Every request can be repeated. */
    private static final int ATTEMPTS = 3;

    /** Whether the node runs. */
    public boolean answers() {
        return tryOnce(new FileRequest(FileRequest.FILES, "", 0, 0, 0));
    }

    /** Sends a request once; false if no answer comes soon. */
    private boolean tryOnce(FileRequest request) {
        try {
            calls.call(node, request.encode(), GREETING);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return names(FileRequest.FILES, directory);
    }

    /** The names of the directories directly inside a directory. */
    public List<String> directories(String directory) throws IOException {
        return names(FileRequest.DIRECTORIES, directory);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        try {
            return Optional.of(ChunkedFile.whole(reader(path)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        long handle = ThreadLocalRandom.current().nextLong();
        long bytes = ask(new FileRequest(FileRequest.OPEN, path, handle, 0, 0)).u64();
        return new OpenFile(this, path, handle, bytes);
    }

    private List<String> names(int kind, String directory) throws IOException {
        Source answer = ask(new FileRequest(kind, directory, 0, 0, 0));
        List<String> names = new ArrayList<>();
        while (answer.remaining() > 0) {
            names.add(answer.text());
        }
        return names;
    }

    private Source ask(FileRequest request) throws IOException {
        Source answer = new Source(send(request, ATTEMPTS));
        return switch (answer.u8()) {
            case FileRequest.DONE -> answer;
            case FileRequest.MISSING ->
                throw new NoSuchFileException(request.path(), null, "node " + node + " lacks it");
            default -> throw new IOException("node " + node + " cannot read " + request.path() + ": " + answer.text());
        };
    }

    private byte[] send(FileRequest request, int attempts) throws IOException {
        try {
            return calls.call(node, request.encode(), PATIENCE);
        } catch (IOException lost) {
            if (attempts == 1 || Thread.currentThread().isInterrupted()) {
                throw lost;
            }
            LockSupport.parkNanos(RECONNECT.toNanos());
            return send(request, attempts - 1);
        }
    }

    private record OpenFile(RemoteDisk disk, String path, long handle, long bytes) implements DiskReader {
        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            long at = offset;
            boolean isEnd = false;
            while (target.hasRemaining() && !isEnd) {
                int length = Math.min(target.remaining(), FileRequest.READ_BYTES_MAX);
                Source piece = disk.ask(new FileRequest(FileRequest.READ, path, handle, at, length));
                isEnd = piece.remaining() < length;
                at += piece.remaining();
                target.put(piece.raw(piece.remaining()));
            }
            return (int) (at - offset);
        }

        @Override
        public int readMapped(long offset, ByteBuffer target) throws IOException {
            return read(offset, target);
        }

        @Override
        public void close() {
            // Not repeated: the node closes idle files itself.
            disk.tryOnce(new FileRequest(FileRequest.CLOSE, path, handle, 0, 0));
        }
    }

    /** Reads the start of a small file of {@code node} without waiting; fails if that gives no answer. */
    public static Future<byte[]> peek(PeerCalls calls, String node, String path, int bytesMax) {
        long handle = ThreadLocalRandom.current().nextLong();
        Promise<byte[]> content = Promise.promise();
        calls.call(node, List.of(new FileRequest(FileRequest.READ, path, handle, 0, bytesMax).encode()), answer -> {
            calls.call(node, List.of(new FileRequest(FileRequest.CLOSE, path, handle, 0, 0).encode()), closed -> {});
            answer.filter(bytes -> bytes[0] == FileRequest.DONE)
                    .ifPresentOrElse(
                            bytes -> content.complete(Arrays.copyOfRange(bytes, 1, bytes.length)),
                            () -> content.fail("node " + node + " has not sent " + path));
        });
        return content.future();
    }
}
