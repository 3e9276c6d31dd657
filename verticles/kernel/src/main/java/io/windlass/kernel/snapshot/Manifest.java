package io.windlass.kernel.snapshot;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.archive.SealedFileInfo;
import io.windlass.kernel.log.History.Begin;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.StartPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes a snapshot and its parts. Little-endian.
 *
 * <pre>
 *   "WLSTATE1" | state format u32 | partition u32
 *   | sequence u64 | index u64 | frame time u64 | digest u64
 *   | segment u64 | offset u64                        where the newest frame in it stands
 *   | n u32 | n times: segment u64 | first sequence u64         the segments up to there
 *   | n u32 | n times: what a sealed file holds, see {@link SealedFileInfo}       the oldest rows
 *   | n u32 | n times: table text | words u32 | count u32 | length u32 | crc32c u32
 *   | crc32c u32 of everything before it
 * </pre>
 *
 * @param partition that has begun the log of this state
 * @param last the newest frame in it
 * @param digest of the state
 * @param base the files it refers to
 * @param parts the parts, in order
 */
record Manifest(int partition, Last last, long digest, Base base, List<Part> parts) {
    private static final long MAGIC = 0x3145_5441_5453_4c57L;
    static final int FORMAT = 5;

    /**
     * The newest frame in a snapshot.
     *
     * @param sequence of its last event
     * @param index in the log
     * @param timeNanos nanoseconds since 1970
     * @param place its location
     */
    record Last(long sequence, long index, long timeNanos, FrameLocation place) {}

    /**
     * The files that a snapshot refers to.
     *
     * @param segments the segments up to its newest frame
     * @param holdings the sealed files with its oldest rows
     */
    record Base(List<Begin> segments, List<SealedFileInfo> holdings) {}

    /**
     * One part.
     *
     * @param table whose rows they are
     * @param words of a row, 0 for the byte store
     * @param count of rows or bytes
     * @param length of the file, in bytes
     * @param crc of the file, CRC32C
     */
    record Part(String table, int words, int count, int length, int crc) {

        /** Whether {@code content} matches this part's length and checksum. */
        boolean is(byte[] content) {
            return content.length == length && Hashes.crc32c(content, 0, length) == crc;
        }
    }

    /** Fails unless the manifest has the expected partition and sequence. */
    void mustBe(int ofPartition, long ofSequence) throws IOException {
        require(partition == ofPartition, "it belongs to another partition");
        require(last.sequence() == ofSequence, "its name is not its sequence");
    }

    static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }

    /** The segments up to its newest frame. */
    List<Begin> segments() {
        return base.segments();
    }

    /** The sealed files with its oldest rows. */
    List<SealedFileInfo> holdings() {
        return base.holdings();
    }

    /** Returns a copy without the segments before {@code segment}. */
    Manifest since(long segment) {
        List<Begin> kept =
                segments().stream().filter(begin -> begin.segment() >= segment).toList();
        return new Manifest(partition, last, digest, new Base(kept, holdings()), parts);
    }

    /** The size of all parts, in bytes. */
    long bytes() {
        return parts.stream().mapToLong(Part::length).sum();
    }

    /** The point after which the log is replayed. */
    StartPoint startPoint() {
        List<Long> names = segments().stream().map(Begin::segment).toList();
        return new StartPoint(last.index(), last.sequence(), last.place(), names);
    }

    byte[] encode() {
        Sink sink = new Sink(1 << 12);
        sink.u64(MAGIC).u32(FORMAT).u32(partition);
        sink.u64(last.sequence()).u64(last.index()).u64(last.timeNanos()).u64(digest);
        sink.u64(last.place().segment()).u64(last.place().offset());
        sink.u32(segments().size());
        segments().forEach(begin -> sink.u64(begin.segment()).u64(begin.firstSequence()));
        sink.u32(holdings().size());
        holdings().forEach(holding -> holding.write(sink));
        sink.u32(parts.size());
        for (Part part : parts) {
            sink.text(part.table()).u32(part.words()).u32(part.count());
            sink.u32(part.length()).u32(part.crc());
        }
        return sink.u32(Hashes.crc32c(sink.array(), 0, sink.length())).toBytes();
    }

    static Manifest decode(byte[] content) throws IOException {
        int checked = content.length - Integer.BYTES;
        Source source = new Source(content);
        if (checked < Long.BYTES || source.u64() != MAGIC) {
            throw new IOException("no manifest of a snapshot");
        }
        source.position(checked);
        if (source.u32() != Hashes.crc32c(content, 0, checked)) {
            throw new IOException("the manifest has a wrong checksum");
        }
        source.position(Long.BYTES);
        if (source.u32() != FORMAT) {
            throw new IOException("the snapshot has an unknown state format");
        }
        int partition = source.u32();
        long sequence = source.u64();
        long index = source.u64();
        long time = source.u64();
        long digest = source.u64();
        FrameLocation place = new FrameLocation(source.u64(), source.u64());
        List<Begin> segments = new ArrayList<>();
        IntStream.range(0, source.u32()).forEach(i -> segments.add(new Begin(source.u64(), source.u64())));
        List<SealedFileInfo> holdings = new ArrayList<>();
        IntStream.range(0, source.u32()).forEach(i -> holdings.add(SealedFileInfo.read(source)));
        List<Part> parts = new ArrayList<>();
        IntStream.range(0, source.u32()).forEach(i -> parts.add(part(source)));
        Last last = new Last(sequence, index, time, place);
        return new Manifest(partition, last, digest, new Base(segments, holdings), parts);
    }

    private static Part part(Source source) {
        return new Part(source.text(), source.u32(), source.u32(), source.u32(), source.u32());
    }
}
