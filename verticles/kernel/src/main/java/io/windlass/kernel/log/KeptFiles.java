package io.windlass.kernel.log;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The catalog of the files that keep needed events from before the start of a log. Such a file is a
 * former segment, moved as it is, or a rewrite of some, in which a frame without a payload stands
 * for each run of dropped events. Only a repair replaces a file, and no name is used twice.
 *
 * <pre>
 *   partitions/2001/kept/catalog, little-endian
 *   format u32 | log start: segment u64, sequence u64 | next name u64
 *   | for each file: name u64, first u64, end u64, bytes u64, needed bytes u64 | crc32c u32
 * </pre>
 *
 * <p>The catalog is replaced first, then the snapshots name the new start of the log, then files
 * move or go. So after a crash a named file is here or still among the segments.
 *
 * @param logStart the first segment of the log; the files end before it
 * @param nextName the name for the next rewrite, above those of all segments
 * @param files in the order of their events
 */
public record KeptFiles(History.Begin logStart, long nextName, List<Entry> files) {
    private static final int FORMAT = 3;

    /** The catalog of a log that never had kept files. */
    public static final KeptFiles NONE = new KeptFiles(new History.Begin(0, 0), 1L << 62, List.of());

    private static final String CATALOG = "catalog";

    /**
     * One file.
     *
     * @param first the sequence of its first event
     * @param end the sequence after its last one
     * @param bytes its size
     * @param neededBytes the estimate of its needed events when it was rewritten; its size if it is
     *     a segment
     */
    public record Entry(long name, long first, long end, long bytes, long neededBytes) {}

    /** The place of the kept files of a log. */
    public static LogSettings beside(LogSettings log) {
        return log.in(log.directory() + "/kept");
    }

    /** The path of the catalog. */
    public static String path(LogSettings log) {
        return beside(log).directory() + "/" + CATALOG;
    }

    /** Reads the catalog of a log; {@link #NONE} if it has no kept files. */
    public static KeptFiles load(ReadableDisk disk, LogSettings log) throws IOException {
        if (disk.list(beside(log).directory()).isEmpty()) {
            return NONE;
        }
        byte[] content =
                disk.read(path(log)).orElseThrow(() -> new DamagedLogException(path(log), 0, "the file is missing"));
        return decode(log, content);
    }

    /** Reads the result of {@link #encode}. */
    public static KeptFiles decode(LogSettings log, byte[] content) throws IOException {
        int checked = content.length - Integer.BYTES;
        if (checked < Integer.BYTES
                || new Source(Arrays.copyOfRange(content, checked, content.length)).u32()
                        != Hashes.crc32c(content, 0, checked)) {
            throw new DamagedLogException(path(log), 0, "the catalog has a wrong checksum");
        }
        Source source = new Source(Arrays.copyOf(content, checked));
        if (source.u32() != FORMAT) {
            throw new DamagedLogException(path(log), 0, "the catalog has an unknown format");
        }
        History.Begin logStart = new History.Begin(source.u64(), source.u64());
        long nextName = source.u64();
        List<Entry> files = new ArrayList<>();
        while (source.remaining() > 0) {
            files.add(new Entry(source.u64(), source.u64(), source.u64(), source.u64(), source.u64()));
        }
        return new KeptFiles(logStart, nextName, List.copyOf(files));
    }

    /** The content of the catalog's file. */
    public byte[] encode() {
        Sink sink = new Sink(1 << 10)
                .u32(FORMAT)
                .u64(logStart.segment())
                .u64(logStart.firstSequence())
                .u64(nextName);
        files.forEach(file -> sink.u64(file.name)
                .u64(file.first)
                .u64(file.end)
                .u64(file.bytes)
                .u64(file.neededBytes));
        return sink.u32(Hashes.crc32c(sink.array(), 0, sink.length())).toBytes();
    }

    /** The file with a name. */
    public Optional<Entry> find(long name) {
        return files.stream().filter(file -> file.name == name).findFirst();
    }

    /** Whether the log has a catalog. */
    public boolean exist() {
        return !equals(NONE);
    }

    /**
     * A copy for a log that begins with {@code start}, which may be earlier than {@link #logStart}.
     */
    public KeptFiles before(History.Begin start) {
        long end = start.firstSequence();
        return new KeptFiles(
                start,
                nextName,
                files.stream()
                        .filter(file -> file.first < end)
                        .map(file ->
                                new Entry(file.name, file.first, Math.min(file.end, end), file.bytes, file.neededBytes))
                        .toList());
    }

    /** A copy in which {@code rewritten}, if any, stands in place of {@code sources}. */
    public KeptFiles replacing(List<Entry> sources, Optional<Entry> rewritten) {
        Stream<Entry> others = files.stream().filter(file -> !sources.contains(file));
        return new KeptFiles(
                logStart,
                nextName + 1,
                Stream.concat(others, rewritten.stream())
                        .sorted(Comparator.comparingLong(Entry::first))
                        .toList());
    }

    /**
     * The index for a {@link LogReader}. A segment of the name 0 begins where no file has the
     * events.
     */
    public History index() {
        List<History.Begin> begins = new ArrayList<>();
        long next = 0;
        for (Entry file : files) {
            if (next < file.first) {
                begins.add(new History.Begin(0, next));
            }
            begins.add(new History.Begin(file.name, file.first));
            next = file.end;
        }
        begins.add(new History.Begin(0, next));
        History index = new History();
        index.restore(begins);
        return index;
    }

    /** A reader of the kept files, which also finds those that have not moved yet. */
    public static LogReader reader(ReadableDisk disk, LogSettings log) {
        return new LogReader(new Moving(disk, log), beside(log));
    }

    private record Moving(ReadableDisk disk, LogSettings log) implements ReadableDisk {
        @Override
        public List<String> list(String directory) throws IOException {
            return disk.list(directory);
        }

        @Override
        public Optional<byte[]> read(String path) throws IOException {
            return disk.read(path);
        }

        /** Looks in the order of the move, so that one of the two places has the file. */
        @Override
        public DiskReader reader(String path) throws IOException {
            try {
                return disk.reader(log.directory() + path.substring(path.lastIndexOf('/')));
            } catch (IOException moved) {
                int slash = path.lastIndexOf('/');
                if (!disk.list(path.substring(0, slash)).contains(path.substring(slash + 1))) {
                    throw new DamagedLogException(path, 0, "the file is missing");
                }
                return disk.reader(path);
            }
        }
    }
}
