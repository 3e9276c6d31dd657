package io.windlass.edge.locations;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The offset of each subject's last record in a finished day file, as sorted 24-byte entries and a CRC32C. */
final class DayIndex {
    private static final int ENTRY_BYTES = 24;
    private static final Comparator<Id128> ORDER =
            Comparator.comparingLong(Id128::high).thenComparingLong(Id128::low);

    private DayIndex() {}

    /** Writes the index atomically. */
    static void write(Path file, Map<Id128, Long> lastRecords) throws IOException {
        List<Map.Entry<Id128, Long>> sorted = lastRecords.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(ORDER))
                .toList();
        Sink sink = new Sink(Math.max(1, sorted.size() * ENTRY_BYTES));
        sorted.forEach(entry -> sink.u128(entry.getKey()).u64(entry.getValue()));
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.write(
                draft, sink.u32(Hashes.crc32c(sink.array(), 0, sink.length())).toBytes());
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The offset of the last record of {@code thing}, {@link DayFile#NONE} if there is none. */
    static long find(Path file, Id128 thing) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long low = 0;
            long high = channel.size() / ENTRY_BYTES - 1;
            ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            while (low <= high) {
                long middle = (low + high) / 2;
                entry.clear();
                while (entry.hasRemaining() && channel.read(entry, middle * ENTRY_BYTES + entry.position()) > 0) {
                    // Repeat after a partial read.
                }
                int order = ORDER.compare(new Id128(entry.getLong(0), entry.getLong(8)), thing);
                if (order == 0) {
                    return entry.getLong(16);
                }
                low = order < 0 ? middle + 1 : low;
                high = order < 0 ? high : middle - 1;
            }
            return DayFile.NONE;
        }
    }

    /** Checks an index, unless it is of format 3, which has no checksum. */
    static FileCheck check(ReadableDisk disk, String path) throws IOException {
        try (DiskReader file = disk.reader(path)) {
            return file.bytes() % ENTRY_BYTES == 0 ? FileCheck.DONE : FileCheck.ofTrailer(disk, path);
        }
    }
}
