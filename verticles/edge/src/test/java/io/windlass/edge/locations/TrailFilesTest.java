package io.windlass.edge.locations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrailFilesTest {
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final Id128 ANN = new Id128(1, 2);

    @TempDir
    private Path directory;

    private TrailFiles files;

    @BeforeEach
    void open() {
        files = new TrailFiles(directory, 30);
    }

    @AfterEach
    void close() throws IOException {
        files.close();
    }

    @Test
    void aStepThatComesDaysLateIsOnThePageOfItsTime() throws IOException {
        add(DAY + 1, DAY);
        add(DAY + 3, DAY);
        add(DAY + 4, DAY);
        add(DAY + 2, 4 * DAY);
        assertEquals(List.of(DAY + 1, DAY + 2), read(0, 2));
        assertEquals(List.of(DAY + 3, DAY + 4), read(DAY + 3, 2));
    }

    @Test
    void daysEndAlsoWhereNothingComesAnyMore() throws IOException {
        add(DAY, DAY);
        add(2 * DAY, 2 * DAY);
        files.expire(31 * DAY);
        assertEquals(List.of(DAY, 2 * DAY), read(0, 9));
        files.expire(32 * DAY);
        assertEquals(List.of(2 * DAY), read(0, 9));
    }

    private void add(long timeNanos, long nowNanos) throws IOException {
        files.add(Map.of(ANN, List.of(new Trails.Location(timeNanos, 7, 8))), nowNanos);
    }

    private List<Long> read(long fromNanos, int countMax) throws IOException {
        return files.read(ANN, fromNanos, 100 * DAY, countMax).stream()
                .map(Trails.Location::timeNanos)
                .toList();
    }
}
