package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.config.PartitionGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkedFilesTest {
    private static final PartitionGroup PARENTS = new PartitionGroup(GroupKind.MONEY, 1);

    private static final int SEGMENT_BYTES = 4_096;
    private static final byte[] NOT_BLANK = "x".repeat(SEGMENT_BYTES).getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path root;

    @Test
    void childrenShareWhatIsSealedAndHaveTheirOwnOpenSegments() throws IOException {
        try (FileDisk disk = FileDisk.open(root)) {
            for (long segment : List.of(1L, 5L, 9L)) {
                disk.replace(PartitionFiles.log(1).path(segment), NOT_BLANK);
            }
            // A truncation has left this one, and the log goes on in the one before.
            disk.replace(PartitionFiles.log(1).path(6), new byte[SEGMENT_BYTES]);
            disk.replace(CommitHint.path("partitions/1"), CommitHint.file(7));
            disk.replace("partitions/4002/left-by-a-crash", new byte[] {1});
            ForkedFiles files = new ForkedFiles(disk, new GroupCounts(disk));
            assertEquals(List.of(4_001, 4_002), files.fork(PARENTS, PARENTS.in(1), child -> Optional.empty()));
            assertEquals(disk.list("partitions/1"), disk.list("partitions/4002"));
            List<String> shared = new ArrayList<>();
            for (String name : disk.list("partitions/1")) {
                if (Files.isSameFile(
                        root.resolve("partitions/4001/" + name), root.resolve("partitions/4002/" + name))) {
                    shared.add("partitions/1/" + name);
                }
            }
            assertEquals(List.of(PartitionFiles.log(1).path(1)), shared);
            files.deleteAncestors(PARENTS.in(1));
            assertEquals(List.of(), disk.list("partitions/1"));
            assertEquals(List.of(4_001, 4_002), GroupCounts.partitions(disk));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "64, false"})
    void childrenShareTheLastSegmentOnceItIsPreallocated(long mebibytes, boolean isShared) throws IOException {
        LogSettings log = PartitionFiles.log(1);
        try (FileDisk disk = FileDisk.open(root, /* fillBytesPerSecond= */ 1)) {
            disk.createWithoutSpares(log.path(1), mebibytes << 20).close();
            FrameLocation last;
            try (SegmentedLog appender = new SegmentedLog(disk, log, new LogEnd(0, 0, 0, 0))) {
                int length = LogFrameHeader.lengthFor(8);
                last = appender.append(
                        new LogFrameHeader(length, LogFrameHeader.Kind.EVENTS, 1, 1, 1, 1, 1, 1, 0), new byte[8]);
                appender.flush();
            }
            new ForkedFiles(disk, new GroupCounts(disk)).fork(PARENTS, PARENTS.in(1), child -> Optional.of(last));
            for (int child : List.of(4_001, 4_002)) {
                assertEquals(
                        isShared ? List.of(1L, 2L) : List.of(1L),
                        PartitionFiles.log(child).segments(disk));
                assertEquals(1, LogEnd.lastIndex(disk, PartitionFiles.log(child)));
            }
            Path first = root.resolve(PartitionFiles.log(4_001).path(1));
            assertEquals(isShared, Files.exists(first) && Files.isSameFile(first, root.resolve(log.path(1))));
        }
    }
}
