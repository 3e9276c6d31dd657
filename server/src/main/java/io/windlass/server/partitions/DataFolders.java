package io.windlass.server.partitions;

import io.windlass.edge.disk.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The folders of a data directory that hold secrets or the data of users. */
final class DataFolders {
    private static final List<String> NAMES = List.of("partitions", "journal", "archive", "metrics", "trails", "audit");

    private DataFolders() {}

    /**
     * Keeps other users of the host out of them. The mode of the data directory does not do that if it is shared or
     * belongs to another user, or if a link leads out of it. The umask covers only new files.
     */
    static void makePrivate(Path data) {
        NAMES.stream().map(data::resolve).filter(Files::isDirectory).forEach(Directories::makePrivate);
    }
}
