package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeSet;

/**
 * The directory and the sizes of the log of one partition.
 *
 * @param directory its directory on the disk
 * @param partition the partition's number, checked against the files
 * @param segmentBytes the size to which segment files grow, at least 1 MiB
 * @param frameBytesMax the largest frame, at most a quarter of a segment
 * @param unsyncedBytesMax how many bytes are written at most between two syncs
 * @param writes how frames are appended
 */
public record LogSettings(
        String directory, int partition, long segmentBytes, int frameBytesMax, int unsyncedBytesMax, WriteMode writes) {
    /** Segments up to this size have it from the start. */
    private static final long SMALL_SEGMENT_BYTES = 16 << 20;

    private static final long FIRST_SEGMENT_BYTES = 12 << 20;
    private static final int GROWTH = 4;

    /** A log with direct writes. */
    public LogSettings(String directory, int partition, long segmentBytes, int frameBytesMax, int unsyncedBytesMax) {
        this(directory, partition, segmentBytes, frameBytesMax, unsyncedBytesMax, WriteMode.DIRECT);
    }

    /** The same log with another mode of writing. */
    public LogSettings writing(WriteMode mode) {
        return new LogSettings(directory, partition, segmentBytes, frameBytesMax, unsyncedBytesMax, mode);
    }

    /** Whether a file name is that of a segment. */
    public static boolean isSegment(String name) {
        return SegmentHeader.segmentOf(name).isPresent();
    }

    /** The size of the segment that follows one of {@code previousBytes}, or of the first one for 0. */
    long segmentBytesAfter(long previousBytes) {
        long grown = Math.max(FIRST_SEGMENT_BYTES, GROWTH * Math.max(previousBytes, frameBytesMax));
        return segmentBytes <= SMALL_SEGMENT_BYTES ? segmentBytes : Math.min(segmentBytes, grown);
    }

    /** The bytes of events that fit into the largest frame. */
    public int eventBytesMax() {
        return (frameBytesMax & -LogFrameHeader.ALIGNMENT) - LogFrameHeader.BYTES;
    }

    /** The oldest segment that is there, named by its first frame; 1 if there is none. */
    public long firstSegment(ReadableDisk disk) throws IOException {
        return segments(disk).stream().findFirst().orElse(1L);
    }

    /** The segments that are there, archived or not, the oldest first. */
    public List<Long> segments(ReadableDisk disk) throws IOException {
        // In this order, a segment that is being archived is in at least one of the lists.
        TreeSet<Long> all = new TreeSet<>(plainSegments(disk));
        all.addAll(segmentsIn(disk, archiveDirectory()));
        return List.copyOf(all);
    }

    /** The segments that are not archived, the oldest first. */
    public List<Long> plainSegments(ReadableDisk disk) throws IOException {
        return segmentsIn(disk, directory);
    }

    private static List<Long> segmentsIn(ReadableDisk disk, String path) throws IOException {
        return disk.list(path).stream()
                .flatMap(name -> SegmentHeader.segmentOf(name).stream())
                .toList();
    }

    /** The directory of its compressed segments and daily snapshots. */
    public String archiveDirectory() {
        return "archive/" + directory;
    }

    /** The path of a segment once it is archived. */
    public String archivePath(long segment) {
        return archiveDirectory() + "/" + SegmentHeader.name(segment) + "z";
    }

    /** Opens a segment for reading, from the archive if it has moved there. */
    DiskReader open(ReadableDisk disk, long segment) throws IOException {
        try {
            return disk.reader(path(segment));
        } catch (IOException missing) {
            if (!segmentsIn(disk, archiveDirectory()).contains(segment)) {
                throw missing;
            }
            return ArchivedSegment.open(disk, archivePath(segment), segment);
        }
    }

    /** The path of the segment whose first frame has this index. */
    public String path(long segment) {
        return directory + "/" + SegmentHeader.name(segment);
    }

    /** The same log in another directory. */
    public LogSettings in(String other) {
        return new LogSettings(other, partition, segmentBytes, frameBytesMax, unsyncedBytesMax, writes);
    }

    /** Whether a segment has no frame: a truncation leaves such files among the others. */
    boolean isBlank(ReadableDisk disk, long segment) throws IOException {
        try (DiskReader file = open(disk, segment)) {
            ByteBuffer start = ByteBuffer.allocate(SegmentHeader.BYTES + LogFrameHeader.BYTES);
            file.read(0, start);
            return Zeros.isZero(start.slice(SegmentHeader.BYTES, LogFrameHeader.BYTES));
        }
    }

    /** The bytes with which a segment begins. */
    public byte[] header(long segment) {
        return SegmentHeader.encode(partition, segment);
    }
}
