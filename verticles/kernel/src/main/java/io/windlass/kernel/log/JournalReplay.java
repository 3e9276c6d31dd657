package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the journals that the last process has left. */
public final class JournalReplay {
    /** The directory of all journals of a node. */
    public static final String DIRECTORY = "journal";

    /** A marker tells a lost or blank journal from one that was never finished. It lies with the logs that need it. */
    private static final String MARKERS = "partitions";

    private static final String MARKER_SUFFIX = ".needs-journal";

    /** Marks a replica whose log may lack acknowledged writes, and holds the reason. */
    private static final String INCOMPLETE = "/incomplete";

    private JournalReplay() {}

    /** Repeats the writes of all journals, and deletes them. Runs before any replica starts. */
    public static void run(Disk disk) throws IOException {
        run(disk, journals(disk));
    }

    /**
     * Like {@link #run(Disk)}, but damage stops only the replicas that it may affect.
     *
     * @param users the directories of the logs that may have used the journal with a name
     */
    public static void salvage(Disk disk, Function<String, List<String>> users) throws IOException {
        for (String journal : journals(disk)) {
            salvage(disk, journal, users.apply(journal.substring(DIRECTORY.length() + 1)));
        }
    }

    /** Like that for one journal, which no log has open. */
    public static void salvage(Disk disk, String journal, Collection<String> users) throws IOException {
        try {
            run(disk, journals(disk).stream().filter(journal::equals).toList());
        } catch (DamagedLogException found) {
            boolean isOfJournal = found.file().equals(journal);
            Optional<String> marker = Optional.empty();
            for (String directory : isOfJournal ? users : List.of(parent(found.file()))) {
                if (!disk.list(directory).isEmpty()) {
                    marker = Optional.of(directory + INCOMPLETE);
                    disk.replace(marker.get(), found.damage().getBytes(StandardCharsets.UTF_8));
                }
            }
            if (isOfJournal) {
                if (marker.isPresent() && siblings(disk, journal).contains(journal)) {
                    // It may be the only copy of some writes, so it stays until a rebuild.
                    disk.move(journal, marker.get() + ".journal");
                }
                delete(disk, journal);
            } else {
                salvage(disk, journal, users);
            }
        }
    }

    /** Refuses a replica that has lost writes of its journal. */
    public static void requireComplete(ReadableDisk disk, String directory) throws IOException {
        Optional<byte[]> reason = disk.read(directory + INCOMPLETE);
        if (reason.isPresent()) {
            throw DamagedLogException.ofJournal(
                    directory + INCOMPLETE, new String(reason.get(), StandardCharsets.UTF_8));
        }
    }

    private static void run(Disk disk, List<String> journals) throws IOException {
        for (Map.Entry<String, List<JournalBatch.Write>> segment :
                bySegment(disk, journals).entrySet()) {
            try (DiskFile file = disk.open(segment.getKey())) {
                for (JournalBatch.Write write : segment.getValue()) {
                    if (write.offset() + write.bytes().remaining() > file.bytes()) {
                        throw new DamagedLogException(write.path(), file.bytes(), "the segment is cut short");
                    }
                    file.writeCached(write.offset(), write.bytes());
                }
                file.sync();
            }
        }
        for (String journal : journals) {
            delete(disk, journal);
        }
    }

    /** The journals whose last batch is unreadable, so that a replay drops it. */
    public static List<String> torn(ReadableDisk disk) throws IOException {
        List<String> torn = new ArrayList<>();
        for (String name : disk.list(DIRECTORY)) {
            ByteBuffer content = content(disk, DIRECTORY + "/" + name);
            List<JournalBatch> batches = JournalBatch.readAll(content);
            if (!batches.isEmpty() && batches.get(batches.size() - 1).isFollowedByTorn(content)) {
                torn.add(DIRECTORY + "/" + name);
            }
        }
        return torn;
    }

    private static ByteBuffer content(ReadableDisk disk, String journal) throws IOException {
        try (DiskReader reader = disk.reader(journal)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(reader.bytes()));
            reader.read(0, content);
            return content.flip();
        }
    }

    /** Checks a journal, unless it is gone. */
    public static FileCheck check(ReadableDisk disk, String journal) throws IOException {
        if (journals(disk).contains(journal)) {
            batches(disk, journal);
        }
        return FileCheck.DONE;
    }

    static String marker(String journal) {
        return MARKERS + journal.substring(DIRECTORY.length()) + MARKER_SUFFIX;
    }

    static void delete(Disk disk, String journal) throws IOException {
        disk.unlink(marker(journal));
        disk.unlink(journal);
    }

    /** Whether segments of a stopped node lack bytes that a journal has, as after a power failure. */
    public static boolean isNeeded(ReadableDisk disk) throws IOException {
        for (Map.Entry<String, List<JournalBatch.Write>> segment :
                bySegment(disk, journals(disk)).entrySet()) {
            try (DiskReader reader = disk.reader(segment.getKey())) {
                for (JournalBatch.Write write : segment.getValue()) {
                    ByteBuffer stored = ByteBuffer.allocate(write.bytes().remaining());
                    reader.read(Math.min(write.offset(), reader.bytes()), stored);
                    if (!stored.flip().equals(write.bytes())) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static Map<String, List<JournalBatch.Write>> bySegment(ReadableDisk disk, List<String> journals)
            throws IOException {
        Map<String, List<JournalBatch.Write>> writes = new TreeMap<>();
        for (String journal : journals) {
            for (JournalBatch batch : batches(disk, journal)) {
                batch.writes()
                        .forEach(write -> writes.computeIfAbsent(write.path(), any -> new ArrayList<>())
                                .add(write));
            }
        }
        for (String segment : List.copyOf(writes.keySet())) {
            List<String> files = siblings(disk, segment);
            if (files.isEmpty() || files.contains(parent(segment) + INCOMPLETE)) {
                // The replica is rebuilt from its peers.
                writes.remove(segment);
            } else {
                requireFile(disk, segment);
            }
        }
        return writes;
    }

    private static List<String> journals(ReadableDisk disk) throws IOException {
        Stream<String> marked = disk.list(MARKERS).stream()
                .filter(name -> name.endsWith(MARKER_SUFFIX))
                .map(name -> name.replace(MARKER_SUFFIX, ""));
        return Stream.concat(disk.list(DIRECTORY).stream(), marked)
                .distinct()
                .map(name -> DIRECTORY + "/" + name)
                .toList();
    }

    /** Only the last batch can be torn, since each is synced before the next is written. */
    private static List<JournalBatch> batches(ReadableDisk disk, String journal) throws IOException {
        requireFile(disk, journal);
        List<JournalBatch> batches = JournalBatch.readAll(content(disk, journal));
        if (batches.isEmpty() && siblings(disk, marker(journal)).contains(marker(journal))) {
            throw new DamagedLogException(journal, 0, "the header is unreadable");
        }
        int end = 0;
        for (JournalBatch batch : batches) {
            if (batch.at() != end) {
                throw new DamagedLogException(journal, end, "a batch is unreadable although later ones follow");
            }
            end = batch.end();
        }
        return batches;
    }

    private static void requireFile(ReadableDisk disk, String path) throws IOException {
        if (!siblings(disk, path).contains(path)) {
            throw new DamagedLogException(path, 0, "the file is missing");
        }
    }

    private static List<String> siblings(ReadableDisk disk, String path) throws IOException {
        String directory = parent(path);
        return disk.list(directory).stream().map(name -> directory + "/" + name).toList();
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }
}
