package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.block.RecordFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The retention of a store in its files, each one record of three u32. Thread-safe.
 *
 * <pre>
 *   retention   the one that was chosen
 *   usual       the default; a store of 14b101a8 has none, and keeps {@link Retention#RELEASED}
 * </pre>
 */
final class RetentionFile {
    private final Path chosenFile;
    private final Path usualFile;
    private volatile Optional<Retention> chosen;
    private volatile Retention usual;

    /** Reads the files; a store without series gets {@code first} as its default. */
    RetentionFile(Path directory, Retention first) throws IOException {
        this.chosenFile = directory.resolve("retention");
        this.usualFile = directory.resolve("usual");
        if (!Files.exists(directory.resolve("series"))) {
            write(usualFile, first);
        }
        this.chosen = read(chosenFile);
        this.usual = read(usualFile).orElse(Retention.RELEASED);
    }

    Retention inForce() {
        return chosen.orElse(usual);
    }

    Optional<Retention> chosen() {
        return chosen;
    }

    synchronized void choose(Retention next) throws IOException {
        write(chosenFile, next);
        chosen = Optional.of(next);
    }

    /** Writes both files again. */
    synchronized void rewrite() throws IOException {
        write(usualFile, usual);
        if (chosen.isPresent()) {
            write(chosenFile, chosen.get());
        }
    }

    Retention usual() {
        return usual;
    }

    synchronized void usual(Retention next) throws IOException {
        if (!next.equals(usual)) {
            write(usualFile, next);
            usual = next;
        }
    }

    /** The retention of a file. A damaged one must not shorten it, and reads as the usual one. */
    private static Optional<Retention> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        AtomicReference<Retention> read = new AtomicReference<>(Retention.USUAL);
        RecordFile.read(
                file, (record, place) -> read.set(new Retention(record.getInt(), record.getInt(), record.getInt())));
        return Optional.of(read.get());
    }

    private static void write(Path file, Retention retention) throws IOException {
        byte[] record = new byte[3 * Integer.BYTES];
        ByteBuffer.wrap(record)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(retention.rawDays())
                .putInt(retention.minuteDays())
                .putInt(retention.hourDays());
        RecordFile.replace(file, next -> next.add(record, record.length)).close();
        RecordFile.forceName(file);
    }
}
