package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.disk.DirectoryStore;
import io.windlass.server.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the host cannot read the files that hold secrets. */
class PrivateFilesTest {
    private static final int SHARED = Integer.parseInt("1777", 8);

    @TempDir
    private Path directory;

    @Test
    void aStartClosesOldFoldersInASharedDirectoryAndBehindLinks() throws IOException {
        Path data = Files.setAttribute(readable("data"), "unix:mode", SHARED);
        Path partitions = readable("data/partitions");
        Path foreign = readable("data/photos");
        Path archive = readable("cheap-disk");
        Files.createSymbolicLink(data.resolve("archive"), archive);

        new LocalNode(data, List.of("systems=wallet")).close();

        assertEquals("rwx------", mode(partitions));
        assertEquals("rwx------", mode(archive));
        assertEquals("rwxr-xr-x", mode(foreign));
    }

    @Test
    void aRepositoryInAReadableDirectoryHasPrivateObjects() throws IOException {
        Path mount = readable("mount");

        new DirectoryStore(mount).put("chunks/one", new byte[1]);

        assertEquals("rw-------", mode(mount.resolve("chunks/one")));
    }

    private Path readable(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectory(directory.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
