package io.windlass.server.chaos.year;

import io.windlass.server.production.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The wall clock of all nodes. Each process reads its offset from one file, through libfaketime. */
final class ShiftedClock {
    private final Path file;
    private final String library;

    ShiftedClock(Path directory) {
        this.file = directory.resolve("clock");
        this.library = Commands.faketimeLibrary(directory);
    }

    /** Lets the clock run on from {@code time}. All processes follow at the next full second. */
    void set(Instant time) throws IOException {
        String offset = "+" + (Duration.between(Instant.now(), time).toSeconds() + 1);
        Files.move(Files.writeString(file.resolveSibling("clock.new"), offset), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes the shared memory that libfaketime leaves behind a process. */
    void release(long pid) throws IOException {
        Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + pid));
        Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + pid));
    }

    /** The beginning of a command line whose program sees this clock. */
    List<String> prefix() {
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=0",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
    }
}
