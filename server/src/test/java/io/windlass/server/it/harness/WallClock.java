package io.windlass.server.it.harness;

import io.windlass.kernel.ports.Clock;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/**
 * A wall clock that a test sets, and that runs on from there. A node in the JVM takes it for its events, requests and
 * locations. A process sees no other clock: it reads the offset from a file, through libfaketime.
 */
public final class WallClock implements Clock {
    /** Noon in the middle of a week and a month, so that no day or season ends during a test. */
    private static final Instant ORDINARY_DAY = Instant.parse("2027-01-13T12:00:00Z");

    private volatile long offsetSeconds;
    private Optional<Path> file = Optional.empty();

    private WallClock() {}

    /** A clock that begins at {@code time}. */
    public static WallClock at(Instant time) {
        WallClock clock = new WallClock();
        clock.set(time);
        return clock;
    }

    /** A clock that begins at noon on 13 January 2027. */
    public static WallClock onAnOrdinaryDay() {
        return at(ORDINARY_DAY);
    }

    /** Lets the clock run on from the second after {@code time}. Processes follow at their next full second. */
    public synchronized void set(Instant time) {
        offsetSeconds = Duration.between(Instant.now(), time).toSeconds() + 1;
        file.ifPresent(this::write);
    }

    public Instant now() {
        return Instant.now().plusSeconds(offsetSeconds);
    }

    /** The date in UTC. */
    public LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    @Override
    public long epochNanos() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, now());
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }

    /** The environment in which a process sees this clock. */
    public synchronized Map<String, String> variables() {
        if (file.isEmpty()) {
            file = Optional.of(newFile());
            write(file.get());
        }
        return Map.of(
                "LD_PRELOAD", Commands.faketimeLibrary(Project.root()),
                "FAKETIME_TIMESTAMP_FILE", file.get().toString(),
                "FAKETIME_CACHE_DURATION", "0",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }

    /** Removes the shared memory that libfaketime leaves behind a killed process. */
    static void release(long pid) {
        try {
            Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + pid));
            Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + pid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path newFile() {
        try {
            Path made = Files.createTempFile("windlass", ".clock");
            made.toFile().deleteOnExit();
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Path target) {
        try {
            Path next = Files.writeString(Path.of(target + ".new"), "%+d".formatted(offsetSeconds));
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
