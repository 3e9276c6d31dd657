package io.windlass.server.backup;

import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.files.RelayCalls;
import io.windlass.edge.store.ObjectStores;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * The data directory that {@code windlass backup} reads.
 *
 * @param stopped holds the lock of a node that does not run
 */
record NodeFiles(FileView files, Optional<FileDisk> stopped) implements Closeable {
    static NodeFiles open(FileView files) throws IOException {
        return new NodeFiles(files, files.isInUse() ? Optional.empty() : Optional.of(FileDisk.open(files.root())));
    }

    BackupSource source(ObjectStores stores) throws IOException {
        if (stopped.isEmpty()) {
            return BackupSource.of(files, stores, RelayCalls.of(files.root()));
        }
        try {
            if (JournalReplay.isNeeded(files)) {
                JournalReplay.run(stopped.get());
            }
            BackupSource source = BackupSource.of(files, stores, Optional.empty());
            source.holders().takeWhole(stopped.get());
            source.exactIf(RelayCalls.of(files.root()).isEmpty());
            return source;
        } catch (DamagedLogException damage) {
            throw new VerbFailure(ExitCode.UNSOUND, damage.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        if (stopped.isPresent()) {
            stopped.get().close();
        }
    }
}
