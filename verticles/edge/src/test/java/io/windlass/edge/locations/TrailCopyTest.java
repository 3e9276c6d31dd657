package io.windlass.edge.locations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Id128;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrailCopyTest {
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final Id128 ANN = new Id128(1, 2);
    private static final Id128 BEN = new Id128(3, 4);

    private final List<String> damage = new ArrayList<>();

    @TempDir
    private Path place;

    @Test
    void aCopyHasAllWholeRecordsOfAllDays() throws IOException {
        Path data = place.resolve("data");
        Path trails = data.resolve(TrailStore.DIRECTORY);
        long wholeBytes;
        try (TrailFiles files = new TrailFiles(trails, 30)) {
            add(files, ANN, DAY + 1);
            add(files, BEN, DAY + 2);
            add(files, ANN, 2 * DAY + 3);
            add(files, ANN, 2 * DAY + 4);
            files.erase(BEN, DAY + 2);
            // A record that its node is still writing.
            Path today = trails.resolve("1970-01-03.trail");
            wholeBytes = Files.size(today);
            Files.write(today, new byte[40], StandardOpenOption.APPEND);
            // when
            copy(data);
        }
        // then
        assertEquals(wholeBytes, Files.size(place.resolve("copy/trails/1970-01-03.trail")));
        assertTrue(Files.notExists(place.resolve("copy/trails/1970-01-02.index")));
        try (TrailFiles copied = new TrailFiles(place.resolve("copy/trails"), 30)) {
            add(copied, ANN, 2 * DAY + 5);
            assertEquals(List.of(DAY + 1, 2 * DAY + 3, 2 * DAY + 4, 2 * DAY + 5), times(copied));
            assertEquals(List.of(), copied.read(BEN, 0, 3 * DAY, 10));
        }
    }

    @Test
    void recordsThatAreLongerThanOneReadOrLieAcrossTwoAreCopied() throws IOException {
        Path data = place.resolve("data");
        try (TrailFiles files = new TrailFiles(data.resolve(TrailStore.DIRECTORY), 30)) {
            for (int steps : List.of(40_000, 40_000, 70_000, 1)) {
                files.add(Map.of(ANN, Collections.nCopies(steps, new Trails.Location(DAY, 7, 8))), DAY);
            }
        }

        copy(data);

        String day = "trails/1970-01-02.trail";
        assertEquals(-1, Files.mismatch(data.resolve(day), place.resolve("copy").resolve(day)));
    }

    @Test
    void aDamagedDayIsNamedAndCopiedAsItIs() throws IOException {
        Path data = place.resolve("data");
        try (TrailFiles files = new TrailFiles(data.resolve(TrailStore.DIRECTORY), 30)) {
            add(files, ANN, DAY + 1);
            add(files, BEN, DAY + 2);
        }
        String day = "trails/1970-01-02.trail";
        byte[] bytes = Files.readAllBytes(data.resolve(day));
        bytes[bytes.length / 2] ^= 1;
        Files.write(data.resolve(day), bytes);

        copy(data);

        assertTrue(damage.get(0).contains(day));
        assertEquals(-1, Files.mismatch(data.resolve(day), place.resolve("copy").resolve(day)));
    }

    @Test
    void aNodeWithoutLocationsHasNoneInItsCopy() throws IOException {
        copy(Files.createDirectory(place.resolve("data")));
        assertTrue(Files.notExists(place.resolve("copy/trails")));
    }

    private void copy(Path data) throws IOException {
        try (NewDirectory copy = NewDirectory.begin(place.resolve("copy"))) {
            TrailCopy.copy(new FileView(data), TrailStore.DIRECTORY, copy, damage::add);
            copy.publish();
        }
    }

    private static void add(TrailFiles files, Id128 thing, long timeNanos) throws IOException {
        files.add(Map.of(thing, List.of(new Trails.Location(timeNanos, 7, 8))), timeNanos);
    }

    private static List<Long> times(TrailFiles files) throws IOException {
        return files.read(ANN, 0, 3 * DAY, 10).stream()
                .map(Trails.Location::timeNanos)
                .toList();
    }

    @Test
    void noFlippedBitIsTakenForATornEndAndNoCutForDamage() throws IOException {
        Path day = place.resolve("1970-01-02.trail");
        Path mark = place.resolve("1970-01-02.trail.damaged");
        try (TrailFiles files = new TrailFiles(place, 30)) {
            for (int i = 1; i <= 3; i++) {
                add(files, ANN, DAY + i);
            }
        }
        byte[] sound = Files.readAllBytes(day);
        for (int at = 8; at < sound.length; at++) {
            byte[] flipped = sound.clone();
            flipped[at] ^= (byte) (1 << (at % 8));
            Files.write(day, flipped);
            assertThrows(
                    CorruptFileException.class,
                    () -> DayScans.copy(new FileView(place), "1970-01-02.trail", CopyTarget.NONE));
            try (TrailFiles files = new TrailFiles(place, 30)) {
                add(files, BEN, DAY + 9);
                assertEquals(2, times(files).size());
            }
            Files.delete(mark);
            Files.write(day, Arrays.copyOf(sound, at));
            DayScans.recover(day);
            assertTrue(Files.notExists(mark), "cut at " + at);
        }
    }
}
