package io.windlass.kernel.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Checks the bytes of a sealed file against a golden file. {@code -Dgolden=rewrite} rewrites it; a
 * build that needs this has changed the format.
 */
class SealedFormatTest {
    private static final int LINE = 16;

    @Test
    void aSealedFileLooksAsItAlwaysHas() throws IOException {
        assertLooksLike("sealed.hex", SampleRows.of(17, 3));
    }

    /** The last one carries the time of a wrong clock. */
    @Test
    void oneWithIdsThatCarryTheirTimeDoesAsWell() throws IOException {
        SampleRows rows = SampleRows.timed(17, 9, id -> 1_750_000_000_000L + (id == 25 ? id << 32 : id));
        assertLooksLike("sealed-timed.hex", rows);
    }

    private static void assertLooksLike(String name, SampleRows rows) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(() -> 0);
        ArchiveTest.seal(new Archive(disk, "partitions/1", () -> 1L << 40), rows);
        String path = disk.paths().get(0);
        String last = String.format("%020d", 17 + rows.count() - 1);
        assertEquals("partitions/1/archive/samples-00000000000000000017-" + last + ".sealed", path);
        String text = hex(disk.content(path).bytes());
        if ("rewrite".equals(System.getProperty("golden"))) {
            Files.writeString(Path.of("src/test/resources/io/windlass/kernel/archive", name), text);
        }
        try (InputStream golden = SealedFormatTest.class.getResourceAsStream(name)) {
            assertEquals(new String(golden.readAllBytes(), StandardCharsets.US_ASCII), text);
        }
    }

    /** A hex dump with offsets, without the lines that are all zeros. */
    private static String hex(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (int from = 0; from < bytes.length; from += LINE) {
            StringBuilder line = new StringBuilder(String.format("%05x:", from));
            int sum = 0;
            for (int i = from; i < from + LINE; i++) {
                line.append(String.format(" %02x", bytes[i]));
                sum |= bytes[i];
            }
            if (sum != 0) {
                text.append(line).append('\n');
            }
        }
        return text.toString();
    }
}
