package io.windlass.edge.store;

import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.ports.StoredFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Exchanges files for their records, and notes the folders of the store that may be left over. Any
 * thread.
 *
 * <pre>
 *   upload   note the folder -> objects -> record -> the file goes -> the note goes
 *   delete   note the folder -> the record goes ......... later: the objects go -> the note goes
 * </pre>
 *
 * <p>After a crash at any step, a noted folder that no record names is garbage.
 */
final class StoredRecords {
    private static final String NOTES = StoredView.ARCHIVE + "leftovers";
    private static final int CHECKSUM_LINE_BYTES = 9;

    private final FileDisk disk;

    StoredRecords(FileDisk disk) {
        this.disk = disk;
    }

    boolean isStored(String path) {
        return !Files.exists(disk.root().resolve(path))
                && Files.exists(disk.root().resolve(path + StoredFile.ENDING));
    }

    /** A value that changes when a local file is replaced; empty if there is no such file. */
    Optional<List<Object>> version(String path) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(disk.root().resolve(path), BasicFileAttributes.class);
            return Optional.of(Arrays.asList(file.fileKey(), file.size(), file.lastModifiedTime()));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    /** Replaces a file by its record; false if it is not the {@code version} that was uploaded. */
    synchronized boolean exchange(StoredFile file, List<Object> version) throws IOException {
        if (!version(file.path()).equals(Optional.of(version))) {
            return false;
        }
        disk.replace(file.path() + StoredFile.ENDING, file.encode());
        disk.unlink(file.path());
        forget(file);
        return true;
    }

    /**
     * Deletes a file. The objects of a segment stay in the store: a copy of this data directory may
     * name them, and events of money are never given up.
     */
    synchronized void delete(String path) throws IOException {
        String record = path + StoredFile.ENDING;
        if (path.contains("/snapshots/")) {
            try {
                Optional<StoredFile> stored = StoredFile.read(disk, record);
                if (stored.isPresent()) {
                    note(stored.get());
                }
            } catch (StoredFileException damaged) {
                // Its objects cannot be found, and must not keep the next snapshot from being made.
            }
        }
        disk.unlink(record);
        disk.unlink(path);
    }

    /**
     * Replaces a record by a copy whose folder or checksum it still has. Earlier replicas and clusters may have stored
     * other files under the same path.
     */
    synchronized void repair(String record, byte[] copy) throws IOException {
        String remains = new String(disk.read(record).orElseThrow(), StandardCharsets.UTF_8);
        String folder = StoredFile.decode(record, copy).folder();
        String checksum =
                new String(copy, copy.length - CHECKSUM_LINE_BYTES, CHECKSUM_LINE_BYTES, StandardCharsets.UTF_8);
        if (remains.contains(folder) || remains.endsWith(checksum)) {
            disk.replace(record, copy);
        }
    }

    void note(StoredFile file) throws IOException {
        disk.replace(noteOf(file), file.encode());
    }

    void forget(StoredFile file) throws IOException {
        disk.unlink(noteOf(file));
    }

    /** The noted folders that no record names. Not to be called during an upload. */
    synchronized List<StoredFile> leftovers() throws IOException {
        List<StoredFile> all = new ArrayList<>();
        for (String name : disk.list(NOTES)) {
            StoredFile noted = StoredFile.read(disk, NOTES + "/" + name).orElseThrow();
            if (isNamed(noted)) {
                forget(noted);
            } else {
                all.add(noted);
            }
        }
        return all;
    }

    /** The children of a split have the records of their parent, under their own numbers. */
    private boolean isNamed(StoredFile noted) throws IOException {
        for (String directory : new FileView(disk.root()).directories(StoredFile.PARTITIONS)) {
            if (directory.matches("[0-9]+")
                    && StoredFile.read(
                                    disk, StoredFile.in(Integer.parseInt(directory), noted.path()) + StoredFile.ENDING)
                            .filter(live -> live.folder().equals(noted.folder()))
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static String noteOf(StoredFile file) {
        return NOTES + file.folder().substring(file.folder().lastIndexOf('/'));
    }
}
