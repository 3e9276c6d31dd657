package io.windlass.edge.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Directory operations that survive a power failure. */
public final class Directories {
    private static final Logger LOG = LoggerFactory.getLogger(Directories.class);
    private static final int STICKY = 1 << 9;

    static final int DELETE_STEP_BYTES = 8 << 20;

    private Directories() {}

    /** Makes the names inside a directory durable. */
    static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannels.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Keeps other users of the host out of a directory. A shared one, such as {@code /tmp}, and one
     * of another user stay as they are.
     */
    public static void makePrivate(Path directory) {
        try {
            if (((Integer) Files.getAttribute(directory, "unix:mode") & STICKY) == 0) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            } else {
                LOG.warn("other users may be able to read the secrets in {}: use a directory below it", directory);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn("other users may be able to read {}: {}", directory, e.toString());
        }
    }

    /** If root runs this in another user's directory, gives that user root's files. Follows no link. */
    static void giveToOwner(Path directory) {
        try {
            if (isRootAGuest(directory)) {
                give(directory, Files.getOwner(directory));
            }
        } catch (IOException | UncheckedIOException e) {
            warnOfRootsFiles(directory, e);
        }
    }

    /** The same for one file and the directories above it, unless a link leads them out of {@code directory}. */
    public static void giveToOwner(Path directory, Path file) {
        try {
            if (isRootAGuest(directory)) {
                Path top = directory.toRealPath();
                UserPrincipal owner = Files.getOwner(top);
                for (Path path = file.toRealPath(); path.startsWith(top); path = path.getParent()) {
                    if (isOfRoot(path)) {
                        Files.setAttribute(path, "posix:owner", owner, LinkOption.NOFOLLOW_LINKS);
                    }
                }
            }
        } catch (IOException e) {
            warnOfRootsFiles(directory, e);
        }
    }

    /** Root may lack the right to change an owner, as in a container without capabilities. */
    private static void warnOfRootsFiles(Path directory, Exception cause) {
        LOG.warn(
                "files of root may be left in {}: give them to its owner with chown -R ({})",
                directory,
                cause.toString());
    }

    private static boolean isRootAGuest(Path directory) throws IOException {
        return "root".equals(System.getProperty("user.name")) && Files.exists(directory) && !isOfRoot(directory);
    }

    private static void give(Path directory, UserPrincipal owner) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                if (isOfRoot(path) && !path.startsWith(directory.resolve("lost+found"))) {
                    Files.setAttribute(path, "posix:owner", owner, LinkOption.NOFOLLOW_LINKS);
                }
            }
        }
    }

    private static boolean isOfRoot(Path path) throws IOException {
        return Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0);
    }

    /** Deletes a directory and everything below it, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        // The link may lead to another disk, such as that of the archive.
        Path real = directory.toRealPath();
        try (Stream<Path> all = Files.walk(real)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (!path.equals(real) || !Files.isSymbolicLink(directory)) {
                    Files.delete(path);
                }
            }
        }
        sync(Files.exists(real) ? real : real.getParent());
    }

    /** Creates a directory and any missing parents, syncing each new entry. */
    static void make(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        make(parent);
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException raced) {
            if (!Files.isDirectory(directory)) {
                throw raced;
            }
        }
        sync(parent);
    }

    /**
     * Cuts the end off a file, and deletes it once it is empty: a mapping would keep its blocks until the garbage
     * collector finds it. Returns whether the file still exists.
     */
    static boolean deleteStep(Path file) throws IOException {
        if (!isShared(file)) {
            try (FileChannel channel = FileChannels.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(Math.max(0, channel.size() - DELETE_STEP_BYTES));
                if (channel.size() > 0) {
                    // Otherwise one commit of the file system's journal would free the blocks of many steps.
                    channel.force(true);
                    return true;
                }
            }
        }
        Files.delete(file);
        sync(file.getParent());
        return false;
    }

    /** Whether a file has another name, as both children of a split have for the files of their parent. */
    static boolean isShared(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:nlink") > 1;
    }

    /**
     * Fills the new directory {@code to} with hard links to everything below {@code from}, which nobody writes.
     *
     * @param isCopied selects by name the files that are copied instead
     */
    public static void share(Path from, Path to, Predicate<String> isCopied) throws IOException {
        if (!Files.isDirectory(from)) {
            return;
        }
        make(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                Path target = to.resolve(entry.getFileName());
                if (Files.isDirectory(entry)) {
                    share(entry, target, isCopied);
                } else if (isCopied.test(entry.getFileName().toString()) || !link(target, entry)) {
                    Files.copy(entry, target);
                    sync(target);
                }
            }
        }
        sync(to);
    }

    /** False on a file system without hard links, and between two. */
    private static boolean link(Path name, Path file) {
        try {
            Files.createLink(name, file);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
