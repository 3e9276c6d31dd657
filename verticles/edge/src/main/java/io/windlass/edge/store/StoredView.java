package io.windlass.edge.store;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StoredFileException;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A data directory in which the files that have moved to the object store are read as before. A
 * local file wins over a stored one.
 */
public final class StoredView implements ReadableDisk {
    /** Only files below this directory move. */
    static final String ARCHIVE = "archive/";

    private final ReadableDisk local;
    private final Opener opener;

    /** Opens stored files. */
    @FunctionalInterface
    interface Opener {
        DiskReader open(StoredFile file) throws IOException;
    }

    StoredView(ReadableDisk local, Opener opener) {
        this.local = local;
        this.opener = opener;
    }

    /** Checks the record of a stored file. */
    public static FileCheck check(ReadableDisk disk, String path) throws IOException {
        try {
            StoredFile.read(disk, path);
        } catch (StoredFileException damaged) {
            throw new CorruptFileException(path, 0, "a checksum is wrong");
        }
        return FileCheck.DONE;
    }

    /** A view whose reads wait for the store. */
    public static StoredView waiting(ReadableDisk local, ObjectStores stores) {
        return new StoredView(
                local, file -> ChunkedFile.waiting(stores.at(file.place()), file.folder(), file.chunks()));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        if (!directory.startsWith(ARCHIVE)) {
            return local.list(directory);
        }
        // One listing can miss both names of a file that moves meanwhile; the next has its record.
        TreeSet<String> names = new TreeSet<>();
        for (int pass = 0; pass < 2; pass++) {
            for (String name : local.list(directory)) {
                int ending = name.endsWith(StoredFile.ENDING) ? StoredFile.ENDING.length() : 0;
                names.add(name.substring(0, name.length() - ending));
            }
        }
        return List.copyOf(names);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        Optional<byte[]> content = local.read(path);
        Optional<StoredFile> stored = content.isEmpty() ? stored(path) : Optional.empty();
        return stored.isEmpty() ? content : Optional.of(ChunkedFile.whole(opener.open(stored.get())));
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        try {
            return local.reader(path);
        } catch (NoSuchFileException moved) {
            return opener.open(stored(path).orElseThrow(() -> moved));
        }
    }

    @Override
    public ByteBuffer mapped(String path, int bytes) throws IOException {
        return local.mapped(path, bytes);
    }

    private Optional<StoredFile> stored(String path) throws IOException {
        return path.startsWith(ARCHIVE) ? StoredFile.read(local, path + StoredFile.ENDING) : Optional.empty();
    }
}
