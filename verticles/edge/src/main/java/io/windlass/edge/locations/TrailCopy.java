package io.windlass.edge.locations;

import io.windlass.kernel.ports.CopyTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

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
        copy(data, TrailStore.DIRECTORY, target);
        Path common = data.resolve(TrailStore.DIRECTORY);
        if (Files.isDirectory(common)) {
            try (Stream<Path> files = Files.list(common)) {
                for (Path own : files.filter(Files::isDirectory).toList()) {
                    copy(data, TrailStore.DIRECTORY + "/" + own.getFileName(), target);
                }
            }
        }
    }

    private static void copy(Path data, String name, CopyTarget target) throws IOException {
        Path directory = data.resolve(name);
        for (String day : TrailFiles.names(directory)) {
            Path file = directory.resolve(day);
            if (Files.size(file) > 0) {
                try (DayFile open = DayFile.view(file)) {
                    open.copy(bytes -> target.append(name + "/" + day, ByteBuffer.wrap(bytes)));
                }
            }
        }
    }
}
