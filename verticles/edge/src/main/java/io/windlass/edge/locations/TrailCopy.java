package io.windlass.edge.locations;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;

/** Copies the trail files of a running node. */
public final class TrailCopy {
    /** The file in a partition's directory that says that its history has not arrived yet. */
    public static final String PARTIAL = PartitionTrails.PARTIAL;

    private TrailCopy() {}

    /** The directory of a partition's histories in a placed cluster. */
    public static String directory(int partition) {
        return TrailStore.DIRECTORY + "/" + partition;
    }

    /**
     * Copies every day of a directory up to its last whole record. The indexes are not copied: a
     * node makes them when it needs them.
     */
    public static void copy(ReadableDisk disk, String directory, CopyTarget target) throws IOException {
        for (String day : disk.list(directory)) {
            String path = directory + "/" + day;
            if (day.endsWith(TrailFiles.TRAIL)) {
                try (DiskReader file = disk.reader(path)) {
                    DayFile.copy(file, bytes -> target.append(path, bytes));
                }
            }
        }
    }
}
