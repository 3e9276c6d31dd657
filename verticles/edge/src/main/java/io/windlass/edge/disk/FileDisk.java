package io.windlass.edge.disk;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.DiskReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A data directory of the file system, held by one process at a time.
 *
 * <p>Any thread may call. The package page shows the directory layout.
 */
public final class FileDisk implements Disk, Closeable {
    /** The default preallocation rate. */
    public static final long FILL_BYTES_PER_SECOND = 64L << 20;

    /** The bytes filled before {@link #create} returns; the n-th open file gets an n-th of it. */
    static final long FIRST_PART_BYTES = 16L << 20;

    /** The free space needed to create a large file; each later fill step checks again. */
    private static final long ROOM_BYTES = 64L << 20;

    private final Path root;
    private final FileView files;
    private final DirectoryLock lock;
    private final ZeroFiller filler;
    private final SpareFiles spares;
    private final PageChannels channels;
    private final UsedFiles used;
    private final DiskBudget budget;
    private final Ballast ballast;
    private final Map<Path, Optional<SegmentFile>> openFiles = new ConcurrentHashMap<>();

    private FileDisk(Path root, DirectoryLock lock, ZeroFiller filler, DiskBudget budget) throws IOException {
        this.root = root;
        this.files = new FileView(root);
        this.lock = lock;
        this.filler = filler;
        this.budget = budget;
        this.ballast = new Ballast(root);
        ballast.dropIfNeeded();
        this.channels = PageChannels.in(root);
        this.spares = new SpareFiles(root, filler, channels);
        this.used = new UsedFiles(root);
    }

    /** Opens a data directory, made if missing; fails if another process has it open. */
    public static FileDisk open(Path root) throws IOException {
        return open(root, FILL_BYTES_PER_SECOND);
    }

    /** Like {@link #open(Path)}, with the preallocation rate in bytes per second (at least 1). */
    public static FileDisk open(Path root, long fillBytesPerSecond) throws IOException {
        return open(root, fillBytesPerSecond, 0);
    }

    /**
     * Like {@link #open(Path, long)}, with the reserve for money; 0 for one that suits the disk.
     */
    public static FileDisk open(Path root, long fillBytesPerSecond, long reserveBytes) throws IOException {
        Directories.make(root);
        DirectoryLock lock = DirectoryLock.take(root);
        if (Files.exists(FileNames.restore(root))) {
            lock.close();
            throw new IOException("a restore into " + root + " was interrupted: empty the directory and restore again");
        }
        Directories.makePrivate(root);
        DiskBudget budget = new DiskBudget(root, reserveBytes);
        ZeroFiller filler = new ZeroFiller(fillBytesPerSecond, budget);
        try {
            return new FileDisk(root, lock, filler, budget);
        } catch (IOException e) {
            filler.close();
            lock.close();
            throw e;
        }
    }

    /** The directory in the file system. */
    public Path root() {
        return root;
    }

    public DiskBudget budget() {
        return budget;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return files.list(directory);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        Path file = FileNames.file(root, path);
        if (Files.exists(file)) {
            // A killed process may have left the directory entry unsynced.
            Directories.sync(file.getParent());
        }
        return files.read(path);
    }

    @Override
    public void replace(String path, byte[] content) throws IOException {
        Path file = FileNames.file(root, path);
        ballast.dropIfNeeded();
        try (DiskDraft draft = FileDraft.begin(file, channels, used, content.length)) {
            draft.append(ByteBuffer.wrap(content));
            draft.finish();
        }
    }

    @Override
    public DiskDraft draft(String path, long bytes) throws IOException {
        return FileDraft.begin(FileNames.file(root, path), channels, used, bytes);
    }

    @Override
    public DiskFile create(String path, long bytes) throws IOException {
        DiskFile made = createWithoutSpares(path, bytes);
        if (bytes >= ZeroFill.STEP_BYTES && budget.allowsAhead(bytes)) {
            spares.prepare(bytes);
        }
        return made;
    }

    @Override
    public DiskFile createWithoutSpares(String path, long bytes) throws IOException {
        Invariant.hold(bytes > 0, "a file of no bytes");
        Path file = FileNames.file(root, path);
        return claimed(file, () -> created(file, bytes));
    }

    @Override
    public DiskFile open(String path) throws IOException {
        Path file = FileNames.file(root, path);
        return claimed(file, () -> opened(file));
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return files.reader(path);
    }

    @Override
    public ByteBuffer mapped(String path, int bytes) throws IOException {
        return files.mapped(path, bytes);
    }

    @Override
    public void delete(String path) throws IOException {
        // A socket may still be sending slices of a segment.
        remove(path, !LogSettings.isSegment(path.substring(path.lastIndexOf('/') + 1)));
    }

    @Override
    public void unlink(String path) throws IOException {
        remove(path, false);
    }

    @Override
    public boolean deleteStep(String path) throws IOException {
        return Directories.deleteStep(FileNames.file(root, path));
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        Path top = FileNames.file(root, directory);
        Invariant.hold(
                openFiles.keySet().stream().noneMatch(file -> file.startsWith(top)), "a file is open in " + directory);
        Directories.delete(top);
    }

