package io.windlass.edge.locations;

import io.windlass.kernel.ports.CopyTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies the trail files of a running node. */
public final class TrailCopy {
    private TrailCopy() {}

    /**
     * Copies every day up to its last whole record. The indexes are not copied: a node makes them
     * when it needs them.
     *
     * @param data the data directory
     */
    public static void copy(Path data, CopyTarget target) throws IOException {
        Path directory = data.resolve(TrailStore.DIRECTORY);
        for (String day : TrailFiles.names(directory)) {
            Path file = directory.resolve(day);
            if (Files.size(file) > 0) {
                try (DayFile open = DayFile.view(file)) {
                    open.copy(
                            bytes ->
                                    target.append(
                                            TrailStore.DIRECTORY + "/" + day,
                                            ByteBuffer.wrap(bytes)));
                }
            }
        }
    }
}
