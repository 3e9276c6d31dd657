package io.windlass.edge.disk;

import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that say that a store outside the log has lost data, until it has fetched that from other nodes. */
public final class LossMarks {
    private static final Logger LOG = LoggerFactory.getLogger(LossMarks.class);

    private LossMarks() {}

    /** Marks a file durably, before its damaged parts are dropped. */
    public static void add(Path file) throws IOException {
        Path mark = file.resolveSibling(file.getFileName() + FileKind.LOSS);
        if (!Files.exists(mark)) {
            Files.write(mark, new byte[0]);
            Directories.sync(mark.toAbsolutePath().getParent());
            LOG.error("{} is damaged, and only its sound parts are kept: check the disk", file);
        }
    }

    public static List<Path> in(Path directory) throws IOException {
        return FileNames.filesIn(directory).stream()
                .filter(file -> file.toString().endsWith(FileKind.LOSS))
                .toList();
    }

    /** Fails as long as a mark exists. */
    public static FileCheck check(ReadableDisk disk, String path) throws IOException {
        disk.reader(path).close();
        throw new CorruptFileException(
                "damage has cost data that no other node has sent yet: restore a backup, or accept the loss and delete "
                        + path);
    }
}
