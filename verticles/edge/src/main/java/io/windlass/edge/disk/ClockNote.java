package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The time at which a node last ran on a data directory. Backups leave it out. It is a hint, which is neither synced
 * nor repaired: without it, deletion by age does not wait after a stop.
 */
public record ClockNote(Path root) {
    /** Nanoseconds since 1970. */
    public Optional<Long> read() {
        try {
            return Optional.of(Long.valueOf(Files.readString(FileNames.clock(root))));
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /** Writes in place, which needs no free space. */
    public Path write(long nanos) throws IOException {
        return Files.writeString(
                FileNames.clock(root), Long.toString(nanos), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
