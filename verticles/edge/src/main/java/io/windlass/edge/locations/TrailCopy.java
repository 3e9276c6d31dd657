package io.windlass.edge.locations;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** Copies the trail files of a running node. */
public final class TrailCopy {
    /** The file in a partition's directory that says that its history has not arrived yet. */
    public static final String PARTIAL = PartitionTrails.PARTIAL;

    /** The kinds of the files of location histories. */
    public static final List<FileKind> KINDS = List.of(
            new FileKind("locations", "trails/([0-9]+/)?[0-9-]+[.]trail", DayScans::check, Repair.SALVAGE),
            new FileKind("location index", "trails/([0-9]+/)?[0-9-]+[.]index", DayIndex::check, Repair.DELETE));

    private TrailCopy() {}

    /** The directory of a partition's histories in a placed cluster. */
    public static String directory(int partition) {
        return TrailStore.DIRECTORY + "/" + Lineage.root(partition);
    }

    /**
     * Copies every day of a directory up to its last whole record. The indexes are not copied: a
     * node makes them when it needs them. A damaged day is copied as it is.
     */
    public static void copy(ReadableDisk disk, String directory, CopyTarget target, Consumer<String> onDamage)
            throws IOException {
        for (String day : disk.list(directory)) {
            String path = directory + "/" + day;
            if (day.endsWith(TrailFiles.TRAIL)) {
                try {
                    DayScans.copy(disk, path, target);
                } catch (CorruptFileException erasedMeanwhile) {
                    // A record that is being rewritten has a wrong checksum for a moment.
                    copyAgain(disk, path, target, onDamage);
                }
            }
        }
    }

    private static void copyAgain(ReadableDisk disk, String path, CopyTarget target, Consumer<String> onDamage)
            throws IOException {
        try {
            target.discard(path);
            DayScans.copy(disk, path, target);
        } catch (CorruptFileException found) {
            onDamage.accept(found.damage());
            target.discard(path);
            try (DiskReader file = disk.reader(path)) {
                target.appendAll(path, file, ByteBuffer.allocate(FileCheck.STEP_BYTES));
            }
        }
    }
}
