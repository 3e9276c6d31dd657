package io.windlass.perf.stage;

import io.windlass.edge.disk.PageChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import net.openhft.chronicle.bytes.MappedBytes;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Compares ways to write and sync a zero-filled log file: a positioned write through the page
 * cache, a direct write, and a store into a memory mapping.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class WriterComparison {
    private static final int FILE_BYTES = 64 << 20;
    private static final int PAGE = 4096;

    /** Bytes between two syncs. */
    @Param({"8192", "65536", "524288"})
    public int batch;

    private Path path;
    private FileChannel channel;
    private FileChannel past;
    private MappedBytes mapped;
    private ByteBuffer direct;
    private byte[] bytes;
    private long offset;

    /** Preallocates the file. */
    @Setup
    public void open() throws IOException {
        path = Files.createTempFile("windlass-writer", ".segment");
        channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        ByteBuffer zeros = ByteBuffer.allocateDirect(1 << 20);
        for (long at = 0; at < FILE_BYTES; at += zeros.capacity()) {
            channel.write(zeros.clear(), at);
        }
        channel.force(true);
        mapped = MappedBytes.mappedBytes(path.toFile(), FILE_BYTES);
        past = PageChannel.openDirect(path);
        direct = ByteBuffer.allocateDirect(batch + PAGE)
                .alignedSlice(PAGE)
                .limit(batch)
                .slice();
        bytes = new byte[batch];
    }

    /** Removes the file. */
    @TearDown
    public void close() throws IOException {
        mapped.releaseLast();
        past.close();
        channel.close();
        Files.delete(path);
    }

    /** A buffered write. */
    @Benchmark
    public void positionedWriteAndForce() throws IOException {
        channel.write(direct.clear(), next());
        channel.force(false);
    }

    /** Direct I/O past the page cache, which the node uses where the file system allows it. */
    @Benchmark
    public void directWriteAndForce() throws IOException {
        past.write(direct.clear(), next());
        channel.force(false);
    }

    /** A memory-mapped write. */
    @Benchmark
    public void mappedStoreAndForce() throws IOException {
        mapped.write(next(), bytes, 0, bytes.length);
        channel.force(false);
    }

    private long next() {
        offset = offset + 2L * batch > FILE_BYTES ? 0 : offset + batch;
        return offset;
    }
}
