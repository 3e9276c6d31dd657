package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.block.RecordFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The write-ahead log of the head, replayed at start.
 *
 * <pre>
 *   record   base time i64 | samples
 *   sample   series u32 | time - base time i32 | value f64
 * </pre>
 *
 * <p>Each seal of the head begins a new file; the old ones go when the blocks are written. Guarded
 * by the lock of the store.
 */
final class WriteAheadLog implements Closeable {
    private static final String ENDING = ".head";
    private static final Pattern NAME = Pattern.compile("\\d{1,18}" + Pattern.quote(ENDING));
    private static final int RECORD_MAX = 1 << 16;
    private static final int SAMPLE_BYTES = 16;

    private final Path directory;
    private final ByteBuffer record = ByteBuffer.allocate(RECORD_MAX).order(ByteOrder.LITTLE_ENDIAN);
    private volatile RecordFile records;
    private long number;
    private long base;

    /** Receives the samples of files. */
    interface Reader {
        void sample(int series, long time, double value);
    }

    private WriteAheadLog(Path directory) {
        this.directory = directory;
    }

    /**
     * Reads all files of a directory and begins a new one.
     *
     * @param last a number that was given out before
     */
    static WriteAheadLog open(Path directory, long last, Reader reader) throws IOException {
        WriteAheadLog log = new WriteAheadLog(directory);
        log.number = last;
        for (long old : log.numbers()) {
            RecordFile.read(log.file(old), (record, place) -> read(record, reader));
            log.number = Math.max(old, log.number);
        }
        log.begin();
        return log;
    }

    /** The ids of the series that have samples in the files of a directory. */
    static BitSet series(Path directory) throws IOException {
        BitSet ids = new BitSet();
        WriteAheadLog log = new WriteAheadLog(directory);
        for (long old : log.numbers()) {
            RecordFile.read(log.file(old), (record, place) -> read(record, (id, time, value) -> ids.set(id)));
        }
        return ids;
    }

    private static void read(ByteBuffer record, Reader reader) {
        long base = record.getLong();
        while (record.remaining() >= SAMPLE_BYTES) {
            reader.sample(record.getInt(), base + record.getInt(), record.getDouble());
        }
    }

    void add(int series, long time, double value) {
        long step = time - base;
        if (step != (int) step || record.remaining() < SAMPLE_BYTES || record.position() == 0) {
            finishRecord();
            base = time;
            record.putLong(base);
            step = 0;
        }
        record.putInt(series).putInt((int) step).putDouble(value);
    }

    /** The bytes that wait for {@link #write}. */
    int waiting() {
        return records.waiting() + record.position();
    }

    /** The bytes of the current file. */
    long length() {
        return records.length();
    }

    void write() throws IOException {
        finishRecord();
        records.write();
    }

    /** Syncs the written samples to the disk; needs no lock. */
    void force() throws IOException {
        records.force();
    }

    /** Begins a new file and returns its number: older ones may go once their samples are kept. */
    long rotate() throws IOException {
        write();
        // The old file stays in use if the disk has no room for a new one.
        RecordFile old = records;
        begin();
        old.close();
        return number;
    }

    void deleteBefore(long first) throws IOException {
        for (long old : numbers()) {
            if (old < first) {
                Files.deleteIfExists(file(old));
            }
        }
    }

    @Override
    public void close() throws IOException {
        finishRecord();
        records.close();
    }

    private void begin() throws IOException {
        records = RecordFile.open(file(number + 1), (record, place) -> {});
        number++;
        RecordFile.forceName(file(number));
    }

    private void finishRecord() {
        if (record.position() > 0) {
            records.add(record.array(), record.position());
            record.clear();
        }
    }

    private Path file(long of) {
        return directory.resolve(of + ENDING);
    }

    private List<Long> numbers() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(NAME.asMatchPredicate())
                    .map(name -> Long.valueOf(name.substring(0, name.length() - ENDING.length())))
                    .sorted()
                    .toList();
        }
    }
}