    private void remove(String path, boolean mayReuse) throws IOException {
        Path file = FileNames.file(root, path);
        Invariant.hold(!openFiles.containsKey(file), "a file that is open was to be removed: " + path);
        // Avoid a directory scan if possible: for a snapshot's hundreds of parts it takes a second.
        boolean isFull = Files.exists(file);
        if (isFull && mayReuse && used.keep(file)) {
            return;
        }
        Path found = isFull ? file : FileNames.findFilling(file).orElse(file);
        if (Files.deleteIfExists(found)) {
            Directories.sync(file.getParent());
        }
    }

    @Override
    public void move(String from, String to) throws IOException {
        Path named = FileNames.file(root, from);
        Path source = Files.exists(named) ? named : FileNames.findFilling(named).orElse(named);
        Path target = FileNames.file(root, to);
        Directories.make(target.getParent());
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(target.getParent());
        Directories.sync(source.getParent());
    }

    @Override
    public boolean hasRoom(long bytes) throws IOException {
        if (spares.count(bytes) > 0 || Space.has(root, Math.min(bytes, ROOM_BYTES), Space.AHEAD)) {
            return true;
        }
        used.clear();
        return Space.has(root, Math.min(bytes, ROOM_BYTES), Space.AHEAD);
    }

    /**
     * Under pressure, deletes the used files. Spares stay, since other programs cannot take them.
     */
    @Override
    public DiskPressure pressure() throws IOException {
        DiskPressure pressure = budget.pressure();
        if (pressure == DiskPressure.NONE) {
            ballast.keep();
        } else {
            used.clear();
        }
        return pressure;
    }

    @Override
    public int spares(long bytes) {
        return spares.count(bytes);
    }

    @Override
    public boolean reclaim() throws IOException {
        return spares.deleteOne();
    }

    /** Stops preallocation, closes all open files and releases the directory lock. */
    @Override
    public void close() throws IOException {
        filler.close();
        for (Optional<SegmentFile> file : openFiles.values()) {
            if (file.isPresent()) {
                file.get().close();
            }
        }
        spares.close();
        lock.close();
    }

    /** Waits until all files and spares are full. */
    void awaitFilled() throws InterruptedException {
        filler.awaitIdle();
    }

    private SegmentFile claimed(Path file, Opening opening) throws IOException {
        if (openFiles.putIfAbsent(file, Optional.empty()) != null) {
            throw new IOException("the file " + file + " is open already");
        }
        boolean done = false;
        try {
            SegmentFile opened = opening.run();
            openFiles.put(file, Optional.of(opened));
            done = true;
            return opened;
        } finally {
            if (!done) {
                openFiles.remove(file);
            }
        }
    }

    private SegmentFile created(Path file, long bytes) throws IOException {
        Directories.make(file.getParent());
        if (Files.exists(file) || FileNames.findFilling(file).isPresent()) {
            throw new FileAlreadyExistsException(file.toString());
        }
        Optional<SpareFiles.SpareFile> spare = spares.take(bytes);
        SegmentFile made = spare.isPresent() ? renamed(spare.get(), file) : filled(file, bytes);
        made.holdsZeros();
        return made;
    }

    private SegmentFile renamed(SpareFiles.SpareFile spare, Path file) throws IOException {
        Files.move(spare.path(), file, StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(file.getParent());
        Directories.sync(spare.path().getParent());
        SegmentFile made = opened(file);
        if (spare.hasUnwrittenBlocks()) {
            made.noteUnwrittenBlocks();
        }
        return made;
    }

    private SegmentFile filled(Path file, long bytes) throws IOException {
        Path filling = FileNames.filling(file, bytes);
        PageChannel channel = channels.of(bytes)
                .open(filling, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        SegmentFile made = segment(channel, new ZeroFill.Extent(0, bytes), filling, file);
        try {
            long first = Math.min(FIRST_PART_BYTES / openFiles.size(), bytes);
            made.fill().upTo(budget.allowsAhead(first) ? first : 1);
            Directories.sync(file.getParent());
        } catch (IOException e) {
            made.close();
            Files.deleteIfExists(filling);
            Files.deleteIfExists(file);
            throw e;
        }
        fillBehind(made);
        return made;
    }

    private SegmentFile opened(Path file) throws IOException {
        Optional<Path> filling = FileNames.findFilling(file);
        Path path = filling.orElse(file);
        if (!Files.exists(path)) {
            throw new NoSuchFileException(file.toString());
        }
        PageChannel channel = channels.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            SegmentFile opened = recovered(file, path, channel);
            fillBehind(opened);
            return opened;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private SegmentFile recovered(Path file, Path path, PageChannel channel) throws IOException {
        // A killed process may have left the data, length and directory entry unsynced.
        channel.force(true);
        long length = channel.size();
        ZeroFill.Extent extent =
                ZeroFill.Extent.after(length, FileNames.wantedBytes(path).orElse(length));
        Path found = path;
        if (extent.full() && !path.equals(file)) {
            Files.move(path, file, StandardCopyOption.ATOMIC_MOVE);
            found = file;
        }
        Directories.sync(file.getParent());
        return segment(channel, extent, found, file);
    }

    private SegmentFile segment(PageChannel channel, ZeroFill.Extent extent, Path path, Path fullPath) {
        return new SegmentFile(channel, extent, path, fullPath, () -> openFiles.remove(fullPath));
    }

    private void fillBehind(SegmentFile file) {
        if (file.fill().filled() < file.bytes()) {
            filler.addFile(file.fill());
        }
    }

    /** Opens a file. */
    @FunctionalInterface
    private interface Opening {
        SegmentFile run() throws IOException;
    }
}
