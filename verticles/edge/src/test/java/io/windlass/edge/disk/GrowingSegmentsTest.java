package io.windlass.edge.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SegmentedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log takes disk space as it grows. */
class GrowingSegmentsTest {
    private static final int MIB = 1 << 20;
    private static final LogSettings LOG = new LogSettings("log", 1, 50 * MIB, 2 * MIB, 8 * MIB);

    @TempDir
    private Path root;

    @Test
    void segmentsGrowToTheirSizeAndOnlyThatHasSpares() throws Exception {
        try (FileDisk disk = FileDisk.open(root, 1L << 40);
                SegmentedLog log = new SegmentedLog(disk, LOG, new LogEnd(0, 0, 0, 0))) {
            append(log, 1, 12);
            assertEquals(List.of(12L, 48L), mebibytes(disk, root.resolve("log")));
            assertEquals(List.of(), mebibytes(disk, FileNames.spares(root)));

            append(log, 13, 60);
            assertEquals(List.of(12L, 48L, 50L), mebibytes(disk, root.resolve("log")));
            assertEquals(List.of(50L, 50L), mebibytes(disk, FileNames.spares(root)));
        }
    }

    private static void append(SegmentedLog log, int first, int last) throws IOException {
        byte[] payload = new byte[MIB - LogFrameHeader.BYTES];
        for (int index = first; index <= last; index++) {
            log.append(new LogFrameHeader(MIB, LogFrameHeader.Kind.EVENTS, 1, 1, 1, index, index, index, 0), payload);
        }
        log.flush();
    }

    private static List<Long> mebibytes(FileDisk disk, Path directory) throws Exception {
        disk.awaitFilled();
        return FileNames.filesIn(directory).stream()
                .sorted()
                .map(file -> file.toFile().length() / MIB)
                .toList();
    }
}
