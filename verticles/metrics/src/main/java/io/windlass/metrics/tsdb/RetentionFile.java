package io.windlass.metrics.tsdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/** The file of a store's {@link Retention}: one record of three u32. */
final class RetentionFile {
    private RetentionFile() {}

    /** The retention of a file; the usual one if there is none. */
    static Retention read(Path file) throws IOException {
        AtomicReference<Retention> read = new AtomicReference<>(Retention.USUAL);
        if (Files.exists(file)) {
            RecordFile.read(
                    file,
                    (record, place) ->
                            read.set(
                                    new Retention(
                                            record.getInt(), record.getInt(), record.getInt())));
        }
        return read.get();
    }

    static synchronized void write(Path file, Retention retention) throws IOException {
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
