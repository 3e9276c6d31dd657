package io.windlass.edge.store;

import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.StoredFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunks that were read last, in files of the data directory. Its own threads fetch them, so no
 * reader waits for the store. It begins empty. Any thread.
 */
final class ChunkCache {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCache.class);
    private static final int THREADS = 4;
    private static final int FETCHES_MAX = 256;
    private static final int CHUNKS_AHEAD = 16;
    private static final long FETCH_SECONDS = 4;

    /** The size to which the cache shrinks while the disk is short of room. */
    private static final long SMALL_BYTES = 16L << 20;

    /** The time after a failure in which readers are refused at once. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FileDisk disk;
    private final Path directory;
    private final ObjectStores stores;
    private final long bytesMax;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Daemons.named("archive-fetch"));
    private final Map<String, Integer> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, CompletableFuture<Void>> fetches = new LinkedHashMap<>();
    private long bytes;
    private long failures;
    private String failure = "";
    private long failedAtNanos;

    ChunkCache(FileDisk disk, ObjectStores stores, long bytesMax) throws IOException {
        this.disk = disk;
        this.directory = disk.root().resolve("~cache");
        this.stores = stores;
        this.bytesMax = bytesMax;
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> old = Files.newDirectoryStream(directory)) {
                for (Path file : old) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Opens a file. A reader that goes from chunk to chunk has the next ones fetched ahead. */
    DiskReader open(StoredFile file) {
        int[] last = {-2};
        return new ChunkedFile(file.chunks(), (number, from, target) -> {
            boolean isNext = number == last[0] + 1;
            last[0] = number;
            try {
                read(file, file.chunks().get(number), from, target);
            } finally {
                if (isNext) {
                    fetchAhead(file, number);
                }
            }
        });
    }

    synchronized long bytes() {
        return bytes;
    }

    /** The number of fetches that have failed or were late. */
    synchronized long failures() {
        return failures;
    }

    void close() {
        threads.shutdownNow();
    }

    private void read(StoredFile file, StoredChunk chunk, int from, ByteBuffer target) throws IOException {
        try (FileChannel channel = openCached(file, chunk)) {
            while (target.hasRemaining()) {
                if (channel.read(target, from + target.position()) < 0) {
                    forget(chunk.sha256());
                    throw new StoredFileException("a file in " + directory + " was cut short");
                }
            }
        }
    }

    private synchronized FileChannel openCached(StoredFile file, StoredChunk chunk) throws IOException {
        if (cached.get(chunk.sha256()) != null) {
            try {
                return FileChannel.open(directory.resolve(chunk.sha256()));
            } catch (NoSuchFileException deletedByHand) {
                forget(chunk.sha256());
            }
        }
        if (isResting()) {
            throw new StoredFileException(failure);
        }
        String slow = "the object store " + file.place() + " has not sent them yet";
        if (fetches.size() >= FETCHES_MAX && !fetches.containsKey(chunk.sha256())) {
            throw new StoredFileException(slow);
        }
        CompletableFuture<Void> fetch = fetch(file, chunk);
        if (fetch.isDone()) {
            throw new StoredFileException(late(file));
        }
        throw new StoredFileException(slow, again -> {
            var _ = fetch.thenRun(again);
        });
    }

    private synchronized void fetchAhead(StoredFile file, int number) {
        int end = Math.min(file.chunks().size(), number + 1 + CHUNKS_AHEAD);
        for (StoredChunk chunk : file.chunks().subList(number + 1, end)) {
            if (!isResting() && fetches.size() < CHUNKS_AHEAD && !cached.containsKey(chunk.sha256())) {
                var _ = fetch(file, chunk);
            }
        }
    }

    /** Completes when the fetch has ended or is late; a late one goes on. */
    private CompletableFuture<Void> fetch(StoredFile file, StoredChunk chunk) {
        return fetches.computeIfAbsent(chunk.sha256(), any -> {
            CompletableFuture<Void> over = new CompletableFuture<>();
            threads.execute(() -> download(file, chunk, over));
            return over.orTimeout(FETCH_SECONDS, TimeUnit.SECONDS).exceptionally(timeout -> {
                failed(late(file));
                return null;
            });
        });
    }

    private void download(StoredFile file, StoredChunk chunk, CompletableFuture<Void> over) {
        try {
            // Its readers have given up while it stood in line.
            if (!over.isDone()) {
                keep(chunk, chunk.get(stores.at(file.place()), file.folder()));
            }
        } catch (IOException | RuntimeException e) {
            failed(e instanceof FileSystemException ? e.toString() : e.getMessage());
        } finally {
            synchronized (this) {
                fetches.remove(chunk.sha256());
            }
            over.complete(null);
        }
    }

    private void keep(StoredChunk chunk, byte[] content) throws IOException {
        boolean isShort = disk.pressure() != DiskPressure.NONE;
        shrink((isShort ? Math.min(SMALL_BYTES, bytesMax) : bytesMax) - content.length);
        Files.createDirectories(directory);
        Files.write(directory.resolve(chunk.sha256()), content);
        synchronized (this) {
            cached.put(chunk.sha256(), content.length);
            bytes += content.length;
            shrink(bytesMax);
        }
    }

    private synchronized void shrink(long toBytes) throws IOException {
        while (bytes > toBytes && !cached.isEmpty()) {
            forget(cached.keySet().iterator().next());
        }
    }

    private synchronized void forget(String name) throws IOException {
        Integer size = cached.remove(name);
        bytes -= size == null ? 0 : size;
        Files.deleteIfExists(directory.resolve(name));
    }

    private synchronized void failed(String why) {
        if (!failure.equals(why)) {
            LOG.warn("archived events cannot be read: {}", why);
        }
        failures++;
        failure = String.valueOf(why);
        failedAtNanos = System.nanoTime();
    }

    private boolean isResting() {
        return failures > 0 && System.nanoTime() - failedAtNanos < REST_NANOS;
    }

    private static String late(StoredFile file) {
        return "the object store " + file.place() + " has not answered for " + FETCH_SECONDS + " s";
    }
}
