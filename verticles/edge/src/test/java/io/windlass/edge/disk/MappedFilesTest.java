package io.windlass.edge.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.FileMapping;
import io.windlass.kernel.ports.MappingLease;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MappedFilesTest {
    private static final int MIB = 1 << 20;
    private static final String SEGMENT = new LogSettings("log", 1, MIB, 1_024, 1_024).path(1);

    @TempDir
    Path root;

    @Test
    void appendsInAnyMixOfModesGiveTheSameFile() throws IOException {
        Random random = new Random(1);
        byte[] model = new byte[20 * MIB + 777];
        random.nextBytes(model);
        ByteBuffer direct = ByteBuffer.allocateDirect(model.length).put(model);
        try (FileDisk disk = FileDisk.open(root, 1);
                DiskFile file = disk.createWithoutSpares(SEGMENT, model.length)) {
            int at = 0;
            while (at < model.length) {
                // Direct writes begin again only at the start of a page.
                int toPageEnd = WholePages.BYTES - at % WholePages.BYTES;
                int wanted = random.nextInt(4) == 0 ? toPageEnd : 1 + random.nextInt(1 << random.nextInt(18));
                int count = Math.min(model.length - at, wanted);
                ByteBuffer part = (random.nextBoolean() ? direct : ByteBuffer.wrap(model)).slice(at, count);
                switch (at + count == model.length ? 2 : random.nextInt(3)) {
                    case 0 -> file.write(at, part);
                    case 1 -> file.writeCached(at, part);
                    default -> file.writeMapped(at, part);
                }
                at += count;
            }
        }
        assertArrayEquals(model, Files.readAllBytes(root.resolve(SEGMENT)));
        Await.until(() -> !isMapped());
    }

    @Test
    void aSliceOutlivesItsDeletedSegmentUntilTheLeaseEnds() throws IOException {
        ByteBuffer content = ByteBuffer.wrap(new byte[] {1, 2, 3});
        FileMapping mapping;
        try (FileDisk disk = FileDisk.open(root);
                MappingLease lease = new MappingLease(1)) {
            ByteBuffer slice;
            try (DiskFile file = disk.createWithoutSpares(SEGMENT, 2 * MIB);
                    DiskReader reader = disk.reader(SEGMENT)) {
                file.writeCached(5_000, content.duplicate());
                mapping = reader.mapping().orElseThrow();
                slice = mapping.read(all -> all.slice(5_000, 3));
                assertTrue(lease.tryHold(mapping));
                assertFalse(lease.tryHold(mapping));
                assertFalse(lease.holdsClosedFile());
            }
            disk.delete(SEGMENT);
            disk.replace("snapshot", new byte[MIB]);
            assertEquals(content, slice);
            assertTrue(lease.holdsClosedFile());
        }
        Await.until(() -> !isMapped());
        assertThrows(IOException.class, () -> mapping.read(all -> all.get(5_000)));
    }

    @Test
    void aSegmentThatWasDeletedBeforeItsMappingIsCopied() throws IOException {
        try (FileDisk disk = FileDisk.open(root)) {
            disk.createWithoutSpares(SEGMENT, 2 * MIB).close();
            try (DiskReader reader = disk.reader(SEGMENT)) {
                disk.delete(SEGMENT);

                assertTrue(reader.mapping().isEmpty());
                assertEquals(3, reader.read(0, ByteBuffer.allocate(3)));
            }
        }
    }

    /** A page beyond the end of its file raises the signal of a full or broken disk. */
    @Test
    void aFailedPageFailsTheCopyThatTouchedItAlsoInCompiledCode() throws IOException {
        Path path = Files.write(root.resolve("file"), new byte[2 * MIB]);
        try (MappedView view = MappedView.writable(path, 2 * MIB);
                RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(MIB);
            for (int round = 0; round < 12; round++) {
                int count = round % 3 == 0 ? 12 : 1_024;
                ByteBuffer buffer = round % 2 == 0 ? ByteBuffer.allocateDirect(count) : ByteBuffer.allocate(count);
                for (int i = 0; i < 200_000; i++) {
                    view.write(0, buffer.clear());
                    view.read(0, buffer.clear(), count);
                    readInPlace(view, 0, buffer);
                }
                assertThrows(IOException.class, () -> view.write(MIB - 8, buffer.clear()));
                assertThrows(IOException.class, () -> view.read(MIB - 8, buffer.clear(), count));
                assertThrows(IOException.class, () -> readInPlace(view, MIB - 8, buffer));
                assertThrows(IOException.class, () -> readInPlace(view, MIB, buffer));
            }
        }
    }

    private static void readInPlace(FileMapping mapping, int at, ByteBuffer target) throws IOException {
        mapping.read(all -> target.clear()
                .put(0, all, at, target.capacity())
                .putLong(0, all.get(at) + all.getLong(at) + all.slice(at, 8).getInt(1)));
    }

    private boolean isMapped() throws IOException {
        return Files.readString(Path.of("/proc/self/maps")).contains(root.toString());
    }
}
