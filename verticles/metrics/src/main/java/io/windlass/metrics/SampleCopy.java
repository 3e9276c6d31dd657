package io.windlass.metrics;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.metrics.remote.SampleHolding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the store of one tenant while it is in use: samples, series and retention. All files are
 * opened first, so the copy is what a crash at one moment would have left.
 */
public final class SampleCopy {
    /** The directory of all stores in a data directory; each has one with its tenant's number. */
    public static final String DIRECTORY = "metrics";

    /** The file in it that says that the node lacks samples of others. */
    public static final String PARTIAL = SampleHolding.PARTIAL;

    private static final int ATTEMPTS = 10;
    private static final int BLOCK_BYTES = 1 << 20;

    private SampleCopy() {}

    /** Copies the store in a directory below {@link #DIRECTORY}, unless that is no store. */
    public static void copy(ReadableDisk disk, String name, CopyTarget target) throws IOException {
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
                .filter(name -> name.matches("series|retention|usual|[0-9-]+\\.[a-z0-9]+"))
                .toList();
    }
}
