package io.windlass.kernel.snapshot;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StoredFileException;
import io.windlass.kernel.query.SnapshotRows;
import io.windlass.kernel.table.CutPart;
import io.windlass.kernel.table.RowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The recent and the daily snapshots of a running partition, for questions about the past. They may go at any time. */
public record PastSnapshots(ReadableDisk disk, LogSettings log) {
    /** The rows of a table in the newest snapshot up to {@code sequence}. */
    public <R> Optional<SnapshotRows<R>> nearest(RowType<R> table, long sequence) {
        return Stream.of(log, SnapshotFiles.daily(log))
                .flatMap(place -> nearest(new SnapshotFiles(disk, place), table, sequence).stream())
                .max(Comparator.comparingLong(SnapshotRows::sequence));
    }

    private <R> Optional<SnapshotRows<R>> nearest(SnapshotFiles files, RowType<R> table, long sequence) {
        try {
            for (long at : files.sequences()) {
                if (at <= sequence) {
                    return Optional.of(files.manifest(at))
                            .filter(manifest -> ReplayStart.hasFrame(disk, log, manifest.last()))
                            .map(manifest -> rows(files, manifest, table));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return unreadable(e);
        }
    }

    private static <R> SnapshotRows<R> rows(SnapshotFiles files, Manifest manifest, RowType<R> table) {
        int[] numbers = IntStream.range(0, manifest.parts().size())
                .filter(number -> manifest.parts().get(number).table().equals(table.name()))
                .toArray();
        return new SnapshotRows<>(manifest.last().sequence(), numbers.length, index -> {
            try {
                int words = manifest.parts().get(numbers[index]).words();
                return Optional.of(CutPart.rows(table, words, files.part(manifest, numbers[index])));
            } catch (IOException e) {
                return unreadable(e);
            }
        });
    }

    /** The log has all that a snapshot has. A read that waits for the object store is repeated. */
    private static <T> Optional<T> unreadable(IOException why) {
        if (StoredFileException.in(why).isPresent()) {
            throw new UncheckedIOException(why);
        }
        return Optional.empty();
    }
}
