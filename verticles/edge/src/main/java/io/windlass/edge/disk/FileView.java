package io.windlass.edge.disk;

import io.windlass.kernel.ports.DiskPath;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A read-only view of a data directory that needs no lock. Any thread may call.
 *
 * @param root the directory
 */
public record FileView(Path root) implements ReadableDisk {
    @Override
    public List<String> list(String directory) throws IOException {
        return FileNames.shown(root.resolve(DiskPath.directory(directory)));
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(FileNames.file(root, path)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return ReadingFile.open(FileNames.file(root, path));
    }

    @Override
    public ByteBuffer mapped(String path, int bytes) throws IOException {
        try (FileChannel channel = FileChannels.open(FileNames.file(root, path), StandardOpenOption.READ)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, bytes);
        }
    }

    /** The names of the directories directly inside a directory, sorted; empty if none. */
    public List<String> directories(String directory) throws IOException {
        Path place = root.resolve(DiskPath.directory(directory));
        if (!Files.isDirectory(place)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(place)) {
            return all.filter(Files::isDirectory)
                    .map(one -> one.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Whether a process holds the directory lock. */
    public boolean isInUse() throws IOException {
        return DirectoryLock.isHeld(root);
    }

    /** Opens any file for reading. */
    public static DiskReader open(Path file) throws IOException {
        return ReadingFile.open(file);
    }

    /** The paths of all files below a directory, without the disk's own. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<String> walk(String directory) throws IOException {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        List<String> paths = new ArrayList<>();
        try {
            list(directory).stream().filter(DiskPath::isName).forEach(name -> paths.add(prefix + name));
            for (String name : directories(directory)) {
                if (DiskPath.isName(name)) {
                    paths.addAll(walk(prefix + name));
                }
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            return List.of();
        }
        return paths;
    }
}
