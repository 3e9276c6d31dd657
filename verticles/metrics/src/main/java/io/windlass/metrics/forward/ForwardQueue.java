package io.windlass.metrics.forward;

import io.windlass.kernel.scrub.FileKind;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.OutgoingSamples.Lane;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.WriteRequest;
import io.windlass.metrics.tsdb.block.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The samples that wait for one store, in numbered files of about one request each. A file is deleted when the store
 * has answered for all of it, so a crash repeats at most one. Thread-safe; its methods block.
 *
 * <pre>
 *   record   lane u8 | message of remote_write, compressed
 * </pre>
 */
final class ForwardQueue {
    /** The uncompressed size at which a file is closed. */
    private static final int FILE_BYTES = 1 << 20;

    /** The lanes by their numbers in files. */
    private static final List<Lane> LANES =
            List.of(Lane.NATIVE_HISTOGRAMS, Lane.BACKLOG, Lane.PUNCTUAL, Lane.OUT_OF_ORDER);

    private final Path directory;
    private final LongAdder lost;

    /** The lengths of the closed files by their numbers, without the one that is being sent. */
    private final TreeMap<Long, Long> closed = new TreeMap<>();

    private Map.Entry<Long, Long> taken;
    private RecordFile open;
    private long number;
    private int openBytes;
    private volatile long bytes;

    /** An uncompressed message. */
    record Request(Lane lane, byte[] message) {}

    /** Finds the files of earlier runs; {@code lost} counts the samples that are dropped. */
    ForwardQueue(Path directory, LongAdder lost) throws IOException {
        this.directory = directory;
        this.lost = lost;
        for (String name : names(directory, "[0-9]{1,18}")) {
            closed.put(Long.valueOf(name), Files.size(directory.resolve(name)));
        }
        number = closed.isEmpty() ? 0 : closed.lastKey() + 1;
        bytes = closed.values().stream().mapToLong(length -> length).sum();
    }

    /** The names in a directory, which may be missing, that match a pattern. */
    static List<String> names(Path directory, String pattern) throws IOException {
        try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return all.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches(pattern))
                    .toList();
        }
    }

    long bytes() {
        return bytes;
    }

    private Path file(long of) {
        return directory.resolve(Long.toString(of));
    }

    /** Writes a message, so that it outlasts the process. */
    synchronized void add(Lane lane, byte[] message) throws IOException {
        byte[] record = new ProtobufBuffer()
                .put(LANES.indexOf(lane))
                .put(Snappy.compress(message))
                .toBytes();
        if (record.length > RecordFile.RECORD_BYTES_MAX) {
            List<byte[]> halves = WriteRequest.halves(message);
            lost.add(halves.isEmpty() ? WriteRequest.samples(message) : 0);
            for (byte[] half : halves) {
                add(lane, half);
            }
            return;
        }
        if (openBytes >= FILE_BYTES) {
            closeFile();
        }
        if (open == null) {
            Files.createDirectories(directory);
            open = RecordFile.open(file(number), (old, place) -> {});
        }
        long before = bytes - open.length();
        openBytes += message.length;
        open.add(record, record.length);
        open.write();
        bytes = before + open.length();
    }

    /** Makes all messages outlast a power failure. */
    synchronized void force() throws IOException {
        if (open != null) {
            open.force();
            RecordFile.forceName(file(number));
        }
    }

    synchronized void closeFile() throws IOException {
        try (RecordFile last = open) {
            if (last != null) {
                closed.put(number++, last.length());
                open = null;
                openBytes = 0;
            }
        }
    }

    /** Whether full files wait. */
    synchronized boolean hasBacklog() {
        return !closed.isEmpty();
    }

    /** The requests of the oldest file, which stays until {@link #acknowledge}. */
    synchronized List<Request> oldest() throws IOException {
        if (taken == null) {
            if (closed.isEmpty()) {
                closeFile();
            }
            taken = closed.pollFirstEntry();
        }
        return taken == null ? List.of() : read(file(taken.getKey()));
    }

    synchronized void acknowledge() throws IOException {
        if (taken != null) {
            delete(taken);
            taken = null;
        }
    }

    /** Drops the oldest file that is not being sent; false if there is none. */
    synchronized boolean dropOldest() throws IOException {
        Map.Entry<Long, Long> oldest = closed.pollFirstEntry();
        if (oldest != null) {
            read(file(oldest.getKey())).forEach(request -> lost.add(WriteRequest.samples(request.message)));
            delete(oldest);
        }
        return oldest != null;
    }

    /** Drops all files, and the directory. */
    synchronized void discard() throws IOException {
        closeFile();
        if (taken != null) {
            closed.put(taken.getKey(), taken.getValue());
            taken = null;
        }
        while (hasBacklog()) {
            dropOldest();
        }
        Files.deleteIfExists(directory);
    }

    private synchronized void delete(Map.Entry<Long, Long> file) throws IOException {
        // The damage has been logged, and no other node has these samples.
        Files.deleteIfExists(directory.resolve(file.getKey() + FileKind.LOSS));
        Files.deleteIfExists(file(file.getKey()));
        bytes -= file.getValue();
    }

    /** Concatenated protobuf messages form one message. */
    private static List<Request> read(Path file) throws IOException {
        Map<Lane, ProtobufBuffer> lanes = new TreeMap<>();
        if (Files.exists(file)) {
            RecordFile.read(file, (record, place) -> {
                ProtobufBuffer message = lanes.computeIfAbsent(LANES.get(record.get()), first -> new ProtobufBuffer());
                byte[] body = new byte[record.remaining()];
                record.get(body);
                message.put(Snappy.decompress(body, Arrival.uncounted()));
            });
        }
        return lanes.entrySet().stream()
                .map(lane -> new Request(lane.getKey(), lane.getValue().toBytes()))
                .toList();
    }
}
