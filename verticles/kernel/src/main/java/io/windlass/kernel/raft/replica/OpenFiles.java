package io.windlass.kernel.raft.replica;

import io.windlass.kernel.log.JournalFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files a replica has open, to be closed together when it stops, whatever the reason. */
public final class OpenFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

    private final ArrayDeque<Closeable> files = new ArrayDeque<>();

    public <T extends Closeable> T add(T file) {
        files.push(file);
        return file;
    }

    /** Closes all files, and returns the failure of a journal. Any other is only logged, since synced data is safe. */
    public Optional<Throwable> close() {
        Optional<Throwable> failure = Optional.empty();
        while (!files.isEmpty()) {
            try {
                files.pop().close();
            } catch (JournalFailedException e) {
                failure = Optional.of(e);
            } catch (IOException e) {
                LOG.warn("a file of a stopped replica could not be closed", e);
            }
        }
        return failure;
    }
}
