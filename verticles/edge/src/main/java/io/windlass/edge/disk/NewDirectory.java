package io.windlass.edge.disk;

import io.windlass.kernel.ports.CopyTarget;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Creates a directory atomically: it is written as {@code name~new} and renamed once durable.
 * Closing it before that deletes everything. Not thread-safe.
 */
public final class NewDirectory implements CopyTarget, Closeable {
    private final Path place;
    private final Path temporary;

    /** Held while the files are gathered inside the directory, which may be a mount point. */
    private final Optional<DirectoryLock> inside;

    private final Map<String, FileSum> sums = new TreeMap<>();
    private Optional<FileChannel> open = Optional.empty();
    private String openPath = "";
    private boolean published;

    private NewDirectory(Path place, Path temporary, Optional<DirectoryLock> inside) {
        this.place = place;
        this.inside = inside;
        this.temporary = temporary;
    }

    /**
     * A file that was written.
     *
     * @param path inside the directory
     * @param sum of its content
     */
    public record Written(String path, FileSum.Value sum) {}

    /**
     * Begins a directory.
     *
     * @throws FileAlreadyExistsException if the directory or its temporary form exists
     */
    public static NewDirectory begin(Path directory) throws IOException {
        Path place = directory.toAbsolutePath().normalize();
        Path temporary = FileNames.temporary(place);
        if (Files.exists(place)) {
            throw new FileAlreadyExistsException(place.toString());
        }
        Directories.make(place.getParent());
        Files.createDirectory(temporary);
        Directories.makePrivate(temporary);
        return new NewDirectory(place, temporary, Optional.empty());
    }

    /**
     * Begins to fill a data directory that is missing or empty. No node starts on it until it is
     * published or closed, also after a crash.
     *
     * @throws FileAlreadyExistsException naming a file that is there
     */
    public static NewDirectory fill(Path directory) throws IOException {
        Directories.make(directory);
        Path place = directory.toRealPath();
        Path temporary = FileNames.restore(place);
        refuseFiles(place);
        DirectoryLock lock = DirectoryLock.take(place);
        try {
            refuseFiles(place);
            Directories.makePrivate(place);
            deleteAll(temporary);
            Directories.make(temporary);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        return new NewDirectory(place, temporary, Optional.of(lock));
    }

    /** Passes over what a new file system or an interrupted restore has, and empty directories and volumes. */
    private static void refuseFiles(Path place) throws IOException {
        Set<Path> allowed = Set.of(FileNames.lock(place), FileNames.restore(place), place.resolve("lost+found"));
        for (Path entry : entries(place)) {
            if (!allowed.contains(entry)
                    && !(Files.isDirectory(entry)
                            && entries(entry).stream().allMatch(one -> one.endsWith("lost+found")))) {
                throw new FileAlreadyExistsException(entry.toString());
            }
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    @Override
    public void append(String path, ByteBuffer content) throws IOException {
        if (!path.equals(openPath)) {
            finishFile();
            Path file = FileNames.file(temporary, path);
            Directories.make(file.getParent());
            open = Optional.of(FileChannels.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
            openPath = path;
        }
        sums.computeIfAbsent(path, name -> new FileSum()).add(content.duplicate());
        while (content.hasRemaining()) {
            open.orElseThrow().write(content);
        }
    }

    @Override
    public void discard(String path) throws IOException {
        if (path.equals(openPath)) {
            finishFile();
        }
        sums.remove(path);
        Files.deleteIfExists(FileNames.file(temporary, path));
    }

    /** Reads the files before they are published. */
    public FileView view() {
        return new FileView(temporary);
    }

    /** The files written so far, in order of path. */
    public List<Written> written() {
        List<Written> written = new ArrayList<>();
        sums.forEach((path, sum) -> written.add(new Written(path, sum.value())));
        return written;
    }

    /** Syncs everything and renames the directory to its final name. */
    public void publish() throws IOException {
        finishFile();
        TreeSet<Path> directories = new TreeSet<>(Collections.reverseOrder());
        for (String path : sums.keySet()) {
            Path file = FileNames.file(temporary, path);
            for (Path up = file.getParent(); !up.equals(place.getParent()); up = up.getParent()) {
                directories.add(up);
            }
        }
        for (Path directory : directories) {
            Directories.sync(directory);
        }
        if (inside.isPresent()) {
            moveUp();
        } else {
            Files.move(temporary, place, StandardCopyOption.ATOMIC_MOVE);
            published = true;
            Directories.sync(place.getParent());
        }
    }

    /**
     * The temporary directory goes last, and stays after a failure, so no node starts on a part.
     */
    private void moveUp() throws IOException {
        published = true;
        for (Path entry : entries(temporary)) {
            Files.move(entry, place.resolve(entry.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
        Directories.sync(place);
        Files.delete(temporary);
        Directories.sync(place);
    }

    @Override
    public void close() throws IOException {
        if (open.isPresent()) {
            open.get().close();
            open = Optional.empty();
        }
        if (!published) {
            deleteAll(temporary);
        }
        if (inside.isPresent()) {
            inside.get().close();
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path path : all.sorted(Collections.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private void finishFile() throws IOException {
        if (open.isPresent()) {
            open.get().force(true);
            open.get().close();
            open = Optional.empty();
        }
        openPath = "";
    }
}
