package io.windlass.edge.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A pool of zero-filled files, so that creating a segment costs only a rename. */
final class SpareFiles implements Closeable {
    /** The number of spare files of one size. */
    static final int READY = 2;

    private static final Logger LOG = LoggerFactory.getLogger(SpareFiles.class);

    private final Path directory;
    private final ZeroFiller filler;
    private final PageChannels channels;
    private final Map<Long, List<SpareFile>> ready = new HashMap<>();
    private final Map<Path, Coming> coming = new HashMap<>();
    private long nextNumber = 1;

    /** Opens the pool of a data directory and reuses existing spares, including partial ones. */
    SpareFiles(Path root, ZeroFiller filler, PageChannels channels) throws IOException {
        this.directory = FileNames.spares(root);
        this.filler = filler;
        this.channels = channels;
        Directories.make(directory);
        for (Path spare : FileNames.filesIn(directory)) {
            Optional<Long> bytes = FileNames.wantedBytes(spare);
            if (bytes.isPresent()) {
                nextNumber = Math.max(nextNumber, number(spare) + 1);
                fill(spare, bytes.get());
            }
        }
    }

    /** Takes a full spare of this size out of the pool, to be renamed by the caller. */
    synchronized Optional<SpareFile> take(long bytes) {
        List<SpareFile> spares = readyOf(bytes);
        return spares.isEmpty() ? Optional.empty() : Optional.of(spares.remove(0));
    }

    /** The number of full spares of this size. */
    synchronized int count(long bytes) {
        return readyOf(bytes).size();
    }

    /**
     * Tops up the pool with spares of this size. A failure is only logged; the writer that needs
     * the space will get its own error.
     */
    synchronized void prepare(long bytes) {
        try {
            for (int have = readyOf(bytes).size() + comingOf(bytes); have < READY; have++) {
                fill(FileNames.filling(directory.resolve(Long.toString(nextNumber++)), bytes), bytes);
            }
        } catch (IOException e) {
            LOG.warn("no spare file of {} bytes", bytes, e);
        }
    }

    /** Deletes a full spare to free its space; false if there is none. */
    synchronized boolean deleteOne() throws IOException {
        for (List<SpareFile> spares : ready.values()) {
            if (!spares.isEmpty()) {
                Files.deleteIfExists(spares.remove(0).path());
                return true;
            }
        }
        return false;
    }

    @Override
    public synchronized void close() throws IOException {
        for (Coming file : coming.values()) {
            file.channel().close();
        }
        coming.clear();
    }

    private void fill(Path spare, long bytes) throws IOException {
        PageChannel channel = channels.open(spare, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        coming.put(spare, new Coming(channel, bytes));
        channel.force(true);
        ZeroFill.Extent extent = ZeroFill.Extent.after(channel.size(), bytes);
        if (extent.full()) {
            finished(spare);
        } else {
            filler.addSpare(new ZeroFill(channel, new FailureLatch(), extent, endOf(spare)));
        }
    }

    private ZeroFill.End endOf(Path spare) {
        return new ZeroFill.End() {
            @Override
            public void beforeStep(int count) {
                // Only the background fills a spare, and that keeps to the budget.
            }

            @Override
            public void full() throws IOException {
                finished(spare);
            }

            @Override
            public void failed() throws IOException {
                discard(spare);
            }
        };
    }

    private synchronized void finished(Path spare) throws IOException {
        Coming done = coming.remove(spare);
        done.channel().close();
        readyOf(done.bytes()).add(new SpareFile(spare, done.channel().hasUnwrittenBlocks()));
    }

    /** Deletes a partially filled spare to free its space. */
    private synchronized void discard(Path spare) throws IOException {
        coming.remove(spare).channel().close();
        Files.delete(spare);
    }

    private List<SpareFile> readyOf(long bytes) {
        return ready.computeIfAbsent(bytes, size -> new ArrayList<>());
    }

    private int comingOf(long bytes) {
        return (int)
                coming.values().stream().filter(file -> file.bytes() == bytes).count();
    }

    private static long number(Path spare) {
        String name = spare.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('~')));
    }

    /** A full spare. */
    record SpareFile(Path path, boolean hasUnwrittenBlocks) {}

    /** A spare that is being filled. */
    private record Coming(PageChannel channel, long bytes) {}
}
