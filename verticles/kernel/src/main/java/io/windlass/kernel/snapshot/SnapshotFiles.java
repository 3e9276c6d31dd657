package io.windlass.kernel.snapshot;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.table.Tables;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files of one partition's snapshots; used where waiting for the disk is allowed. */
class SnapshotFiles {
    static final String MANIFEST = ".state";
    static final String PART = ".part";
    private static final int SEQUENCE_DIGITS = 20;
    private static final int PART_DIGITS = 6;

    final String directory;
    private final ReadableDisk disk;

    SnapshotFiles(ReadableDisk disk, LogSettings log) {
        this.disk = disk;
        this.directory = directory(log);
    }

    /** The place of a log's daily snapshots. */
    static LogSettings daily(LogSettings log) {
        return log.in(log.archiveDirectory());
    }

    static String directory(LogSettings log) {
        return log.directory() + "/snapshots";
    }

    /** The sequences of the snapshots that have a manifest, the newest first. */
    List<Long> sequences() throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(MANIFEST))
                .map(SnapshotFiles::sequence)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    Manifest manifest(long sequence) throws IOException {
        String path = manifestPath(sequence);
        byte[] content = read(path);
        try {
            return Manifest.decode(content);
        } catch (IOException e) {
            throw new DamagedSnapshotException(path, e.getMessage());
        }
    }

    /** Reads and verifies a part. */
    byte[] part(Manifest manifest, int number) throws IOException {
        String path = partPath(manifest.last().sequence(), number);
        byte[] content = read(path);
        if (!manifest.parts().get(number).is(content)) {
            throw new DamagedSnapshotException(path, "a part of the state is damaged");
        }
        return content;
    }

    /** Loads a snapshot's rows into {@code tables} and verifies the digest. */
    void fill(Tables tables, Manifest manifest, Runnable afterPart) throws IOException {
        Map<String, Integer> rows = new HashMap<>();
        manifest.parts().stream()
                .filter(part -> part.words() > 0)
                .forEach(part -> rows.merge(part.table(), part.count(), Integer::sum));
        rows.forEach(tables::reserve);
        int number = 0;
        for (Manifest.Part part : manifest.parts()) {
            tables.load(part.table(), part.words(), part(manifest, number++));
            afterPart.run();
        }
        Manifest.require(tables.digest() == manifest.digest(), "its rows have another digest");
    }

    /** An error message for each snapshot that has parts but no manifest. */
    List<String> missing() throws IOException {
        List<Long> there = sequences();
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(PART))
                .map(SnapshotFiles::sequence)
                .filter(sequence -> !there.contains(sequence))
                .distinct()
                .map(sequence -> "the file " + manifestPath(sequence) + " is missing")
                .toList();
    }

    final String manifestPath(long sequence) {
        return directory + "/" + digits(sequence, SEQUENCE_DIGITS) + MANIFEST;
    }

    final String partPath(long sequence, int number) {
        String name = digits(sequence, SEQUENCE_DIGITS) + "-" + digits(number, PART_DIGITS);
        return directory + "/" + name + PART;
    }

    private byte[] read(String path) throws IOException {
        return disk.read(path).orElseThrow(() -> new IOException("the file " + path + " is missing"));
    }

    static long sequence(String name) {
        return Long.parseLong(name.substring(0, SEQUENCE_DIGITS));
    }

    private static String digits(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(width - digits.length()) + digits;
    }
}
