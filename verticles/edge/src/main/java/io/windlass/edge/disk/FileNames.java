package io.windlass.edge.disk;

import io.windlass.kernel.ports.DiskPath;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * On-disk file names. While a file is being preallocated, its name is suffixed with {@code ~} and
 * its target size.
 */
final class FileNames {
    private static final char MARK = '~';

    private FileNames() {}

    static Path lock(Path root) {
        return root.resolve(MARK + "lock");
    }

    /** A temporary file for probing the file system's capabilities. */
    static Path probe(Path root) {
        return root.resolve(MARK + "probe");
    }

    static Path ballast(Path root) {
        return root.resolve(MARK + "ballast");
    }

    static Path clock(Path root) {
        return root.resolve(MARK + "clock");
    }

    /** The directory in which a restore gathers its files. */
    static Path restore(Path root) {
        return root.resolve(MARK + "restore");
    }

    static Path used(Path root) {
        return root.resolve(MARK + "used");
    }

    static Path spares(Path root) {
        return root.resolve(MARK + "spares");
    }

    /** Resolves a caller's path under the root. */
    static Path file(Path root, String path) {
        return root.resolve(DiskPath.file(path));
    }

    /** The temporary name used while replacing {@code file}. */
    static Path temporary(Path file) {
        return file.resolveSibling(name(file) + MARK + "new");
    }

    /** The name of {@code file} while it is being preallocated. */
    static Path filling(Path file, long bytes) {
        return file.resolveSibling(name(file) + MARK + bytes);
    }

    /** Parses the target size from a preallocation name; empty for other names. */
    static Optional<Long> wantedBytes(Path path) {
        String name = name(path);
        String behind = name.substring(name.indexOf(MARK) + 1);
        boolean sized = behind.length() < name.length() && behind.matches("[0-9]{1,18}");
        return sized ? Optional.of(Long.valueOf(behind)) : Optional.empty();
    }

    /** Finds {@code file} under its preallocation name, if it exists as such. */
    static Optional<Path> findFilling(Path file) throws IOException {
        String start = name(file) + MARK;
        for (Path path : filesIn(file.getParent())) {
            if (name(path).startsWith(start) && wantedBytes(path).isPresent()) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Lists a directory as callers see it: sorted, without size suffixes and internal files. */
    static List<String> shown(Path directory) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        for (Path path : filesIn(directory)) {
            String name = name(path);
            int mark = name.indexOf(MARK);
            if (mark < 0) {
                names.add(name);
            } else if (mark > 0 && wantedBytes(path).isPresent()) {
                names.add(name.substring(0, mark));
            }
        }
        return List.copyOf(names);
    }

    /** The regular files of a directory; none if there is no such directory. */
    @SuppressWarnings("MixedMutabilityReturnType")
    static List<Path> filesIn(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
                for (Path entry : entries) {
                    if (Files.isRegularFile(entry)) {
                        files.add(entry);
                    }
                }
            } catch (NoSuchFileException deletedMeanwhile) {
                return List.of();
            }
        }
        return files;
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }
}
