package io.windlass.edge.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskPressure;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskBudgetTest {
    private static final long MIB = 1 << 20;

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"10, 4", "100, 12", "10000, 500", "1000000, 1024"})
    void theReserveSuitsTheSizeOfTheDisk(long diskMebibytes, long reserveMebibytes) {
        assertEquals(reserveMebibytes * MIB, DiskBudget.usualReserve(diskMebibytes * MIB));
    }

    @ParameterizedTest
    @CsvSource({"801, NONE", "800, LOW", "400, HIGH", "101, HIGH", "100, CRITICAL", "0, CRITICAL"})
    void pressureGrowsAsTheReserveIsUsed(long freeMebibytes, DiskPressure pressure) {
        assertEquals(pressure, DiskBudget.pressure(freeMebibytes * MIB, 800 * MIB));
    }

    @Test
    void nearTheReserveAFileIsFilledOnlyAsFarAsItsWriterAsks() throws Exception {
        try (FileDisk disk = FileDisk.open(root, 1L << 30, 1L << 60)) {
            DiskFile file = disk.create("log", 64 * MIB);
            disk.awaitFilled();

            assertEquals(MIB, file.preparedBytes());
            assertEquals(List.of(), FileNames.filesIn(FileNames.spares(root)));
            assertTrue(file.prepare(3 * MIB));
            assertEquals(3 * MIB, file.preparedBytes());
        }
    }
}
