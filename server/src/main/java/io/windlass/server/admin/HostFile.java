package io.windlass.server.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** The kinds of file that setting up a host writes, by who may read them. */
enum HostFile {
    /** For everybody. */
    PUBLIC,
    /** For the writer, and for the group {@code windlass} if the writer may give files to it. */
    SERVICE,
    /** For the writer alone. */
    SECRET;

    /** Replaces {@code file} atomically. */
    void write(Path file, String text) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        create(directory);
        Path draft = Files.createTempFile(directory, ".", "");
        Files.writeString(draft, text, StandardOpenOption.SYNC);
        if (this == PUBLIC) {
            allow(draft, "rw-r--r--");
        } else if (this == SERVICE && giveToGroup(draft)) {
            allow(draft, "rw-r-----");
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void create(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            create(directory.getParent());
            allow(Files.createDirectory(directory), "rwxr-xr-x");
        }
    }

    private static boolean giveToGroup(Path file) {
        try {
            Files.setAttribute(
                    file,
                    "posix:group",
                    file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName("windlass"));
            return true;
        } catch (IOException missingOrForeign) {
            return false;
        }
    }

    private static void allow(Path file, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }
}
