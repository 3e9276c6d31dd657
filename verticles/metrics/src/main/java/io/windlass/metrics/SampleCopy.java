package io.windlass.metrics;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import io.windlass.metrics.remote.SampleHolding;
import io.windlass.metrics.tsdb.block.BlockCheck;
import io.windlass.metrics.tsdb.block.RecordFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies the store of one tenant while it is in use: samples, series and retention. All files are
 * opened first, so the copy is what a crash at one moment would have left.
 */
public final class SampleCopy {
    /** The directory of all stores in a data directory; each has one with its tenant's number. */
    public static final String DIRECTORY = "metrics";

    /** The file in it that says that the node lacks samples of others. */
    public static final String PARTIAL = SampleHolding.PARTIAL;

    /** The kinds of the files of all stores. */
    public static final List<FileKind> KINDS = List.of(
            new FileKind("sample log", "metrics/[0-9]+/[0-9]+[.]head", RecordFile::check, Repair.REWRITE),
            new FileKind("retention", "metrics/[0-9]+/(retention|usual)", RecordFile::check, Repair.REWRITE),
            new FileKind("series", "metrics/[0-9]+/(series|tombstones)", RecordFile::check, Repair.SALVAGE),
            new FileKind(
                    "sample block",
                    "metrics/[0-9]+/[0-9]+-[0-9]+-[0-9]+[.][a-z0-9]+",
                    BlockCheck::open,
                    Repair.SALVAGE),
            // Its sound records are sent, and then it is deleted.
            new FileKind("forwarding queue", "metrics/forward/.+/[0-9]+", RecordFile::check, Repair.NONE),
            // The copy of a configuration is written again from the log.
            FileKind.unchecked("forwarding notes", "metrics/forward/.+"),
            // It has a checksum, and is written every minute.
            FileKind.unchecked("catch-up times", "metrics/fetched"));

    private static final int ATTEMPTS = 10;
    private static final int BLOCK_BYTES = 1 << 20;

    private SampleCopy() {}

    /** Copies the store in a directory below {@link #DIRECTORY}, unless that is no store. Damage is copied too. */
    public static void copy(ReadableDisk disk, String name, CopyTarget target, Consumer<String> onDamage)
            throws IOException {
        if (!name.matches("[0-9]{1,10}")) {
            return;
        }
        String directory = DIRECTORY + "/" + name;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Map<String, DiskReader> open = new LinkedHashMap<>();
            try {
                if (openAll(disk, directory, open)) {
                    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
                    for (Map.Entry<String, DiskReader> file : open.entrySet()) {
                        target.appendAll(file.getKey(), file.getValue(), block);
                        check(file.getKey(), file.getValue(), onDamage);
                    }
                    return;
                }
            } finally {
                for (DiskReader file : open.values()) {
                    file.close();
                }
            }
        }
        throw new IOException("the samples in " + directory + " change too fast: try again");
    }

    /** False if a file came or went meanwhile. */
    private static boolean openAll(ReadableDisk disk, String directory, Map<String, DiskReader> open)
            throws IOException {
        List<String> names = names(disk, directory);
        try {
            // Blocks and logs begin with a digit, so the series are opened after their samples.
            for (String name : names) {
                open.put(directory + "/" + name, disk.reader(directory + "/" + name));
            }
        } catch (NoSuchFileException compacted) {
            return false;
        }
        return names.equals(names(disk, directory));
    }

    private static List<String> names(ReadableDisk disk, String directory) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.matches("series|tombstones|retention|usual|[0-9-]+\\.[a-z0-9]+"))
                .toList();
    }

    /** Checks the very file that was copied, which the node may have replaced since. */
    private static void check(String path, DiskReader file, Consumer<String> onDamage) throws IOException {
        Optional<FileKind> kind = FileKind.of(KINDS, path);
        if (kind.isPresent()) {
            try {
                kind.get().check().open(new OneFile(file), path).finish();
            } catch (CorruptFileException found) {
                onDamage.accept(found.damage());
            }
        }
    }

    private record OneFile(DiskReader file) implements ReadableDisk {
        @Override
        public List<String> list(String directory) {
            return List.of();
        }

        @Override
        public Optional<byte[]> read(String path) {
            return Optional.empty();
        }

        @Override
        public DiskReader reader(String path) {
            return file;
        }
    }
}
