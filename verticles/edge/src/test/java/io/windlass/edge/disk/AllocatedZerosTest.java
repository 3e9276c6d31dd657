package io.windlass.edge.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class AllocatedZerosTest {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path root;

    @Test
    void zerosAreWrittenOnlyWhileWritesAreSmall() throws IOException {
        PageChannels channels = PageChannels.in(root);
        for (int bytes : new int[] {100, MIB, 4_000}) {
            for (int sum = 0; sum < 4 * MIB; sum += bytes) {
                channels.sizes().add(bytes);
            }
            Path path = Files.createFile(root.resolve("after-" + bytes));
            try (PageChannel channel = channels.open(path, StandardOpenOption.WRITE)) {
                channel.extend(0, MIB);
                assertEquals(bytes == MIB, channel.hasUnwrittenBlocks());
            }
            assertArrayEquals(new byte[MIB], Files.readAllBytes(path));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void zerosAheadOfSmallWritesOverwriteNoData(boolean isCached) throws IOException {
        Random random = new Random(1);
        byte[] content = new byte[4 * MIB + 77];
        random.nextBytes(content);
        try (FileDisk disk = FileDisk.open(root);
                DiskFile large = disk.createWithoutSpares("log/1", content.length)) {
            large.write(0, ByteBuffer.wrap(content));
            try (DiskFile file = disk.createWithoutSpares("log/2", content.length)) {
                for (int at = 0; at < content.length; ) {
                    int bytes = Math.min(content.length - at, random.nextInt(30_000));
                    if (isCached) {
                        file.writeCached(at, ByteBuffer.wrap(content, at, bytes));
                    } else {
                        file.write(at, ByteBuffer.wrap(content, at, bytes));
                    }
                    at += bytes;
                }
            }
        }
        assertArrayEquals(content, Files.readAllBytes(root.resolve("log/2")));
    }
}
