package io.windlass.metrics.tsdb;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;

/**
 * The file of all series: a record for each, with its number (u32) and its {@link SeriesKey}.
 * Guarded by the lock of the store.
 */
final class SeriesFile implements Closeable {
    private final Path file;
    private volatile RecordFile records;

    private SeriesFile(Path file, RecordFile records) {
        this.file = file;
        this.records = records;
    }

    /** Opens the file and puts its series into an index. */
    static SeriesFile open(Path file, SeriesIndex index) throws IOException {
        return new SeriesFile(file, RecordFile.open(file, record -> read(record, index)));
    }

    private static void read(ByteBuffer record, SeriesIndex index) {
        int id = record.getInt();
        byte[] key = new byte[record.remaining()];
        record.get(key);
        index.restore(id, new SeriesKey(key, 0, key.length).labels());
    }

    void add(StoredSeries series) {
        byte[] record = record(series);
        records.add(record, record.length);
    }

    void write() throws IOException {
        records.write();
    }

    void force() throws IOException {
        records.force();
    }

    /** Writes the file anew with fewer series. */
    void replace(List<StoredSeries> all) throws IOException {
        records.write();
        RecordFile old = records;
        records = RecordFile.replace(file, all.stream().map(SeriesFile::record).iterator());
        old.close();
        RecordFile.forceName(file);
    }

    @Override
    public void close() throws IOException {
        records.close();
    }

    private static byte[] record(StoredSeries series) {
        byte[] key = series.key.toBytes();
        return ByteBuffer.allocate(Integer.BYTES + key.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(series.id)
                .put(key)
                .array();
    }
}
